package booksapi

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
)

// maxInvoiceVersions is how many earlier versions of an invoice a response has.
const maxInvoiceVersions = 50

type (
	// InvoiceAmounts is a total and what it includes, with tax.
	InvoiceAmounts struct {
		Total    string `json:"total"`    // negative for a credit note
		Goods    string `json:"goods"`    // the goods that were ordered
		Deposits string `json:"deposits"` // crates and other deposits that are charged
		Returned string `json:"returned"` // deposits that are credited; it reduces the total
		Shelf    string `json:"shelf"`    // goods for the shelf
		Delivery string `json:"delivery"` // delivery and other charges
		Discount string `json:"discount"` // it reduces the total
	}

	// Invoice is a supplier's invoice or credit note, or one that the co-op issued.
	Invoice struct {
		ID       record.ID `json:"id"`
		Supplier api.Who   `json:"supplier"` // or the customer
		Number   string    `json:"number,omitempty"`
		Day      string    `json:"day"` // YYYY-MM-DD
		Unit     string    `json:"unit"`
		InvoiceAmounts
		// value, equally or fund; the fund bears it anyway for an order that was over when it was entered
		DeliverySharing string        `json:"delivery_sharing"`
		DiscountSharing string        `json:"discount_sharing"` // like delivery_sharing
		Orders          []InvoicePart `json:"orders"`           // the oldest first
		Note            string        `json:"note,omitempty"`   // once it is withdrawn, the reason for that
		Photos          []api.Photo   `json:"photos,omitempty"`
		Attached        *Attached     `json:"attached,omitempty"`

		// Only an invoice without an order has these.
		Issued   bool      `json:"issued,omitempty"` // whether the co-op issued it
		Fund     *api.Who  `json:"fund,omitempty"`
		Category *Category `json:"category,omitempty"`

		Status    string    `json:"status"`  // entered, corrected or withdrawn
		Version   record.ID `json:"version"` // the record that gave it that status
		By        api.Who   `json:"by"`      // that record's author
		Time      time.Time `json:"time"`
		Committed bool      `json:"minuted"` // whether this version is committed

		Payment *Settlement `json:"payment,omitempty"` // absent without a bank account or cash box

		Taxes     []TaxedAmount `json:"taxes,omitempty"`     // the total by rate, if it states tax
		Billed    string        `json:"billed,omitempty"`    // its kind in billing/invoice, if Coop wrote it
		Cancelled bool          `json:"cancelled,omitempty"` // whether all of it was credited or written off
		// the number, or else the ID, of the invoice that a credit note from elsewhere is for
		Reduces    string `json:"reduces,omitempty"`
		Unapproved bool   `json:"unapproved,omitempty"` // whether some of it is not booked, for lack of approval
		// waiting or declined, if the correction or withdrawal that made this version is not booked for that reason
		Approval string `json:"approval,omitempty"`
	}

	// InvoicePart is the part of an invoice that concerns one order.
	InvoicePart struct {
		Order record.ID `json:"order"`
		Title string    `json:"title"`
		InvoiceAmounts
	}

	// InvoicesRequest selects invoices.
	InvoicesRequest struct {
		Supplier string `json:"supplier,omitempty"` // a name or an ID prefix
		Order    string `json:"order,omitempty"`    // only those that cover it and are not withdrawn
		// words that must all occur in the number, the total, its texts, the supplier's name or the orders' titles
		Search string `json:"search,omitempty"`
		api.Page
	}

	// InvoicesResponse is a page of invoices, the one entered last first.
	InvoicesResponse struct {
		Invoices []Invoice   `json:"invoices"`
		Next     string      `json:"next,omitempty"`
		Owed     *api.Amount `json:"owed,omitempty"` // the balance with the supplier, if one was selected
		// on the first page: the suppliers and customers whose balances are not zero, by name
		Unpaid []PartyBalance `json:"unpaid,omitempty"`
	}

	// PartyBalance is the co-op's debt to a supplier or customer. It is negative if they owe the co-op. It
	// leaves out the invoices that wait for approval, and what was paid for them.
	PartyBalance struct {
		Who api.Who `json:"who"`
		api.Amount
		IsJob bool `json:"is_job,omitempty"` // whether it is that of a booked job's customer
	}

	// InvoiceResponse is an invoice in full.
	InvoiceResponse struct {
		Invoice
		Earlier   []Invoice        `json:"earlier"`   // up to 50 earlier versions, newest first
		Summaries []InvoiceSummary `json:"summaries"` // of its orders
		MayChange bool             `json:"may_change"`

		MayWithdraw bool `json:"may_withdraw,omitempty"` // a treasurer may be able to withdraw what they cannot correct

		// Only an invoice without an order has these, but any whose withdrawal is not booked has held.
		Balance *PartyBalance  `json:"balance,omitempty"` // over all invoices and payments
		Held    *api.Localized `json:"held,omitempty"`    // what is not booked yet, and why
		Late    *api.Localized `json:"late,omitempty"`    // set if a correction would count in a later year
		Doubt   *api.Localized `json:"doubt,omitempty"`   // set if it may repeat a debt
		Budget  *PayingBudget  `json:"budget,omitempty"`
	}
)

