package period

import (
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

const (
	maxLevyMonth       = 2200*12 - 1 // December 2199
	maxScheduledLevies = 200
)

// scheduledLevy is a decided [LevyBody] that waits for its period.
type scheduledLevy struct {
	_        struct{} `cbor:",toarray"`
	Body     []byte   // its field list
	Decision record.ID
}

// scheduleLevy stores a change for a later period, in place of one for the same levy and month.
func (e Env) scheduleLevy(b LevyBody) error {
	key := b.scheduleKey()
	if !e.Books.scheduled.Has(key) && e.Books.scheduled.Len() >= maxScheduledLevies {
		return reason.New("levy/too-many", maxScheduledLevies)
	}
	err := e.checkLevy(b)
	if err == nil {
		e.Books.scheduled.Put(key, scheduledLevy{Body: record.MarshalFields(b), Decision: e.Act})
	}
	return err
}

// ScheduledLevies iterates over the changes that wait for a later period, by month, with their decisions.
func (e Env) ScheduledLevies() iter.Seq2[LevyBody, record.ID] {
	return func(yield func(LevyBody, record.ID) bool) {
		if e.Books.scheduled == (State{}).scheduled { // older rules
			return
		}
		for _, s := range e.Books.scheduled.All() {
			var b LevyBody
			if record.UnmarshalFields(s.Body, &b, member.Rules) == nil && !yield(b, s.Decision) {
				return
			}
		}
	}
}

// startScheduledLevies carries out the changes that are due in a period which begins with the month first.
func (e Env) startScheduledLevies(first Month) {
	for b, decision := range e.ScheduledLevies() {
		e.Act = decision
		if Month(b.From) <= first {
			e.Books.scheduled.Delete(b.scheduleKey())
			_ = e.startLevy(b) // it lapses if its class is gone
		}
	}
}

func (b LevyBody) scheduleKey() table.Link {
	return table.Link{Rank: b.From, ID: ledger.PartyOf(b.Name, b.Class)}
}

// dropScheduled removes the changes that would revive a levy after its end, and reports whether there were any.
func (e Env) dropScheduled(end LevyBody) (dropped bool) {
	for b := range e.ScheduledLevies() {
		if b.Name == end.Name && !b.Class && b.From >= end.From {
			e.Books.scheduled.Delete(b.scheduleKey())
			dropped = true
		}
	}
	return dropped
}
