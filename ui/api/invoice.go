package api

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/wish"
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
		Supplier Who       `json:"supplier"` // or the customer
		Number   string    `json:"number,omitempty"`
		Day      string    `json:"day"` // YYYY-MM-DD
		Unit     string    `json:"unit"`
		InvoiceAmounts
		// value, equally or fund; the fund bears it anyway for an order that was over when it was entered
		DeliverySharing string        `json:"delivery_sharing"`
		DiscountSharing string        `json:"discount_sharing"` // like delivery_sharing
		Orders          []InvoicePart `json:"orders"`           // the oldest first
		Note            string        `json:"note,omitempty"`   // once it is withdrawn, the reason for that
		Photos          []Photo       `json:"photos,omitempty"`
		Attached        *Attached     `json:"attached,omitempty"`

		// Only an invoice without an order has these.
		Issued   bool      `json:"issued,omitempty"` // whether the co-op issued it
		Fund     *Who      `json:"fund,omitempty"`
		Category *Category `json:"category,omitempty"`

		Status  string    `json:"status"`  // entered, corrected or withdrawn
		Version record.ID `json:"version"` // the record that gave it that status
		By      Who       `json:"by"`      // that record's author
		Time    time.Time `json:"time"`
		Minuted bool      `json:"minuted"` // whether this version is committed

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

	// InvoicesQ selects invoices.
	InvoicesQ struct {
		Supplier string `json:"supplier,omitempty"` // a name or an ID prefix
		Order    string `json:"order,omitempty"`    // only those that cover it and are not withdrawn
		// words that must all occur in the number, the total, its texts, the supplier's name or the orders' titles
		Search string `json:"search,omitempty"`
		Page
	}

	// InvoicesA is a page of invoices, the one entered last first.
	InvoicesA struct {
		Invoices []Invoice `json:"invoices"`
		Next     string    `json:"next,omitempty"`
		Owed     *Amount   `json:"owed,omitempty"` // the balance of the supplier's account, if one was selected
		// the suppliers and customers whose balances are not zero, by name
		Unpaid []PartyBalance `json:"unpaid,omitempty"`
	}

	// PartyBalance is the co-op's debt to a supplier or customer. It is negative if they owe the co-op.
	PartyBalance struct {
		Who Who `json:"who"`
		Amount
	}

	// InvoiceA is an invoice in full.
	InvoiceA struct {
		Invoice
		Earlier   []Invoice        `json:"earlier"`   // up to 50 earlier versions, newest first
		Summaries []InvoiceSummary `json:"summaries"` // of its orders
		MayChange bool             `json:"may_change"`

		MayWithdraw bool `json:"may_withdraw,omitempty"` // a treasurer may be able to withdraw what they cannot correct

		// Only an invoice without an order has these, but any whose withdrawal is not booked has held.
		Balance *PartyBalance `json:"balance,omitempty"` // over all invoices and payments
		Held    *Said         `json:"held,omitempty"`    // what is not booked yet, and why
		Late    *Said         `json:"late,omitempty"`    // set if a correction would count in a later year
		Doubt   *Said         `json:"doubt,omitempty"`   // set if it may repeat a debt
	}
)

