package desk

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
)

// defaultDaysToPay applies to an invoice that was written elsewhere, for a customer who is not a client.
const defaultDaysToPay = 30

// OverdueInvoice is an issued invoice that is not paid in full after its due date.
type OverdueInvoice struct {
	invoice.Invoice
	Due     bank.Day
	Left    int64
	Assumed bool // see [Settlement]
}

// OverdueInvoices returns the overdue invoices, the earliest due first.
func (v *View) OverdueInvoices() []OverdueInvoice { return v.InvoicesDueBefore(v.Today()) }

// InvoicesDueBefore returns the invoices that will be overdue on a day unless they are paid, the earliest due first.
func (v *View) InvoicesDueBefore(day bank.Day) (all []OverdueInvoice) {
	s := v.State
	for id, party := range s.Ledger.Owners.All() {
		k := ledger.AccountKey{Unit: party.Unit, Owner: id}
		if party.Kind != ledger.OwnerSupplier || !mayOwe(s, k) {
			continue
		}
		for _, o := range new(OwedCache).In(s, k) {
			v, _ := s.Invoices.Invoices.Get(o.Cause)
			if due := dueDay(s, v); o.Left < 0 && v.Direct.Issued && due < day {
				all = append(all, OverdueInvoice{v, due, -o.Left, o.assumed})
			}
		}
	}
	slices.SortFunc(all, func(a, b OverdueInvoice) int {
		return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Rank, b.Rank))
	})
	return all
}

// mayOwe reports whether a party can have an unpaid invoice from the co-op, which may owe it more in turn.
func mayOwe(s *coop.State, k ledger.AccountKey) bool {
	if balance := s.Ledger.Account(k).Balance; balance <= 0 {
		return balance < 0
	}
	for v := range firstOf(s.Invoices.From(k.Owner), maxUnpaid) {
		if v.Direct.Issued {
			return true
		}
	}
	return false
}

func dueDay(s *coop.State, v invoice.Invoice) bank.Day {
	if b, ok := s.Invoices.Bills.Get(v.ID); ok {
		return b.Due
	}
	if c, ok := s.Clients.Clients.Get(v.Supplier); ok {
		return v.Day + bank.Day(c.Days)
	}
	return v.Day + defaultDaysToPay
}

// OwedAfterCredits is like [invoice.Invoice.Owed], less the credit notes and write-offs that name v and are posted.
// A withdrawal, or a correction in a customer's favour, also counts only once it is posted.
func OwedAfterCredits(s *coop.State, v invoice.Invoice) int64 {
	owed := v.Owed()
	if followsLedger(v) {
		owed -= s.Allowances.Held(v.ID, v.Supplier)
	}
	for c := range s.Invoices.CreditsOf(v.ID) {
		owed += c.Owed() - s.Allowances.Held(c.ID, c.Supplier)
	}
	return owed
}

// CreditedAfter returns the part of [OwedAfterCredits] that comes from credit notes after a day.
func CreditedAfter(s *coop.State, id record.ID, day bank.Day) (owed int64) {
	for c := range s.Invoices.CreditsOf(id) {
		if c.Day > day {
			owed += c.Owed() - s.Allowances.Held(c.ID, c.Supplier)
		}
	}
	return owed
}

// isCredit reports whether id is a credit note or a write-off that counts as part of the invoice that it reduces.
func isCredit(s *coop.State, id record.ID) bool { return s.Invoices.DebtOf(id) != id }

// PaidByDay returns what was paid for an invoice on each day, with the sign of its total. assumed is the day of a part
// that no line names, or 0.
func (c *OwedCache) PaidByDay(s *coop.State, v invoice.Invoice) (paid map[bank.Day]int64, assumed bank.Day) {
	causes, sign := []record.ID{v.ID}, int64(-1)
	for _, p := range v.Parts {
		causes = append(causes, p.Order)
	}
	if v.Direct.Issued {
		sign = 1
	}
	u, _ := Debt(s, v.ID)
	unnamed, paid := u.Total-c.Settlement(s, u, causes...).Left, map[bank.Day]int64{}
	for k, amount := range linesPaying(s, v.Supplier, causes...) {
		paid[k.Day], unnamed, assumed = paid[k.Day]+sign*amount, unnamed-amount, max(assumed, k.Day)
	}
	early, came, went := refundedPrepayment(s, v, u.Total)
	if early != 0 {
		paid[came], paid[went] = paid[came]+sign*early, paid[went]-sign*early
	}
	if unnamed = within(unnamed, u.Total); unnamed == 0 {
		return paid, came
	}
	assumed = cmp.Or(likelyPayday(s, v, unnamed, early), c.offsetDay(s, v), assumed, v.Day)
	paid[assumed] += sign * unnamed
	return paid, assumed
}

// OpeningPaidByDay returns what the lines of each day paid of a party's opening balance, whether they name it or not.
// Money that names no debt pays the oldest, so the earliest such lines count.
func (c *OwedCache) OpeningPaidByDay(s *coop.State, party record.ID) map[bank.Day]int64 {
	u, ok := Debt(s, party)
	if !ok {
		return nil
	}
	paid := map[bank.Day]int64{}
	unnamed := u.Total - c.Settlement(s, u, party).Left
	for k, amount := range linesPaying(s, party, party) {
		paid[k.Day] += amount
		unnamed -= amount
	}
	unnamed = within(unnamed, u.Total)
	spare := map[bank.Day]int64{}
	for e, p := range s.Ledger.Statement(ledger.AccountKey{Unit: u.Unit, Owner: party}, 0) {
		l, isLine := s.Bank.LineOf(p.ID)
		if !isLine || within(e.Change, unnamed) == 0 || len(s.Bank.PurposeOf(l.Key).Split) > 0 {
			continue
		}
		spare[l.Day] += e.Change
		for _, named := range s.Bank.PurposeOf(l.Key).Pays {
			spare[l.Day] -= named.Amount
		}
	}
	for _, day := range slices.Sorted(maps.Keys(spare)) {
		part := within(spare[day], unnamed)
		paid[day] += part
		unnamed -= part
	}
	return paid
}

