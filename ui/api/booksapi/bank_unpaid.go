package booksapi

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/node/service/debts"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// UnpaidResponse lists what is waiting for a bank or cash entry, oldest first.
	UnpaidResponse struct {
		Unpaid []Unpaid `json:"unpaid"`
		Dues   []Unpaid `json:"dues,omitempty"`  // members' dues, which are not in Unpaid
		Wages  []Unpaid `json:"wages,omitempty"` // pay and deductions, which are not in Unpaid either
	}

	// Unpaid is something that a bank or cash entry can pay.
	Unpaid struct {
		ID   record.ID      `json:"id"`   // give it as the entry's counter-account
		Kind string         `json:"kind"` // invoice, order, claim, dues, wage, sale, payout, transfer or balance
		What *api.Localized `json:"what"`
		Who  api.Who        `json:"who"`           // the counter-account
		Day  string         `json:"day,omitempty"` // YYYY-MM-DD
		// what is left, with the sign of the entry: negative if the co-op pays
		Due  string `json:"due"`
		Unit string `json:"unit"`
		Sent bool   `json:"sent,omitempty"` // whether the co-op has paid it by entries that are not booked yet

		MaybePaid []PossiblePayment `json:"maybe_paid,omitempty"`
		Customer  *JobCustomer      `json:"customer,omitempty"` // set for a booked job without a client
	}

	// PossiblePayment is a booked entry that may have paid a debt before that was entered. To join them, correct the
	// entry with the debt's ID as its counter-account.
	PossiblePayment struct {
		BookEntry
		Debt    record.ID `json:"debt"`
		MayJoin bool      `json:"may_join"` // whether the user may start that correction

		// whether the entry counts in a year that is closed to the debt, which should then be withdrawn instead
		Closed bool `json:"closed,omitempty"`
	}

	// Settlement says how much of an invoice or a claim has passed through the bank or a cash box.
	Settlement struct {
		Status    string            `json:"status"` // unpaid, partial or paid
		Due       string            `json:"due"`    // what is left, without a sign
		MaybePaid []PossiblePayment `json:"maybe_paid,omitempty"`

		Entries []BookEntry    `json:"entries,omitempty"` // those that name it
		Assumed bool           `json:"assumed,omitempty"` // whether the status depends on entries that do not name it
		Warning *api.Localized `json:"warning,omitempty"` // set if it may also be part of an opening balance
	}

	// PaidDebt is an invoice, an order, a claim, dues or an opening balance that an entry pays.
	PaidDebt struct {
		ID     record.ID      `json:"id"`
		What   *api.Localized `json:"what"`
		Amount string         `json:"amount"` // its share of the entry, with the entry's sign
	}
)

func allUnpaid(pr *api.Presenter) []debts.Unpaid {
	return debts.OwedCacheOf(pr.View).AllUnpaid(pr.State)
}

// An UnpaidOutline is a row of [UnpaidRoute] without its possible payments, which are slow to describe.
type UnpaidOutline struct {
	Unpaid
	debt  debts.Unpaid
	lines []bank.Key // see [possibleLines]
}

// MayBePaid reports whether [UnpaidOutline.Complete] has any possible payments.
func (o UnpaidOutline) MayBePaid() bool { return len(o.lines) > 0 }

// Complete returns the row with its possible payments.
func (o UnpaidOutline) Complete(pr *api.Presenter) Unpaid {
	o.MaybePaid = describePossiblePayments(pr, o.debt, o.lines)
	return o.Unpaid
}

// outlineUnpaid returns the three lists of an [UnpaidResponse].
func outlineUnpaid(pr *api.Presenter) (others, dues, wages []UnpaidOutline) {
	pairer := debts.NewPairer(pr.State, "", bank.Key{})
	for _, u := range allUnpaid(pr) {
		row := UnpaidOutline{presentUnpaid(pr, u), u, possibleLines(pr, u)}
		row.Sent = pairer.IsSent(u)
		switch u.Kind {
		case "dues":
			dues = append(dues, row)
		case "wage":
			wages = append(wages, row)
		default:
			others = append(others, row)
		}
	}
	return others, dues, wages
}

func listUnpaid(pr *api.Presenter, _ api.Nothing) (UnpaidResponse, error) {
	others, dues, wages := outlineUnpaid(pr)
	complete := func(o UnpaidOutline) Unpaid { return o.Complete(pr) }
	return UnpaidResponse{
		Unpaid: api.ConvertAll(others, complete),
		Dues:   api.AppendEach(nil, dues, complete),
		Wages:  api.AppendEach(nil, wages, complete),
	}, nil
}

// UnpaidOutlines is like [UnpaidRoute], for a page that shows only some rows in full. It joins the three lists.
func UnpaidOutlines(pr *api.Presenter) []UnpaidOutline {
	all := slices.Concat(outlineUnpaid(pr))
	return api.KeepRows(all, func(o UnpaidOutline) bool { return seesUnpaid(pr, o.Unpaid) })
}

// UnpaidChoices is like [UnpaidRoute], without the possible payments.
func UnpaidChoices(pr *api.Presenter) []Unpaid {
	return api.KeepRows(api.ConvertAll(allUnpaid(pr),
		func(u debts.Unpaid) Unpaid { return presentUnpaid(pr, u) }), func(u Unpaid) bool { return seesUnpaid(pr, u) })
}

