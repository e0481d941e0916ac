package api

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/node/desk"
	"coop/ui/api/internal/facts"
)

type (
	// UnpaidA lists what is waiting for a bank or cash entry, oldest first.
	UnpaidA struct {
		Unpaid []Unpaid `json:"unpaid"`
		Dues   []Unpaid `json:"dues,omitempty"`  // members' dues, which are not in Unpaid
		Wages  []Unpaid `json:"wages,omitempty"` // pay and deductions, which are not in Unpaid either
	}

	// Unpaid is something that a bank or cash entry can pay.
	Unpaid struct {
		ID   record.ID `json:"id"`   // give it as the entry's counter-account
		Kind string    `json:"kind"` // invoice, order, claim, dues, wage, sale, payout, transfer or balance
		What *Said     `json:"what"`
		Who  Who       `json:"who"`           // the counter-account
		Day  string    `json:"day,omitempty"` // YYYY-MM-DD
		Due  string    `json:"due"`           // what is left, with the sign of the entry: negative if the co-op pays
		Unit string    `json:"unit"`

		MaybePaid []PossiblePayment `json:"maybe_paid,omitempty"`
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

		Entries []BookEntry `json:"entries,omitempty"` // those that name it
		Assumed bool        `json:"assumed,omitempty"` // whether the status depends on entries that do not name it
		Warning *Said       `json:"warning,omitempty"` // set if it may also be part of an opening balance
	}

	// PaidDebt is an invoice, an order, a claim, dues or an opening balance that an entry pays.
	PaidDebt struct {
		ID     record.ID `json:"id"`
		What   *Said     `json:"what"`
		Amount string    `json:"amount"` // its share of the entry, with the entry's sign
	}
)

func listUnpaid(v *View, _ Nothing) (UnpaidA, error) {
	out := UnpaidA{Unpaid: []Unpaid{}}
	for _, u := range desk.AllUnpaid(v.State) {
		row, list := v.unpaid(u), &out.Unpaid
		row.MaybePaid = v.possiblePayments(u)
		if u.Kind == "dues" {
			list = &out.Dues
		} else if u.Kind == "wage" {
			list = &out.Wages
		}
		*list = append(*list, row)
	}
	return out, nil
}

// UnpaidChoices is like [UnpaidR], without the possible payments.
func (v *View) UnpaidChoices() []Unpaid {
	return keep(convertAll(desk.AllUnpaid(v.State), v.unpaid), v.seesUnpaid)
}

func (v *View) unpaid(u desk.Unpaid) Unpaid {
	out := Unpaid{ID: u.ID, Kind: u.Kind, What: v.localize(u.What), Who: v.who(u.Party), Due: v.amount(u.Left, u.Unit),
		Unit: u.Unit}
	if in, ok := v.State.Invoices.Invoices.Get(u.ID); ok && v.State.Invoices.Bills.Has(u.ID) {
		u.Day = in.Day // the books have it in its period of service
	}
	if u.Day != 0 {
		out.Day = u.Day.String()
	}
	return out
}

func (v *View) possiblePayments(u desk.Unpaid) (all []PossiblePayment) {
	if !v.Sees(v.State.People.Coop) {
		return nil
	}
	for _, k := range desk.MaybePaid(v.State, &v.owed, u) {
		closed := facts.CountedInClosedYear(v.Desk, u, k)
		mayJoin := !closed && bank.SignersOf(v.State.People).IsTreasurer(v.Me.ID)
		all = append(all, PossiblePayment{bookEntry(v, v.State.Bank.PaymentOf(k)), u.ID, mayJoin, closed})
	}
	return all
}

// settlement describes a debt u of which all but Left is filled in. It consists of the causes in its party's account.
// It returns nil in a currency without a bank account or cash box.
func (v *View) settlement(u desk.Unpaid, causes ...record.ID) *Settlement {
	if !v.State.Bank.Holds(v.State.Ledger, u.Unit) {
		return nil
	}
	x := v.owed.Settlement(v.State, u, causes...)
	u.Left = x.Left
	out := &Settlement{Status: "paid", Due: v.amount(max(u.Left, -u.Left), u.Unit), Assumed: x.Assumed}
	for i := 0; i < len(x.Lines) && v.Sees(v.State.People.Coop); i++ {
		out.Entries = append(out.Entries, bookEntry(v, v.State.Bank.PaymentOf(x.Lines[i])))
	}
	if u.Left == 0 {
		return out
	}
	out.Status, out.MaybePaid = "partial", v.possiblePayments(u)
	if u.Left == u.Total {
		out.Status = "unpaid"
	}
	return out
}

// invoiceSettlement returns nil for an invoice that is withdrawn, replaced or only a preview.
func (v *View) invoiceSettlement(in invoice.Invoice) *Settlement {
	if current, _ := v.State.Invoices.Invoices.Get(in.ID); in.Withdrawn || current.Record != in.Record {
		return nil
	}
	if held := v.State.Allowances.Held(in.ID, in.Supplier); held > 0 && held == in.Owed() {
		debts := v.owed.In(v.State, ledger.AccountKey{Unit: in.Unit, Owner: in.Supplier})
		if !slices.ContainsFunc(debts, func(o desk.Owed) bool { return o.Cause == in.ID }) &&
			v.State.Bank.Holds(v.State.Ledger, in.Unit) { // it is not in the books, so nothing has paid it
			return &Settlement{Status: "unpaid", Due: v.amount(held, in.Unit)}
		}
	}
	causes := []record.ID{in.ID}
	for _, p := range in.Parts {
		causes = append(causes, p.Order)
	}
	total := -desk.OwedAfterCredits(v.State, in)
	u := desk.Unpaid{Kind: "invoice", ID: in.ID, Party: in.Supplier, Day: in.Day, Unit: in.Unit, Total: total}
	out := v.settlement(u, causes...)
	if out != nil {
		out.Warning = v.localize(desk.InOpeningBalance(v.State, in))
	}
	return out
}

// paidDebts leaves out the IDs that are no debts, which the rules do not check.
func (v *View) paidDebts(pays []bank.Paid, unit string) (all []PaidDebt) {
	for _, paid := range pays {
		if u, ok := desk.Debt(v.State, paid.Debt); ok {
			all = append(all, PaidDebt{paid.Debt, v.localize(u.What), v.amount(paid.Amount, unit)})
		}
	}
	return all
}

// DebtChoices returns the latest debts of a party that an entry can name, paid or not. Each has its total as its due.
func (v *View) DebtChoices(party record.ID, unit string) []Unpaid {
	debts := desk.LatestDebts(v.State, ledger.AccountKey{Unit: unit, Owner: party})
	return convertAll(debts, func(u desk.Unpaid) Unpaid {
		u.Left = u.Total
		return v.unpaid(u)
	})
}