// refundedPrepayment returns how much of an invoice a party's credit covered until a line that names nothing returned
// that money, with the days on which it came and went. A return that was filed in between has counted it.
func refundedPrepayment(s *coop.State, v invoice.Invoice, total int64) (amount int64, came, went bank.Day) {
	var credit, refunded int64 // before the invoice; since
	for e, p := range s.Ledger.Statement(ledger.AccountKey{Unit: v.Unit, Owner: v.Supplier}, 0) {
		l, isLine := s.Bank.LineOf(p.ID)
		other, _ := s.Invoices.Invoices.Get(p.For)
		switch day := cmp.Or(l.Day, other.Day, s.YearEnv().DateOf(p).Day); {
		case day < v.Day || (day == v.Day && other.Rank != 0 && other.Rank < v.Rank):
			credit += e.Change
			if isLine && within(e.Change, total) != 0 && hasSpareMoney(s, l) {
				came = max(came, day)
			}
		case isLine && within(-e.Change, total) != 0 && len(s.Bank.PurposeOf(l.Key).Pays) == 0:
			refunded, went = refunded-e.Change, min(cmp.Or(went, day), day)
		}
	}
	for k, named := range linesPaying(s, v.Supplier, v.ID) {
		if k.Day <= went {
			total = within(total-named, total)
		}
	}
	amount = within(credit, total) - within(credit-refunded, total)
	if amount == 0 || came == 0 || notEmpty(s.Invoices.CreditsOf(v.ID)) { // a refund after a credit note is its own
		return 0, 0, 0
	}
	return amount, came, went
}

// likelyPayday returns when an amount that no line names was paid for an invoice, or 0. That is the day of the latest
// spare money before it, if the party was that far in credit. Otherwise it is the next, preferably of that amount.
// refunded is the part of the credit that went back.
func likelyPayday(s *coop.State, v invoice.Invoice, amount, refunded int64) bank.Day {
	first := map[bool]bank.Day{} // by whether the amount is equal
	var prepaid, credited bank.Day
	balance := -refunded // before the invoice's day
	for e, p := range s.Ledger.Statement(ledger.AccountKey{Unit: v.Unit, Owner: v.Supplier}, 0) {
		l, isLine := s.Bank.LineOf(p.ID)
		other, _ := s.Invoices.Invoices.Get(p.For)
		day := cmp.Or(l.Day, other.Day, s.YearEnv().DateOf(p).Day)
		if day < v.Day {
			balance += e.Change
		}
		spare := (isLine && hasSpareMoney(s, l)) || (!isLine && isCredit(s, p.For) && isOverpaid(s, p.For, day))
		switch equal := e.Change == amount; {
		case !spare || within(e.Change, amount) == 0:
		case day >= v.Day:
			first[equal] = min(cmp.Or(first[equal], day), day)
		case isLine:
			prepaid = max(prepaid, day)
		default:
			credited = max(credited, day)
		}
	}
	if credited > prepaid { // the credit note's return has given its tax back
		prepaid = v.Day
	}
	switch within(balance, amount) {
	case amount:
		return prepaid
	case 0:
		prepaid = 0
	}
	return cmp.Or(first[true], first[false], prepaid)
}

// hasSpareMoney reports whether a line pays more than the debts that it names.
func hasSpareMoney(s *coop.State, l bank.Line) bool {
	left := l.Amount
	for _, p := range s.Bank.PurposeOf(l.Key).Pays {
		left -= p.Amount
		if isOverpaid(s, p.Debt, l.Day) {
			return true
		}
	}
	return left != 0
}

// isOverpaid reports whether the lines through a day pay more than a debt, or than the one that a credit note reduces.
func isOverpaid(s *coop.State, id record.ID, day bank.Day) bool {
	u, _ := Debt(s, s.Invoices.DebtOf(id))
	var paid int64
	for k, amount := range linesPaying(s, u.Party, u.ID) {
		if k.Day <= day {
			paid += amount
		}
	}
	return paid != within(paid, u.Total)
}

// offsetDay returns when an invoice and a credit note that names none were set against each other, or 0. That is the
// credit note's date, so that their taxes cancel out. v is either, and the other is the nearest that fits.
func (c *OwedCache) offsetDay(s *coop.State, v invoice.Invoice) (day bank.Day) {
	nearest := bank.Day(bank.MaxDay)
	for o := range s.Invoices.From(v.Supplier) {
		distance := max(o.Day-v.Day, v.Day-o.Day)
		if within(-o.Owed(), v.Owed()) == 0 || o.Unit != v.Unit || distance >= nearest {
			continue
		}
		if u, ok := Debt(s, o.ID); ok && uncovered(s, u, bank.Key{}) != c.Settlement(s, u, o.ID).Left {
			day, nearest = o.Day, distance
			if v.Sum().Total < 0 {
				day = v.Day
			}
		}
	}
	return day
}
