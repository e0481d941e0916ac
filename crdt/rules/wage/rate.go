package wage

import (
	"iter"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Rate is the gross pay of a person, of a class or, if it names neither, of everyone. Its tagged fields are the body
// of the effect that decides it.
type Rate struct {
	_       struct{}  `cbor:",toarray"`
	Worker  record.ID `field:"1"`
	Class   string    `field:"2"`
	From    bank.Day  `field:"3"`
	Unit    string    `field:"4"`
	Amount  int64     `field:"5"` // minor units; 0 ends the earlier rate
	Monthly bool      `field:"6"` // whether it is for a month instead of an hour

	Decision record.ID
	Rank     uint64 // the decision's position in the log
	Time     int64  // Unix milliseconds of the decision

	FirstTime int64 // the Time of the co-op's first rate, which may have been replaced
}

// Check validates the tagged fields without any state.
func (r Rate) Check() error {
	switch {
	case r.From < 1 || r.From > bank.MaxDay:
		return reason.New("bank/day-range")
	case r.Amount < 0 || r.Amount > maxAmount:
		return reason.New("amount/out-of-range", r.Amount, 0, int64(maxAmount))
	case r.Class == "":
		return nil
	case r.Worker != record.ID{}:
		return reason.New("wage/two-scopes")
	}
	return member.CheckGroupName(r.Class)
}

func (r Rate) scope() record.ID {
	if r.Class != "" {
		return member.NameID(r.Class)
	}
	return r.Worker
}

// SetRate stores a rate, as the effect of a decision. It replaces one for the same people and day.
func (s *State) SetRate(people *member.State, l *ledger.State, r Rate) error {
	if _, ok := people.Unit(r.Unit); !ok {
		return reason.New("unit/unknown", r.Unit)
	}
	if _, err := people.Class(r.Class); err != nil && r.Class != "" {
		return err
	}
	if r.Worker != (record.ID{}) && !people.Members.Has(r.Worker) {
		return reason.New("member/unknown", r.Worker)
	}
	r.Rank, r.FirstTime = people.Acts, r.Time
	for _, earlier := range s.Rates.All() {
		r.FirstTime = earlier.FirstTime
		break
	}
	s.Rates.Put(table.Link{Under: r.scope(), Rank: int64(r.From)}, r)
	s.OpenAccounts(people, l)
	return nil
}

// RateOn returns a worker's own rate on a day, or else that of the class which they had then, or else everyone's.
func (s *State) RateOn(people *member.State, worker record.ID, day bank.Day) (Rate, bool) {
	for _, scope := range []record.ID{worker, member.NameID(s.classOn(people, worker, day)), {}} {
		for k, r := range s.Rates.Down(table.Link{Under: scope, Rank: int64(day)}) {
			if k.Under == scope && r.Amount > 0 {
				return r, true
			}
			break
		}
	}
	return Rate{}, false
}

func (s *State) classOn(people *member.State, worker record.ID, day bank.Day) string {
	for k, class := range s.classes.From(table.Link{Under: worker, Rank: int64(day) + 1}) {
		if k.Under == worker {
			return class
		}
		break
	}
	return people.ClassOf(worker).Name
}

// NoteMove remembers the class that a worker is about to leave at a time in Unix milliseconds, so that their earlier
// work keeps its rate. Someone's first chosen class counts from the start only if they were never paid, and are a guest
// or had no rate.
func (s *State) NoteMove(people *member.State, worker record.ID, millis int64) {
	m, _ := people.Members.Get(worker)
	class, day := people.ClassOf(worker), bank.DayOf(time.UnixMilli(millis).UTC())
	if m.Gone() {
		day++ // it may have been their last day of work
	}
	if k := (table.Link{Under: votesID(worker), Rank: int64(day)}); (m.Full() || m.Gone()) && !s.classes.Has(k) {
		voteless := ""
		if people.LastClassVoteless(worker) {
			voteless = class.Name
		}
		s.classes.Put(k, voteless)
	}
	counts := !class.Default || ((m.Full() || m.Gone()) && s.hadRate(class, day))
	for range s.DebtsOf(AccountID(worker)) {
		counts = true
		break
	}
	k := table.Link{Under: worker, Rank: int64(day)}
	if counts && !s.classes.Has(k) {
		s.classes.Put(k, s.classOn(people, worker, day-1))
	}
}

// votesID is the key of the classes that a person has left. Those with a vote are stored without their name.
func votesID(person record.ID) record.ID { return ledger.DerivedID(person, "wage/votes", record.ID{}) }

// WithoutVote iterates over the spans in which a person's class had no vote, as the first day and the day after.
func (s *State) WithoutVote(people *member.State, person record.ID) iter.Seq2[time.Time, time.Time] {
	return func(yield func(from, until time.Time) bool) {
		id, from := votesID(person), bank.Day(0)
		for k, class := range s.classes.From(table.Link{Under: id}) {
			if k.Under != id {
				break
			}
			if class != "" && !yield(from.Time(), bank.Day(k.Rank).Time()) {
				return
			}
			from = bank.Day(k.Rank)
		}
		if people.LastClassVoteless(person) {
			yield(from.Time(), bank.Day(bank.MaxDay).Time())
		}
	}
}

// hadRate reports whether a rate for a class or for everyone starts before a day.
func (s *State) hadRate(class member.Class, day bank.Day) bool {
	for k, r := range s.Rates.All() {
		if r.From < day && (k.Under == record.ID{} || k.Under == member.NameID(class.Name)) {
			return true
		}
	}
	return false
}

// OpenAccounts gives each member with a rate their account, so that they can get an advance before their first pay.
func (s *State) OpenAccounts(people *member.State, l *ledger.State) {
	if s.Rates.Len() == 0 {
		return
	}
	scopes := map[record.ID]bool{}
	for k := range s.Rates.All() {
		scopes[k.Under] = true
	}
	openAccount(people, l, record.ID{})
	for id, m := range people.Members.All() {
		if scopes[id] || (m.Full() && (scopes[record.ID{}] || scopes[member.NameID(people.ClassOf(id).Name)])) {
			openAccount(people, l, id)
		}
	}
}

// Says returns the message that describes r.
func (r Rate) Says() *reason.Reason {
	who, sum := reason.New("wage/everyone"), reason.Amount{N: r.Amount, Unit: r.Unit}
	if r.Class != "" {
		who = reason.New("wage/class", r.Class)
	} else if r.Worker != (record.ID{}) {
		who = reason.New("wage/person", r.Worker)
	}
	switch {
	case r.Amount == 0:
		return reason.New("does/pay-end", who, r.From.String())
	case r.Monthly:
		return reason.New("does/pay-monthly", who, r.From.String(), sum)
	}
	return reason.New("does/pay-hourly", who, r.From.String(), sum)
}
