package report

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
)

// WaitingKind says what a [Waiting] is, and what it waits for.
type WaitingKind string

// The kinds, in the order in which reports name them.
const (
	WaitingLine        WaitingKind = "bank"        // a line of a bank account or cash box, or its reassignment
	WaitingEntry       WaitingKind = "entry"       // an entry between categories
	WaitingCorrection  WaitingKind = "correction"  // a correction of something that is booked
	WaitingInvoice     WaitingKind = "invoice"     // an invoice or a credit note beyond an allowance
	WaitingCost        WaitingKind = "cost"        // any other cost beyond an allowance
	WaitingClaim       WaitingKind = "claim"       // an expense claim
	WaitingPay         WaitingKind = "pay"         // a month's pay list
	WaitingSlip        WaitingKind = "slip"        // a paper slip that is not accepted
	WaitingPayment     WaitingKind = "payment"     // any other payment that is not accepted
	WaitingOwed        WaitingKind = "owed"        // an amount for an order that its member has not accepted
	WaitingUnconfirmed WaitingKind = "unconfirmed" // a payment or an entry that is posted, but not committed
)

// WaitingKinds returns all kinds.
func WaitingKinds() []WaitingKind {
	return []WaitingKind{
		WaitingLine, WaitingEntry, WaitingCorrection, WaitingInvoice, WaitingCost, WaitingClaim, WaitingPay,
		WaitingSlip, WaitingPayment, WaitingOwed, WaitingUnconfirmed,
	}
}

// Waiting is something that the confirmed books lack until somebody signs, accepts or confirms it.
type Waiting struct {
	Kind   WaitingKind
	Day    bank.Day // the day on which its tax would count
	Counts bank.Day // the day on which the accounts would count it
	Change Change

	Personal bool // whether it would change a person's balance
	MayBeTax bool // whether it may be a sale or a purchase, or concerns the tax office
	PaysDebt bool // whether it pays an invoice or a sale, which matters for the tax by day of payment
}

// Change says how the figures of reports would change. All amounts are in minor units.
type Change struct {
	Income, Spending int64
	Money            int64 // in bank accounts and cash boxes
	Tax              int64 // on sales, less that on purchases, by invoice date
	TaxPaid          int64 // to the tax office
}

// Plus returns the sum of c and o.
func (c Change) Plus(o Change) Change {
	return Change{c.Income + o.Income, c.Spending + o.Spending, c.Money + o.Money, c.Tax + o.Tax, c.TaxPaid + o.TaxPaid}
}

func (c Change) minus(o Change) Change {
	return c.Plus(Change{-o.Income, -o.Spending, -o.Money, -o.Tax, -o.TaxPaid})
}

func (c *Change) post(postings ...Posting) {
	for _, p := range postings {
		switch {
		case p.Section == Income:
			c.Income -= p.Debit
		case p.Section == Spending:
			c.Spending += p.Debit
		case p.Class == Bank, p.Class == Cash:
			c.Money += p.Debit
		}
	}
}

// WaitingIn returns all that waits in a unit. It reads only what is open or not committed.
func WaitingIn(s *coop.State, unit string) []Waiting {
	b := BooksOf(&s.Acts, unit)
	all := slices.Concat(b.waitingLines(), b.waitingEntries(), b.waitingCorrections(), b.waitingCosts(),
		b.waitingClaims(), b.waitingPay(), b.waitingPayments(), b.waitingOwed())
	for i, w := range all {
		all[i].Counts = max(cmp.Or(w.Counts, w.Day), s.Years.FinalThrough()+1)
	}
	if len(s.Pending) > 0 {
		all = append(all, b.unconfirmed(BooksOf(s.Committed, unit))...)
	}
	return all
}

// splitChange returns the change from a payment out of a fund if out is 1, and into one if it is -1.
func (b Books) splitChange(split category.Split, total, out int64) (c Change) {
	switch {
	case len(split) > 0:
	case out > 0:
		return Change{Spending: total}
	default:
		return Change{Income: total}
	}
	for _, part := range split {
		c.post(Posting{Account: b.categoryAccount(part.Category), Debit: out * part.Amount})
	}
	var r Tax
	b.addSplit(&r, TaxItem{}, split, total, out)
	c.Tax = r.Figures().Due
	c.TaxPaid = out * paidToTaxOffice(split)
	return c
}

// lineTo describes a line that would be posted to the account other.
func (b Books) lineTo(k bank.Key, other record.ID, p bank.Purpose) Waiting {
	class := ClassOf(b.acts, other)
	w := Waiting{Kind: WaitingLine, Day: k.Day, Personal: class.trades()}
	switch {
	case k.N == 0: // an opening balance
	case p.ForSale(), class == Suppliers && len(p.Split) == 0:
		w.PaysDebt = true
		w.MayBeTax = p.ForSale()
	case class.isFund(), class == Suppliers:
		w.Change = b.splitChange(p.Split, k.Magnitude(), int64(cmp.Compare(0, k.Amount)))
		w.MayBeTax = true
	}
	w.Change.Money = k.Amount
	return w
}