func invoiceAmounts(pr *api.Presenter, a invoice.Amounts, unit string) InvoiceAmounts {
	return InvoiceAmounts{
		Total: pr.FormatAmount(a.Total, unit), Goods: pr.FormatAmount(a.Goods(), unit),
		Deposits: pr.FormatAmount(a.Deposits, unit),
		Returned: pr.FormatAmount(a.Returned, unit), Shelf: pr.FormatAmount(a.Shelf, unit),
		Delivery: pr.FormatAmount(a.Delivery, unit),
		Discount: pr.FormatAmount(a.Discount, unit),
	}
}

// invoiceStatus returns [Invoice.Status].
func invoiceStatus(in invoice.Invoice) string {
	switch {
	case in.Withdrawn:
		return "withdrawn"
	case in.Record != in.ID:
		return "corrected"
	}
	return "entered"
}

func presentInvoice(pr *api.Presenter, in invoice.Invoice) Invoice {
	_, committed := pr.State.Committed.Invoices.Version(in.ID, in.Record)
	out := Invoice{
		ID: in.ID, Supplier: pr.Who(in.Supplier), Number: in.Number, Day: in.Day.String(), Unit: in.Unit,
		InvoiceAmounts:  invoiceAmounts(pr, in.Sum(), in.Unit),
		DeliverySharing: cmp.Or(string(in.DeliverySharing), orders.SharingFund),
		DiscountSharing: cmp.Or(string(in.DiscountSharing), orders.SharingFund),
		Note:            in.Note, Photos: pr.Photos(in.Photos), Status: invoiceStatus(in), Version: in.Record,
		Time: time.UnixMilli(in.Time).UTC(), Committed: committed, Attached: PresentAttached(pr, in.Document),
		By: pr.Who(in.By), Payment: invoiceSettlement(pr, in),
	}
	if in.IsDirect() {
		out.Issued = in.Direct.Issued
		out.Fund = new(pr.Who(in.Direct.Fund))
		out.Goods = pr.FormatAmount(0, in.Unit)
		out.Orders = []InvoicePart{}
		out.Unapproved = !in.Withdrawn && pr.State.Allowances.Held(in.ID, in.Supplier) > 0
	}
	if c, held := debts.ChangeAwaiting(pr.State, in); held {
		out.Approval = string(c.Status)
	}
	if in.Withdrawn && in.IsDirect() && out.Approval != "" { // it still counts
		debt, _ := debts.Debt(pr.State, in.ID)
		out.Payment = presentSettlement(pr, debt, in.ID)
	}
	if taxes := pr.State.Invoices.TaxesOf(in); len(taxes) > 0 && taxes[len(taxes)-1].Rate > 0 {
		out.Taxes = TaxedAmounts(pr, taxes, in.Unit)
	}
	if b, ok := pr.State.Invoices.Bills.Get(in.ID); ok {
		out.Billed, out.Number = billKind(b), debts.InvoiceNumber(pr.State, in)
		if left := debts.OwedAfterCredits(pr.State, in); left == 0 || b.Corrects != (record.ID{}) { // nothing to pay
			reversed := b.CancelsOut() && len(slices.Collect(pr.State.Invoices.CreditsOf(in.ID))) > 0
			out.Payment, out.Cancelled = nil, left != in.Owed() || reversed
		}
	} else if of, _ := pr.State.Invoices.Invoices.Get(pr.State.Invoices.DebtOf(in.ID)); of.IsDirect() &&
		of.ID != in.ID {
		out.Payment, out.Reduces = nil, cmp.Or(of.Number, of.ID.Short())
	} else if debts.OwedAfterCredits(pr.State, in) == 0 && in.Owed() != 0 {
		out.Payment, out.Cancelled = nil, true
	}
	if in.Direct.Category != "" {
		out.Category = new(presentCategory(pr, in.Direct.Category))
	}
	numbers := map[record.ID]int64{}
	for _, p := range in.Parts {
		o, _ := pr.State.Orders.Orders.Get(p.Order)
		out.Orders = append(out.Orders, InvoicePart{o.ID, o.Title, invoiceAmounts(pr, p.Amounts, in.Unit)})
		numbers[o.ID] = o.Number
		if !in.Withdrawn && pr.State.Allowances.Held(o.ID, in.Supplier) > 0 {
			out.Unapproved = true
		}
	}
	slices.SortFunc(out.Orders, func(a, b InvoicePart) int { return cmp.Compare(numbers[a.Order], numbers[b.Order]) })
	return out
}

