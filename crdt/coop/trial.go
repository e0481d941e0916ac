package coop

import (
	"crypto/sha256"

	"coop/crdt/member"
	"coop/crdt/record"
)

// Trial applies unsigned acts to a copy of the state, one after another. It is valid until a
// record is added to the co-op.
type Trial struct {
	c      *Coop
	device record.Key
	acts   *Acts
	last   record.ID
}

// Trial starts a trial of acts by a device.
func (c *Coop) Trial(device record.Key) *Trial {
	c.settle()
	return &Trial{c: c, device: device, acts: c.layer.clone()}
}

// NextID returns a new ID that stands in for that of an unsigned record.
func (t *Trial) NextID() record.ID {
	t.last = sha256.Sum256(t.last[:])
	return t.last
}

// Acts returns the state after the acts that were applied so far. The caller must not modify it.
func (t *Trial) Acts() *Acts { return t.acts }

// Apply applies an act under the given ID, or returns why it would be rejected.
func (t *Trial) Apply(id record.ID, kind string, body []byte) error {
	if kind == member.KindReseat {
		return t.c.tryReseat(t.device, body)
	}
	// A thief must not be able to block the removal of a stolen device by filling
	// its owner's backlog.
	if err := t.c.Backlogged(t.device); err != nil && kind != member.KindRevoke && kind != member.KindSeatPass {
		return err
	}
	if err := t.acts.People.NeedRules(kinds[kind].since); err != nil {
		return err
	}
	header := record.Header{Coop: t.c.h.Coop(), Device: t.device, Kind: kind}
	return t.acts.step(t.c.h, id).run(&record.Record{ID: id, Header: header, Body: body})
}
