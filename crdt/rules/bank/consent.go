package bank

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// ObjectionDays is how long a member can object to a correction that debits them.
const ObjectionDays = 14

// LapseBody states that the author's device has held a correction's second signature for [ObjectionDays].
type LapseBody struct {
	Correction record.ID `field:"1"`
}

// ask starts the debtor's time to object. An objection also holds for later corrections of the same line, so that
// the signers cannot repeat one until the member misses it.
func (x act) ask(c Correction) {
	c.Status = StatusAsking
	c.Asked = x.record.ID
	c.AskedAt = x.record.Time
	l, _ := x.LineOf(c.Change.Target)
	key, kept := x.objectionKey(c)
	if x.postingOf(l.Key).Objected || (kept && x.objected.Has(key)) {
		c.Status = StatusObjected
	}
	x.putStatus(c)
}

// objectionKey returns the key in [State.objected] of an objection to c, or false if the line's posting holds it.
// Money that left the bank can be booked to anyone, also after its line is reversed or divided. An objection to that
// therefore belongs to the line of the statement and the debtor.
func (x act) objectionKey(c Correction) (record.ID, bool) {
	l, isLine := x.LineOf(c.Change.Target)
	switch {
	case !x.people.Has(member.BooksInAnyOrder) || l.Amount > 0:
		return record.ID{}, false
	case !isLine:
		return c.Change.Target, true
	}
	if root, isPart := x.WholeOf(l.Key); isPart {
		l.Key = root
	}
	return ledger.PartyOf(l.Key, c.Debtor), true
}

func (x act) consent(b AnswerBody) error {
	c, _ := x.Corrections.Get(b.ID)
	switch {
	case c.Status != StatusAsking && (c.Status != StatusObjected || !b.Agree):
		return reason.New("entry/not-asking")
	case !c.MayAnswer(x.people, x.by):
		return reason.New("entry/not-debtor", c.Debtor)
	case b.Agree:
		return x.carryOut(c)
	}
	if x.by != c.Debtor { // a third signer only declines to sign, and the money stays where it is
		x.end(c, StatusDiscarded)
		return nil
	}
	if key, kept := x.objectionKey(c); kept {
		x.objected.Put(key, true)
	} else if l, isLine := x.LineOf(c.Change.Target); isLine {
		p := x.postingOf(l.Key)
		p.Objected = true
		x.postings.Put(l.Key, p)
	}
	c.Status = StatusObjected
	x.putStatus(c)
	return nil
}

// Notice returns the debtor's time to object. Its witness neither signed c nor gains from it.
func (c Correction) Notice(people *member.State) member.Notice {
	running := c.Status == StatusAsking && !c.NeedsThird(people)
	return member.Notice{Running: running, Closers: c.Closers, Interested: func(id record.ID) bool {
		return id == c.By || id == c.Second || (!people.Independent(id, c.Change.Other) && id != c.Debtor)
	}}
}

// AwaitsLapse reports whether a [KindLapse] record by a device would count for c.
func (c Correction) AwaitsLapse(people *member.State, device record.Key) bool {
	return c.Notice(people).Awaits(people, device)
}

// lapse discards a correction that can no longer be booked, because a rejected statement would be due again.
func (x act) lapse(b LapseBody) error {
	c, _ := x.Corrections.Get(b.Correction)
	if !c.AwaitsLapse(x.people, x.record.Device) {
		return reason.New("entry/no-lapse")
	}
	c.Closers = append(slices.Clone(c.Closers), x.record.Device)
	x.Corrections.Put(c.ID, c)
	if c.Notice(x.people).Over(x.people) && x.env.Atomically(func() error { return x.carryOut(c) }) != nil {
		x.end(c, StatusDiscarded)
	}
	return nil
}