func invoiceAmounts(v *View, a invoice.Amounts, unit string) InvoiceAmounts {
	return InvoiceAmounts{
		Total: v.amount(a.Total, unit), Goods: v.amount(a.Goods(), unit), Deposits: v.amount(a.Deposits, unit),
		Returned: v.amount(a.Returned, unit), Shelf: v.amount(a.Shelf, unit), Delivery: v.amount(a.Delivery, unit),
		Discount: v.amount(a.Discount, unit),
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

func (v *View) invoice(in invoice.Invoice) Invoice {
	_, committed := v.State.Minuted.Invoices.Version(in.ID, in.Record)
	out := Invoice{
		ID: in.ID, Supplier: v.who(in.Supplier), Number: in.Number, Day: in.Day.String(), Unit: in.Unit,
		InvoiceAmounts:  invoiceAmounts(v, in.Sum(), in.Unit),
		DeliverySharing: cmp.Or(string(in.DeliverySharing), wish.SharingFund),
		DiscountSharing: cmp.Or(string(in.DiscountSharing), wish.SharingFund),
		Note:            in.Note, Photos: v.photos(in.Photos), Status: invoiceStatus(in), Version: in.Record,
		Time: time.UnixMilli(in.Time).UTC(), Minuted: committed, Attached: v.Attached(in.Document),
		By: v.who(in.By), Payment: v.invoiceSettlement(in),
	}
	if in.IsDirect() {
		out.Issued, out.Fund, out.Goods = in.Direct.Issued, new(v.who(in.Direct.Fund)), v.amount(0, in.Unit)
		out.Orders = []InvoicePart{}
		out.Unapproved = !in.Withdrawn && v.State.Allowances.Held(in.ID, in.Supplier) > 0
	}
	if c, held := desk.ChangeAwaiting(v.State, in); held {
		out.Approval = string(c.Status)
	}
	if in.Withdrawn && in.IsDirect() && out.Approval != "" { // it still counts
		debt, _ := desk.Debt(v.State, in.ID)
		out.Payment = v.settlement(debt, in.ID)
	}
	if taxes := v.State.Invoices.TaxesOf(in); len(taxes) > 0 && taxes[len(taxes)-1].Rate > 0 {
		out.Taxes = taxedAmounts(v, taxes, in.Unit)
	}
	if b, ok := v.State.Invoices.Bills.Get(in.ID); ok {
		out.Billed, out.Number = billKind(b), desk.InvoiceNumber(v.State, in)
		if left := desk.OwedAfterCredits(v.State, in); left == 0 || b.Corrects != (record.ID{}) { // nothing to pay
			reversed := b.CancelsOut() && len(slices.Collect(v.State.Invoices.CreditsOf(in.ID))) > 0
			out.Payment, out.Cancelled = nil, left != in.Owed() || reversed
		}
	} else if of, _ := v.State.Invoices.Invoices.Get(v.State.Invoices.DebtOf(in.ID)); of.IsDirect() && of.ID != in.ID {
		out.Payment, out.Reduces = nil, cmp.Or(of.Number, of.ID.Short())
	} else if desk.OwedAfterCredits(v.State, in) == 0 && in.Owed() != 0 {
		out.Payment, out.Cancelled = nil, true
	}
	if in.Direct.Category != "" {
		out.Category = new(v.category(in.Direct.Category))
	}
	numbers := map[record.ID]int64{}
	for _, p := range in.Parts {
		o, _ := v.State.Orders.Orders.Get(p.Order)
		out.Orders = append(out.Orders, InvoicePart{o.ID, o.Title, invoiceAmounts(v, p.Amounts, in.Unit)})
		numbers[o.ID] = o.Number
	}
	slices.SortFunc(out.Orders, func(a, b InvoicePart) int { return cmp.Compare(numbers[a.Order], numbers[b.Order]) })
	return out
}

func listInvoices(v *View, q InvoicesQ) (out InvoicesA, err error) {
	var supplier record.ID
	if q.Supplier != "" {
		s, ok := desk.FindOwner(v.State, q.Supplier, ledger.OwnerSupplier)
		if !ok {
			return out, reason.New("supplier/none", q.Supplier)
		}
		supplier, out.Owed = s.ID, new(partyBalance(v, s.ID, s.Unit).Amount)
	}
	out.Unpaid = unpaidParties(v, supplier)
	all := v.State.Invoices.From(supplier)
	if q.Order != "" {
		o, err := desk.FindOrder(v.State, q.Order)
		if err != nil {
			return out, err
		}
		all = v.State.Invoices.Of(o.ID)
	}
	words := strings.Fields(q.Search)
	matching := filter(all, func(in invoice.Invoice) bool {
		return (q.Supplier == "" || in.Supplier == supplier) && invoiceHas(v, in, words)
	})
	out.Invoices, out.Next, err = pageByRank(v, q.Page, matching, desk.FindInvoice,
		func(in invoice.Invoice) (int64, record.ID) { return in.Rank, in.ID }, v.invoice)
	return out, err
}

func partyBalance(v *View, party record.ID, unit string) PartyBalance {
	owed := v.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: party}).Balance
	return PartyBalance{v.who(party), v.amountOf(owed, unit)}
}

