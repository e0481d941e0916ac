package coop

import "coop/crdt/record"

// ApplyTo returns a copy of a after one more act, as if the tellers had committed it next.
func (c *Coop) ApplyTo(a *Acts, r *record.Record) (*Acts, error) {
	s := a.clone().step(c.h, r.ID)
	s.verdicts = &c.verdicts
	_ = s.People.Advance(r.ID, r.Device, s.People.Slots(r.Device).LastSeq+1) // any order is no fork
	err := s.run(r)
	s.review()
	return s.Acts, err
}
