package member

import (
	"coop/crdt/record"
	"coop/crdt/table"
)

// Standing holds the membership tables that rules version 2 added.
type Standing struct {
	Agreements   table.Table[Row, Agreement]         // every adopted agreement, oldest first
	Accepted     table.Table[record.ID, record.ID]   // for each person, the agreement that they accepted last
	Endorsements table.Table[record.ID, []record.ID] // for each guest, who endorsed them, in log order
	Suspensions  table.Table[record.ID, Suspension]  // the suspensions in force, by person
}

// Tables lists the tables, which package coop serializes once the co-op has adopted those rules.
func (s *Standing) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Agreements), table.Of(&s.Accepted), table.Of(&s.Endorsements), table.Of(&s.Suspensions),
	}
}

// Depart forgets what a person who left or was expelled had accepted, and who had endorsed them. A
// suspension continues, so that leaving and rejoining does not shorten it.
func (s *Standing) Depart(id record.ID) {
	s.Accepted.Delete(id)
	s.Endorsements.Delete(id)
	if x, ok := s.Suspensions.Get(id); ok {
		x.Offices = nil
		s.Suspensions.Put(id, x)
	}
}