// unpaidParties returns the balances that are not zero: that of one party or, for the zero ID, those of all.
func unpaidParties(v *View, only record.ID) (all []PartyBalance) {
	for id, o := range v.State.Ledger.Owners.All() {
		selected := o.Kind == ledger.OwnerSupplier && cmp.Or(only, id) == id
		if selected && v.State.Ledger.Account(ledger.AccountKey{Unit: o.Unit, Owner: id}).Balance != 0 {
			all = append(all, partyBalance(v, id, o.Unit))
		}
	}
	slices.SortStableFunc(all, func(a, b PartyBalance) int { return compareNames(a.Who, b.Who) })
	return all
}

// invoiceHas reports whether all words occur in an invoice. Separators in numbers make no difference.
func invoiceHas(v *View, in invoice.Invoice, words []string) bool {
	if len(words) == 0 {
		return true
	}
	supplier, _ := v.State.Ledger.Owners.Get(in.Supplier)
	attached, _ := v.State.Attached.Get(in.Document)
	texts := supplier.Name + " " + in.Note + " " + in.Number + " " + v.amount(in.Sum().Total, in.Unit) + " " +
		attached.Description
	for _, p := range in.Parts {
		o, _ := v.State.Orders.Orders.Get(p.Order)
		texts += " " + o.Title
	}
	comparable := func(s string) string { return strings.ReplaceAll(text.Fold(s), ",", ".") }
	texts = comparable(texts)
	return !slices.ContainsFunc(words, func(word string) bool {
		plain := invoice.PlainNumber(word)
		inNumber := plain != "" && strings.Contains(invoice.PlainNumber(in.Number), plain)
		return !inNumber && !strings.Contains(texts, comparable(word))
	})
}

func getInvoice(v *View, q IDQ) (InvoiceA, error) {
	in, err := desk.FindInvoice(v.State, q.ID)
	if err != nil {
		return InvoiceA{}, err
	}
	out := wholeInvoice(v, v.Coop.Trial(v.Device), in.ID)
	out.MayWithdraw = out.MayChange
	if !out.MayChange && !in.Withdrawn && v.Me.Holds(member.Treasurer) {
		trial, b := v.Coop.Trial(v.Device), invoice.WithdrawBody{Invoice: in.ID, Replaces: in.Record}
		out.MayWithdraw = trial.Apply(trial.NextID(), invoice.KindWithdraw, record.MarshalFields(b)) == nil
	}
	return out, nil
}

func previewInvoice(v *View, w wish.EnterInvoice) (InvoiceA, error) {
	b, err := w.Body(v.Desk)
	if err != nil {
		return InvoiceA{}, err
	}
	trial := v.Coop.Trial(v.Device)
	id := trial.NextID()
	if err := trial.Apply(id, invoice.KindEnter, record.MarshalFields(b)); err != nil {
		return InvoiceA{}, err
	}
	out := wholeInvoice(v, trial, cmp.Or(b.Invoice, id))
	out.ID, out.Version, out.Time = b.Invoice, b.Replaces, v.Now.UTC()
	out.Attached = v.previewAttached(w.Attached, b.Document)
	return out, nil
}

// wholeInvoice describes an invoice in the state of a trial, which it uses up.
func wholeInvoice(v *View, trial *coop.Trial, id record.ID) InvoiceA {
	in, _ := trial.Acts().Invoices.Invoices.Get(id)
	out := InvoiceA{Invoice: v.invoice(in), Earlier: []Invoice{}}
	out.MayChange = !in.Withdrawn && invoice.CheckAuthor(v.State.People, v.Me, in.Direct) == nil && out.Billed == ""
	if in.IsDirect() {
		out.Summaries, out.Balance = []InvoiceSummary{}, new(partyBalance(v, in.Supplier, in.Unit))
		out.Held = v.localize(desk.HeldBack(trial.Acts(), in.ID, in.Supplier, in.Unit))
		out.Late, out.Doubt = v.localize(v.ChangesLate(in.ID, in.Day)), v.localize(v.InvoiceDoubt(in, false))
	}
	out.Held = cmp.Or(v.localize(desk.HeldWithdrawal(v.State, in)), out.Held)
	for version := range trial.Acts().Invoices.Versions(in) {
		if len(out.Earlier) == maxInvoiceVersions {
			break
		}
		if version.Record != in.Record {
			out.Earlier = append(out.Earlier, v.invoice(version))
		}
	}
	for _, p := range out.Orders {
		out.Summaries = append(out.Summaries, invoiceSummary(v, trial, p.Order))
	}
	return out
}
