package wage

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// The kinds of record.
const (
	KindEnter  = "wage/enter"  // an [EnterBody]
	KindReview = "wage/review" // a [ReviewBody]
)

// Label is the label of the payments between the treasury and an account of [AccountID]. Their cause is a [Debt].
const Label = "wage/pay"

// Limits that are part of the protocol.
const (
	maxSlips  = 250
	maxAmount = ledger.MaxAmount / (2 * maxSlips) // so that a list's deductions fit one payment

	tokenDivisor = 20 // net pay of up to this fraction of a list's highest is a token amount
)

// EnterBody gives the first signature for a version of a month's list.
type EnterBody struct {
	Day      bank.Day  `field:"1"`
	Unit     string    `field:"2"`
	Lines    []Line    `field:"3"` // sorted by worker
	Replaces record.ID `field:"4"` // the record of the [State.Latest] version that the author saw, or zero
	Before   bank.Day  `field:"5"` // see [List.Before]
}

// Line states a slip. A worker who is on the list already keeps their hours, and gains those that it selects.
type Line struct {
	Slip  Slip            `field:"1"`
	Hours hours.Selection `field:"2"`
	Keeps bool            `field:"3"` // whether the author saw the worker on the list
}

// ReviewBody books a waiting version, or discards it.
type ReviewBody struct {
	List    record.ID `field:"1"`
	Version record.ID `field:"2"` // see [List.Record]
	Agree   bool      `field:"3"`
}

// Env is the rest of the co-op's state, which pay lists read and change.
type Env struct {
	People *member.State
	Ledger *ledger.State
	Bank   *bank.State
	Unpaid *hours.Backlog
}

// act is the context in which one record is applied.
type act struct {
	*State
	Env
	by     member.Member
	record *record.Record
}

// Apply applies one record. The caller has checked that its device may act for the member by. An error is the
// reason for rejecting the record, and the caller must then restore s and env.
func (s *State) Apply(env Env, by member.Member, r *record.Record) error {
	if err := cmp.Or(env.People.CheckNotSuspended(by.ID), env.People.CheckLinkConfirmed(by.ID)); err != nil {
		return err
	}
	x := act{s, env, by, r}
	if r.Kind == KindEnter {
		return x.enter()
	}
	return x.review()
}

// MaySign reports whether a person can give the second signature for a waiting version. If it pays everyone, token
// amounts are disregarded, or a cent for every member would leave no independent signer to ask.
func (l List) MaySign(people *member.State, who record.ID) bool {
	var paid, payees []record.ID
	var highest int64
	for _, s := range l.Slips {
		highest = max(highest, s.Net)
		if s.Net > 0 {
			paid = append(paid, s.Worker)
		}
	}
	for _, s := range l.Slips {
		if s.Net > highest/tokenDivisor {
			payees = append(payees, s.Worker)
		}
	}
	return bank.SignersOf(people).For(paid...).OrFor(payees...).Pair(l.By, who)
}

func (x act) enter() error {
	var b EnterBody
	if err := x.People.DecodeBody(x.record, &b); err != nil {
		return err
	}
	if err := x.checkHead(b); err != nil {
		return err
	}
	l := List{Day: b.Day, Before: b.Before, Unit: b.Unit, Record: x.record.ID, By: x.by.ID}
	old, exists := x.Latest(l.ID())
	l.Register = old.Register
	if !exists {
		l.Register = member.Row(x.People.Register.Len())
	}
	switch {
	case old.Record != b.Replaces, exists && (old.Day != l.Day || old.Before != l.Before || old.Unit != l.Unit):
		return reason.New("wage/changed")
	case len(b.Lines) > maxSlips, len(b.Lines) == 0 && !x.Booked.Has(l.ID()):
		return reason.New("wage/count", maxSlips)
	}
	for i, line := range b.Lines {
		if i > 0 && b.Lines[i-1].Slip.Worker.Compare(line.Slip.Worker) >= 0 {
			return reason.New("wage/count", maxSlips)
		}
		if err := cmp.Or(x.checkSlip(line.Slip), x.takeHours(l.ID(), line)); err != nil {
			return err
		}
		l.Slips = append(l.Slips, line.Slip)
	}
	x.Waiting.Put(l.ID(), l)
	x.freeHours(old)
	return nil
}

func (x act) checkHead(b EnterBody) error {
	switch _, hasUnit := x.People.Unit(b.Unit); {
	case !x.by.Holds(member.Treasurer):
		return reason.New("wage/not-treasurer")
	case b.Day < 1 || b.Day > bank.MaxDay || b.Before < 0 || b.Before >= b.Day:
		return reason.New("bank/day-range")
	case !hasUnit:
		return reason.New("unit/unknown", b.Unit)
	}
	return nil
}

func (x act) checkSlip(s Slip) error {
	switch most := max(s.Gross, s.Net, s.Employer); {
	case !x.People.Members.Has(s.Worker):
		return reason.New("member/unknown", s.Worker)
	case most > maxAmount:
		return reason.New("amount/out-of-range", most, 0, int64(maxAmount))
	case min(s.Back, s.Extra) < -ledger.MaxAmount || max(s.Back, s.Extra) > ledger.MaxAmount,
		s.Earlier < -maxAmount || s.Earlier > 2*maxAmount:
		return reason.New("wage/figures", s.Worker)
	case min(s.Gross, s.Advance, s.Employer) < 0 || s.Advance > s.Net:
		return reason.New("wage/figures", s.Worker)
	}
	return nil
}