// waitingLines takes the first signer's version of a line on which the signers disagree.
func (b Books) waitingLines() (all []Waiting) {
	describe := func(l bank.Line) Waiting {
		first := l.Versions[0]
		return b.lineTo(l.Key, first.Other, b.acts.Bank.SignedPurpose(l.Key, first.By))
	}
	for id := range b.acts.Bank.Accounts.All() {
		if owner, _ := b.acts.Ledger.Owners.Get(id); owner.Unit != b.unit {
			continue
		}
		for l := range b.acts.Bank.WaitingLines(id) {
			all = append(all, describe(l))
		}
		for l := range b.acts.Bank.Reassignments(id) {
			w := describe(l)
			w.Change.Money = 0
			all = append(all, w)
		}
	}
	return all
}

func (b Books) entryChange(e bank.Entry) (c Change) {
	c.post(b.datedEntry(e).Postings...)
	var r Tax
	b.addEnteredTax(&r, e)
	c.Tax = r.Figures().Due
	return c
}

func (b Books) waitingEntries() (all []Waiting) {
	for e := range b.acts.Bank.OpenEntries() {
		if e.Unit == b.unit {
			c := b.entryChange(e)
			all = append(all, Waiting{Kind: WaitingEntry, Day: e.Day, Change: c, MayBeTax: c.Tax != 0})
		}
	}
	return all
}

func (b Books) waitingCorrections() (all []Waiting) {
	for c := range b.acts.Bank.OpenCorrections() {
		if w, unit := b.describeCorrection(c); unit == b.unit {
			w.Kind = WaitingCorrection
			all = append(all, w)
		}
	}
	return all
}

// describeCorrection returns what c would change, and in which unit.
func (b Books) describeCorrection(c bank.Correction) (w Waiting, unit string) {
	to := c.Change
	if e, ok := b.acts.Bank.Entries.Get(to.Target); ok {
		change := Change{}.minus(b.entryChange(e))
		return Waiting{Day: e.Day, Counts: e.Counts, Change: change, MayBeTax: change.Tax != 0}, e.Unit
	}
	if p, ok := b.acts.Ledger.Payments.Get(to.Target); ok {
		return b.describeCorrectedPayment(c, p), p.Unit
	}
	for l := range b.acts.Bank.ImportedLines(to.Target) {
		if l.Posted {
			w = w.less(b.lineTo(l.Key, l.Versions[0].Other, b.acts.Bank.PurposeOf(l.Key)))
			w.Day = min(cmp.Or(w.Day, l.Day), l.Day)
			account, _ := b.acts.Ledger.Owners.Get(l.Account)
			unit = account.Unit
		}
	}
	return w, unit
}

func (b Books) describeCorrectedPayment(c bank.Correction, p ledger.Payment) (w Waiting) {
	to := c.Change
	if l, ok := b.acts.Bank.LineOf(p.ID); ok && l.Posted {
		if !to.Reverse {
			w = b.lineTo(l.Key, to.Other, to.Purpose)
		}
		w.Day = l.Day
		return w.less(b.lineTo(l.Key, c.WasOther, c.Was))
	}
	if !to.Reverse {
		w.Change = b.splitChange(to.Purpose.Split, p.Amount, b.outward(p))
	}
	w.Day = b.years.DateOf(p).Day
	was := b.splitChange(c.Was.Split, p.Amount, b.outward(p))
	return w.less(Waiting{Change: was, Personal: to.Reverse, MayBeTax: true})
}

// less returns w together with the reversal of was.
func (w Waiting) less(was Waiting) Waiting {
	w.Change = w.Change.minus(was.Change)
	w.Personal = w.Personal || was.Personal
	w.MayBeTax = w.MayBeTax || was.MayBeTax
	w.PaysDebt = w.PaysDebt || was.PaysDebt
	return w
}

func (b Books) waitingCosts() (all []Waiting) {
	for c := range b.acts.Allowances.Unreviewed() {
		if c.Status == allowance.Waiting && c.Unit == b.unit {
			all = append(all, b.describeCost(c))
		}
	}
	return all
}

func (b Books) describeCost(c allowance.Cost) Waiting {
	v, isInvoice := b.acts.Invoices.Invoices.Get(c.Cause)
	if !isInvoice || c.To != v.Supplier {
		w := b.describeFlow(year.Flow{From: c.Fund, To: c.To, Label: c.Label}, c.Amount)
		w.Kind = WaitingCost
		w.Day = cmp.Or(b.years.DeliveryDay(c.Cause), bank.Day(ledger.DayAt(c.Time)))
		return w
	}
	w := Waiting{Kind: WaitingInvoice, Day: v.Day, Counts: b.acts.Invoices.AccountingDay(v), MayBeTax: true}
	for _, t := range b.acts.Invoices.TaxesOf(v) {
		w.Change.Tax -= t.Share(c.Amount, v.Sum().Total).Tax
	}
	code := cmp.Or(v.Direct.Category, category.OtherSpending)
	if v.Direct.Issued {
		code = cmp.Or(v.Direct.Category, category.OtherIncome)
	}
	debit := c.Amount // the invoice of an order is booked with its tax
	if v.IsDirect() {
		debit += w.Change.Tax
	}
	w.Change.post(Posting{Account: b.categoryAccount(code), Debit: debit})
	return w
}