func listInvoices(pr *api.Presenter, q InvoicesRequest) (out InvoicesResponse, err error) {
	var supplier record.ID
	if q.Supplier != "" {
		s, ok := view.FindOwner(pr.State, q.Supplier, ledger.OwnerSupplier)
		if !ok {
			return out, reason.New("supplier/none", q.Supplier)
		}
		supplier, out.Owed = s.ID, new(partyBalance(pr, s.ID, s.Unit).Amount)
	}
	if q.After == "" {
		out.Unpaid = unpaidParties(pr, supplier)
	}
	all := pr.State.Invoices.From(supplier)
	if q.Order != "" {
		o, err := orders.FindOrder(pr.State, q.Order)
		if err != nil {
			return out, err
		}
		all = pr.State.Invoices.Of(o.ID)
	}
	words := strings.Fields(q.Search)
	if len(words) > 0 && q.Order != "" { // an order has few invoices
		hasWords := invoiceMatcher(words)
		all = api.Filter(all, func(in invoice.Invoice) bool { return hasWords(new(indexedInvoice(pr, in))) })
	} else if len(words) > 0 {
		all = searchInvoices(pr, words)
	}
	matching := api.Filter(all, func(in invoice.Invoice) bool { return q.Supplier == "" || in.Supplier == supplier })
	out.Invoices, out.Next, err = api.PageByRank(pr, q.Page, matching, debts.FindInvoice,
		func(in invoice.Invoice) (int64, record.ID) { return in.Rank, in.ID }, func(in invoice.Invoice) Invoice {
			return presentInvoice(pr, in)
		})
	return out, err
}

// InvoicesOf returns the invoices and credit notes that cover an order and are not withdrawn.
func InvoicesOf(pr *api.Presenter, order record.ID) (all []Invoice) {
	for in := range pr.State.Invoices.Of(order) {
		all = append(all, presentInvoice(pr, in))
	}
	return all
}

func partyBalance(pr *api.Presenter, party record.ID, unit string) PartyBalance {
	owed := debts.ApprovedDebt(pr.View, ledger.AccountKey{Unit: unit, Owner: party})
	return PartyBalance{pr.Who(party), pr.AmountOf(owed, unit), pr.State.Ledger.IsJobAccount(party)}
}

// IsSum reports whether b is what all booked jobs owe, and not the balance of one account.
func (b PartyBalance) IsSum() bool { return b.Who.ID == record.ID{} }