func presentUnpaid(pr *api.Presenter, u debts.Unpaid) Unpaid {
	out := Unpaid{ID: u.ID, Kind: u.Kind, What: pr.Localize(u.What), Who: pr.Who(u.Party),
		Due:  pr.FormatAmount(u.Left, u.Unit),
		Unit: u.Unit, Customer: JobCustomerOf(pr, u.Party)}
	if c := out.Customer; c != nil && c.Name != "" {
		out.What = pr.Localize(reason.New("unpaid/of-customer", c.Name, u.What))
	}
	if in, ok := pr.State.Invoices.Invoices.Get(u.ID); ok && pr.State.Invoices.Bills.Has(u.ID) {
		u.Day = in.Day // the books have it in its period of service
	}
	if u.Day != 0 {
		out.Day = u.Day.String()
	}
	return out
}

// PossiblePayments returns the bank entries that may have paid a debt. It returns nil if the user may not see the
// treasury.
func PossiblePayments(pr *api.Presenter, u debts.Unpaid) []PossiblePayment {
	return describePossiblePayments(pr, u, possibleLines(pr, u))
}

// possibleLines returns the lines of [PossiblePayments].
func possibleLines(pr *api.Presenter, u debts.Unpaid) []bank.Key {
	if !pr.Sees(pr.State.People.Coop) {
		return nil
	}
	return debts.MaybePaid(pr.State, debts.OwedCacheOf(pr.View), u)
}

func describePossiblePayments(pr *api.Presenter, u debts.Unpaid, lines []bank.Key) (all []PossiblePayment) {
	for _, k := range lines {
		closed := years.CountedInClosedYear(pr.View, u, k)
		mayJoin := !closed && bank.SignersOf(pr.State.People).IsTreasurer(pr.Me.ID)
		all = append(all, PossiblePayment{offeredEntry(pr, k), u.ID, mayJoin, closed})
	}
	return all
}

// offeredEntry describes a posted line once, although it may be offered for many debts.
func offeredEntry(pr *api.Presenter, line bank.Key) BookEntry {
	type key struct {
		pr   *api.Presenter
		line bank.Key
	}
	described := view.Memo(pr.View, func() map[key]BookEntry { return map[key]BookEntry{} })
	entry, known := described[key{pr, line}]
	if !known {
		entry = bookEntry(pr, pr.State.Bank.PaymentOf(line))
		described[key{pr, line}] = entry
	}
	return entry
}

// presentSettlement describes a debt u of which all but Left is filled in. It consists of the causes in its party's
// account. It returns nil in a currency without a bank account or cash box.
func presentSettlement(pr *api.Presenter, u debts.Unpaid, causes ...record.ID) *Settlement {
	if !pr.State.Bank.Holds(pr.State.Ledger, u.Unit) {
		return nil
	}
	x := debts.OwedCacheOf(pr.View).Settlement(pr.State, u, causes...)
	u.Left = x.Left
	out := &Settlement{Status: "paid", Due: pr.FormatAmount(max(u.Left, -u.Left), u.Unit), Assumed: x.Assumed}
	for i := 0; i < len(x.Lines) && pr.Sees(pr.State.People.Coop); i++ {
		out.Entries = append(out.Entries, bookEntry(pr, pr.State.Bank.PaymentOf(x.Lines[i])))
	}
	if u.Left == 0 {
		return out
	}
	out.Status, out.MaybePaid = "partial", PossiblePayments(pr, u)
	if u.Left == u.Total {
		out.Status = "unpaid"
	}
	return out
}

// invoiceSettlement returns nil for an invoice that is withdrawn, replaced or only a preview.
func invoiceSettlement(pr *api.Presenter, in invoice.Invoice) *Settlement {
	if current, _ := pr.State.Invoices.Invoices.Get(in.ID); in.Withdrawn || current.Record != in.Record {
		return nil
	}
	if held := pr.State.Allowances.Held(in.ID, in.Supplier); held > 0 && held == in.Owed() {
		owed := debts.OwedCacheOf(pr.View).In(pr.State, ledger.AccountKey{Unit: in.Unit, Owner: in.Supplier})
		if !slices.ContainsFunc(owed, func(o debts.Owed) bool { return o.Cause == in.ID }) &&
			pr.State.Bank.Holds(pr.State.Ledger, in.Unit) { // it is not in the books, so nothing has paid it
			return &Settlement{Status: "unpaid", Due: pr.FormatAmount(held, in.Unit)}
		}
	}
	causes := []record.ID{in.ID}
	for _, p := range in.Parts {
		causes = append(causes, p.Order)
	}
	total := -debts.OwedAfterCredits(pr.State, in)
	u := debts.Unpaid{Kind: "invoice", ID: in.ID, Party: in.Supplier, Day: in.Day, Unit: in.Unit, Total: total}
	out := presentSettlement(pr, u, causes...)
	if out != nil {
		out.Warning = pr.Localize(debts.InOpeningBalance(pr.State, in))
	}
	return out
}

// paidDebts leaves out the IDs that are no debts, which the rules do not check.
func paidDebts(pr *api.Presenter, pays []bank.Paid, unit string) (all []PaidDebt) {
	for _, paid := range pays {
		if u, ok := debts.Debt(pr.State, paid.Debt); ok {
			all = append(all, PaidDebt{paid.Debt, pr.Localize(u.What), pr.FormatAmount(paid.Amount, unit)})
		}
	}
	return all
}

// DebtChoices returns the latest debts of a party that an entry can name, paid or not. Each has its total as its due.
func DebtChoices(pr *api.Presenter, party record.ID, unit string) []Unpaid {
	owed := debts.LatestDebts(pr.State, ledger.AccountKey{Unit: unit, Owner: party})
	return api.ConvertAll(owed, func(u debts.Unpaid) Unpaid {
		u.Left = u.Total
		return presentUnpaid(pr, u)
	})
}