func (b Books) describeFlow(f year.Flow, amount int64) (w Waiting) {
	sides := b.postings(f, amount)
	w.Change.post(sides[:]...)
	w.Personal = b.isPersonal(f.From, f.To)
	return w
}

func (b Books) isPersonal(from, to record.ID) bool {
	return ClassOf(b.acts, from).trades() || ClassOf(b.acts, to).trades()
}

func (b Books) waitingClaims() (all []Waiting) {
	for c := range b.acts.Funds.OpenClaims() {
		if c.Unit == b.unit {
			purpose, _ := b.acts.Funds.Purposes.Get(c.ID)
			all = append(all, Waiting{
				Kind: WaitingClaim, Day: cmp.Or(purpose.Day, bank.Day(ledger.DayAt(c.Time))),
				Change: b.splitChange(purpose.Split, c.Amount, 1), Personal: true, MayBeTax: true,
			})
		}
	}
	return all
}

func (b Books) waitingPay() (all []Waiting) {
	cost := func(l wage.List) (sum int64) {
		for _, slip := range l.Slips {
			sum += slip.Gross + slip.Employer - slip.Earlier
		}
		return sum
	}
	for id, l := range b.acts.Wages.Waiting.All() {
		if l.Unit == b.unit {
			booked, _ := b.acts.Wages.Booked.Get(id)
			all = append(all, Waiting{Kind: WaitingPay, Day: l.Day, Change: Change{Spending: cost(l) - cost(booked)}})
		}
	}
	return all
}

func (b Books) waitingPayments() (all []Waiting) {
	l := b.acts.Ledger
	for k := range l.PendingOf.All() {
		p, _ := l.Payments.Get(k.ID)
		stated := bank.Day(l.StatedDay(p))
		if k.Member != p.Answerer() || p.Unit != b.unit || (p.Asked && stated == 0) {
			continue
		}
		w := b.describeFlow(year.Flow{From: p.From, To: p.To}, p.Amount)
		w.Kind = WaitingPayment
		if stated != 0 {
			w.Kind = WaitingSlip
		}
		w.Day = cmp.Or(stated, bank.Day(ledger.DayAt(p.Time)))
		all = append(all, w)
	}
	return all
}

// waitingOwed includes the disputed amounts, because their members can still pay them.
func (b Books) waitingOwed() (all []Waiting) {
	for d := range b.acts.Orders.UnpaidDebts(record.ID{}) {
		o, _ := b.acts.Orders.Orders.Get(d.Order)
		if o.Unit != b.unit {
			continue
		}
		w := b.describeFlow(year.Flow{From: d.Member, To: o.Fund, Label: order.LabelCharge}, d.Amount)
		w.Kind = WaitingOwed
		w.Day = cmp.Or(b.years.DeliveryDay(o.ID), bank.Day(ledger.DayAt(d.Time)))
		w.MayBeTax = true
		all = append(all, w)
	}
	return all
}

// unconfirmed returns the payments and entries that b has posted, and the committed books have not.
func (b Books) unconfirmed(committed Books) (all []Waiting) {
	for k, a := range b.acts.Ledger.Accounts.From(ledger.AccountKey{Unit: b.unit}) {
		if k.Unit != b.unit {
			break
		}
		known := committed.acts.Ledger.Account(k).Entries
		if known == a.Entries {
			continue
		}
		for _, p := range b.acts.Ledger.Statement(k, known) {
			if p.From == k.Owner {
				all = append(all, b.describeUnconfirmed(p, committed))
			}
		}
	}
	for e := range b.acts.Bank.PostedEntries() {
		if was, _ := committed.acts.Bank.Entries.Get(e.ID); e.Unit == b.unit && was.Status != bank.StatusBooked {
			all = append(all, Waiting{Kind: WaitingUnconfirmed, Day: e.Day, Counts: e.Counts, Change: b.entryChange(e)})
		}
	}
	return all
}

func (b Books) describeUnconfirmed(p ledger.Payment, committed Books) Waiting {
	date := b.years.DateOf(p)
	w := Waiting{Kind: WaitingUnconfirmed, Day: date.Day, Counts: date.Counts, Personal: b.isPersonal(p.From, p.To)}
	w.Change.post(b.paymentEntry(datedPayment{&p, date}).Postings...)
	booking, _ := b.acts.Bank.Bookings.Get(p.ID)
	if reversed, ok := committed.acts.Ledger.Payments.Get(booking.Reverses); ok { // neither has postings any more
		var was Change
		was.post(committed.paymentEntry(datedPayment{&reversed, date}).Postings...)
		w.Change = w.Change.minus(was)
	}
	return w
}
