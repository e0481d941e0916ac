package order

import (
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// DebtStatus is the stage of a [Debt].
type DebtStatus string

// The statuses of a debt. The first two are unpaid.
const (
	DebtOpen     DebtStatus = "open"
	DebtDisputed DebtStatus = "disputed" // its member can still pay it
	DebtPaid     DebtStatus = "paid"
	DebtWaived   DebtStatus = "waived"
)

// Unpaid reports whether a debt with this status is still asked for.
func (s DebtStatus) Unpaid() bool { return s == DebtOpen || s == DebtDisputed }

// Debt is an amount that a member is asked to pay, because it goes beyond what they signed. It reserves nothing, and
// only they can pay it, until they leave. See [Debt.MayCollect].
type Debt struct {
	_      struct{} `cbor:",toarray"`
	ID     record.ID
	Rank   int64 // its position among all debts
	Order  record.ID
	Member record.ID
	Amount int64     // minor units, less the refunds that were set off against a part of it
	By     record.ID // the buyer who caused it
	Time   int64     // Unix milliseconds, by that buyer's clock
	Note   string    // the buyer's reason; empty for a debt from the settlement
	Status DebtStatus
	Answer string // the note of the latest answer or waiver
}

// Payment returns the ID that the debt's payment has once it is paid.
func (d Debt) Payment() record.ID { return ledger.DerivedID(d.Order, LabelCharge, d.ID) }

// MayCollect reports whether m may accept d for a former member, who can no longer sign. That takes a second person
// beside the buyer who asked for it.
func (d Debt) MayCollect(people *member.State, m member.Member) bool {
	debtor, _ := people.Members.Get(d.Member)
	return people.HasLeft(debtor) && d.Status == DebtOpen && people.Has(member.SettledOrders) &&
		(people.IsOfficer(m) || people.MayBuy(m)) && people.Independent(m.ID, d.By)
}

// DebtsIn iterates over all debts of an order, the oldest first.
func (s *State) DebtsIn(order record.ID) iter.Seq[Debt] { return s.debtsUnder(order) }

// UnpaidDebts iterates over a member's unpaid debts, the oldest first. The zero ID selects everyone's.
func (s *State) UnpaidDebts(who record.ID) iter.Seq[Debt] { return s.debtsUnder(who) }

func (s *State) debtsUnder(id record.ID) iter.Seq[Debt] {
	return func(yield func(Debt) bool) {
		for l := range table.Linked(s.debts, id) {
			if d, _ := s.Debts.Get(l.ID); !yield(d) {
				return
			}
		}
	}
}

// addDebt asks a member for an amount, unless it is zero. party tells apart the debts of one order.
func (x act) addDebt(o Order, who, party record.ID, amount int64, note string) {
	if amount > 0 {
		x.putDebt(Debt{ID: debtID(o.ID, party), Rank: int64(x.Debts.Len()), Order: o.ID,
			Member: who, Amount: amount, By: x.By.ID, Time: x.Record.Time, Note: note, Status: DebtOpen})
	}
}

// debtID returns the ID of the debt that is the rest of the charge with a party.
func debtID(order, party record.ID) record.ID { return ledger.DerivedID(order, "order/debt", party) }

func (s *State) putDebt(d Debt) {
	s.Debts.Put(d.ID, d)
	s.debts.Put(table.Link{Under: d.Order, Rank: d.Rank, ID: d.ID}, true)
	for _, under := range []record.ID{d.Member, {}} {
		link := (table.Link{Under: under, Rank: d.Rank, ID: d.ID})
		if d.Status.Unpaid() {
			s.debts.Put(link, true)
		} else {
			s.debts.Delete(link)
		}
	}
}

// unpaidDebt returns a debt that is about to be answered or waived with a note.
func (s *State) unpaidDebt(order, id record.ID, note string) (Debt, error) {
	d, ok := s.Debts.Get(id)
	switch d.Answer = note; {
	case !ok || d.Order != order:
		return d, reason.New("order/no-debt", id.Short())
	case !d.Status.Unpaid():
		return d, reason.New("order/debt-ended")
	}
	return d, checkText("note", note, 0, ledger.MaxNoteLen)
}

func (x act) answer(b AnswerBody) error {
	d, err := x.unpaidDebt(b.Order, b.Debt, b.Note)
	o, _ := x.Orders.Get(d.Order)
	switch {
	case err != nil:
		return err
	case d.Member != x.By.ID && (b.Dispute || x.byHelper() || !d.MayCollect(x.People, x.By)):
		return reason.New("order/not-debtor", d.Member)
	case b.Amount != d.Amount:
		return reason.New("order/totals-changed", o.Title)
	case b.Dispute:
		d.Status = DebtDisputed
		x.putDebt(d)
		return nil
	}
	t := x.TabOf(o.ID, d.Member)
	d.Status, t.Paid = DebtPaid, t.Paid+d.Amount
	x.putDebt(d)
	x.tabs.Put(Key{In: o.ID, Of: d.Member}, t)
	if x.People.Has(member.SettledOrders) && d.Member == x.By.ID {
		x.Allowances.Cover(o.ID, o.Supplier, d.Amount)
	}
	charge := ledger.Derived{Label: LabelCharge, Party: d.ID, From: d.Member, To: o.Fund, Amount: d.Amount,
		Note: d.Note}
	return x.Ledger.PostDerived(x.People, x.payment(o, charge))
}

func (x act) waive(b WaiveBody) error {
	d, err := x.unpaidDebt(b.Order, b.Debt, b.Note)
	if err == nil {
		d.Status = DebtWaived
		x.putDebt(d)
	}
	return err
}