func (x act) takeHours(list record.ID, line Line) error {
	id := DebtID(list, line.Slip.Worker)
	items, err := x.Unpaid.Take(line.Slip.Worker, line.Hours)
	had, listed := x.hours.Get(id)
	if line.Keeps && !listed { // a concurrent review freed their hours, which the next list would pay again
		return reason.New("wage/changed")
	}
	x.hours.Put(id, slices.Concat(had, items))
	booked, _ := x.Booked.Get(list)
	if _, isBooked := booked.SlipOf(line.Slip.Worker); isBooked && len(items) > 0 {
		added, _ := x.hours.Get(addedID(id))
		x.hours.Put(addedID(id), slices.Concat(added, items))
	}
	return err
}

// addedID is the key of those last hours of a booked slip that still lack their second signature.
func addedID(debt record.ID) record.ID { return ledger.DerivedID(debt, "wage/added", record.ID{}) }

// settleAdded keeps the hours that a correction added to booked slips, or returns them to the backlog.
func (x act) settleAdded(list record.ID, keep bool) {
	booked, _ := x.Booked.Get(list)
	for _, worker := range booked.workers() {
		id := DebtID(list, worker)
		added, ok := x.hours.Get(addedID(id))
		if !ok {
			continue
		}
		if !keep {
			x.hours.Put(id, x.BookedHoursOf(list, worker))
			x.Unpaid.Add(worker, added...)
		}
		x.hours.Delete(addedID(id))
	}
}

// freeHours returns hours to the backlog for those workers of a former version whom no current one has.
func (x act) freeHours(former List) {
	booked, _ := x.Booked.Get(former.ID())
	waiting, _ := x.Waiting.Get(former.ID())
	for _, worker := range former.workers() {
		_, isBooked := booked.SlipOf(worker)
		if _, waits := waiting.SlipOf(worker); !isBooked && !waits {
			items, _ := x.HoursOf(former.ID(), worker)
			x.Unpaid.Add(worker, items...)
			x.hours.Delete(DebtID(former.ID(), worker))
		}
	}
}

func (x act) review() error {
	var b ReviewBody
	if err := x.People.DecodeBody(x.record, &b); err != nil {
		return err
	}
	l, _ := x.Latest(b.List)
	switch {
	case l.Record != b.Version:
		return reason.New("wage/changed")
	case !x.Waiting.Has(b.List):
		return reason.New("wage/not-waiting")
	case b.Agree && !l.MaySign(x.People, x.by.ID):
		return reason.New("wage/second-signer")
	case !b.Agree && !x.by.Holds(member.Treasurer):
		return reason.New("wage/not-treasurer")
	}
	x.settleAdded(b.List, b.Agree)
	x.Waiting.Delete(b.List)
	if !b.Agree {
		x.freeHours(l)
		return nil
	}
	l.Second = x.by.ID
	return x.book(l)
}

// book makes l the booked version, and posts its differences from the one before.
func (x act) book(l List) error {
	old, _ := x.Booked.Get(l.ID())
	x.Booked.Put(l.ID(), l)
	if len(l.Slips) == 0 {
		x.Booked.Delete(l.ID())
	}
	x.freeHours(old)
	for _, worker := range record.SortIDs(append(old.workers(), l.workers()...)) {
		was, _ := old.SlipOf(worker)
		is, _ := l.SlipOf(worker)
		earlier := is.Earlier - was.Earlier
		err := cmp.Or(x.post(l, worker, is.Net-is.Advance, is.Net-was.Net-earlier),
			x.pay(l, worker, ledger.PartyOf(l.Record), cmp.Or(l.Before, l.Day), earlier))
		if err != nil {
			return err
		}
	}
	return x.post(l, record.ID{}, l.Deductions(), l.Deductions()-old.Deductions())
}

// post stores the transfer that is due to a worker or for the deductions, and adds change to their account.
func (x act) post(l List, worker record.ID, due, change int64) error {
	id := DebtID(l.ID(), worker)
	openAccount(x.People, x.Ledger, worker)
	x.Debts.Put(id, Debt{ID: id, Worker: worker, Day: l.Day, Unit: l.Unit, Amount: due})
	x.debtsOf.Put(table.Link{Under: AccountID(worker), Rank: int64(l.Month()), ID: id}, true)
	return x.pay(l, worker, l.Record, l.Day, change)
}

// pay adds change to an account of [AccountID], as wages of a day. party tells apart the payments of a debt.
func (x act) pay(l List, worker, party record.ID, day bank.Day, change int64) error {
	if change == 0 {
		return nil
	}
	id := DebtID(l.ID(), worker)
	d := ledger.Derived{
		Cause: id, Label: Label, Party: party, By: l.By, From: x.People.Coop, To: AccountID(worker), Unit: l.Unit,
		Amount: change, Time: x.record.Time, Overdraw: true,
	}
	if change < 0 {
		d.From, d.To, d.Amount = d.To, d.From, -change
	}
	booking := bank.Booking{Day: day, Split: category.Whole("wages", d.Amount)}
	x.Bank.Bookings.Put(ledger.DerivedID(id, Label, party), booking)
	return x.Ledger.PostDerived(x.People, d)
}