// unpaidParties returns the balances that are not zero: that of one party or, for the zero ID, those of all.
// There, what booked jobs owe is one sum for each unit, without an ID.
func unpaidParties(pr *api.Presenter, only record.ID) (all []PartyBalance) {
	owedForJobs := map[string]int64{}
	for id, o := range pr.State.Ledger.CurrentOwners() {
		selected := o.Kind == ledger.OwnerSupplier && cmp.Or(only, id) == id
		switch balance := debts.ApprovedDebt(pr.View, ledger.AccountKey{Unit: o.Unit, Owner: id}); {
		case !selected || balance == 0:
		case balance < 0 && only != id && pr.State.Ledger.IsJobAccount(id):
			owedForJobs[o.Unit] += balance
		default:
			all = append(all, partyBalance(pr, id, o.Unit))
		}
	}
	for _, unit := range slices.Sorted(maps.Keys(owedForJobs)) {
		jobs := api.Who{Name: api.Heading(pr.Speaker, reason.New("billing/job-accounts"))}
		all = append(all, PartyBalance{Who: jobs, Amount: pr.AmountOf(owedForJobs[unit], unit)})
	}
	slices.SortStableFunc(all, func(a, b PartyBalance) int { return api.CompareNames(a.Who, b.Who) })
	return all
}

func getInvoice(pr *api.Presenter, q api.IDRequest) (InvoiceResponse, error) {
	in, err := debts.FindInvoice(pr.State, q.ID)
	if err != nil {
		return InvoiceResponse{}, err
	}
	out := wholeInvoice(pr, pr.Coop.Trial(pr.Device), in.ID)
	out.MayWithdraw = out.MayChange
	out.Budget = payingBudget(pr, in.ID)
	if !out.MayChange && !in.Withdrawn && pr.Me.Holds(member.Treasurer) {
		trial, b := pr.Coop.Trial(pr.Device), invoice.WithdrawBody{Invoice: in.ID, Replaces: in.Record}
		out.MayWithdraw = trial.Apply(trial.NextID(), invoice.KindWithdraw, record.MarshalFields(b)) == nil
	}
	return out, nil
}

func previewInvoice(pr *api.Presenter, cmd orders.EnterInvoice) (InvoiceResponse, error) {
	b, err := cmd.Body(pr.View)
	if err != nil {
		return InvoiceResponse{}, err
	}
	trial := pr.Coop.Trial(pr.Device)
	id := trial.NextID()
	if err := trial.Apply(id, invoice.KindEnter, record.MarshalFields(b)); err != nil {
		return InvoiceResponse{}, err
	}
	out := wholeInvoice(pr, trial, cmp.Or(b.Invoice, id))
	out.ID = b.Invoice
	out.Version = b.Replaces
	out.Time = pr.Now.UTC()
	out.Attached = previewAttached(pr, cmd.Attached, b.Document)
	return out, nil
}

// wholeInvoice describes an invoice in the state of a trial, which it uses up.
func wholeInvoice(pr *api.Presenter, trial *coop.Trial, id record.ID) InvoiceResponse {
	in, _ := trial.Acts().Invoices.Invoices.Get(id)
	out := InvoiceResponse{Invoice: presentInvoice(pr, in), Earlier: []Invoice{}}
	out.MayChange = !in.Withdrawn && invoice.CheckAuthor(pr.State.People, pr.Me, in.Direct) == nil && out.Billed == ""
	if in.IsDirect() {
		out.Summaries, out.Balance = []InvoiceSummary{}, new(partyBalance(pr, in.Supplier, in.Unit))
		out.Held = pr.Localize(orders.HeldBack(trial.Acts(), in.ID, in.Supplier, in.Unit))
		out.Late = pr.Localize(years.ChangesLate(pr.View, in.ID, in.Day))
		out.Doubt = pr.Localize(orders.InvoiceDoubt(pr.View, in, false))
	}
	out.Held = cmp.Or(pr.Localize(debts.HeldWithdrawal(pr.State, in)), out.Held)
	for version := range trial.Acts().Invoices.Versions(in) {
		if len(out.Earlier) == maxInvoiceVersions {
			break
		}
		if version.Record != in.Record {
			out.Earlier = append(out.Earlier, presentInvoice(pr, version))
		}
	}
	for _, p := range out.Orders {
		out.Summaries = append(out.Summaries, invoiceSummary(pr, trial, p.Order))
	}
	return out
}
