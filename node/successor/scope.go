package successor

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// Scope says which items of a predecessor the plans of its people carry over, taken together.
type Scope struct{ p planner }

// ScopeOf returns the scope for a predecessor's state.
func ScopeOf(s *coop.State) Scope {
	return Scope{planner{Source: Source{State: s}, ids: successorIDs(s.People, record.ID{})}}
}

// successorIDs maps the IDs of the people who continue to their IDs in the co-op successor.
func successorIDs(old *member.State, successor record.ID) map[record.ID]record.ID {
	ids := map[record.ID]record.ID{}
	for id, m := range old.Members.All() {
		if !m.Gone() && m.Status != member.StatusArchive && !m.WithoutDevice() {
			ids[id] = member.MemberID(successor, m.Root)
		}
	}
	return ids
}

// Person reports whether id is a person who continues in the successor.
func (s Scope) Person(id record.ID) bool {
	_, ok := s.p.ids[id]
	return ok
}

// Payment reports whether x is pending between two people who continue.
func (s Scope) Payment(x ledger.Payment) bool {
	return x.Status == ledger.StatusPending && s.Person(x.From) && s.Person(x.To)
}

// Budget reports whether b has money left for a person who continues.
func (s Scope) Budget(b ledger.Budget) bool { return b.Left() > 0 && s.Person(b.Line.Payee) }

// Proposal reports whether x is open and can be opened again. Only a public vote of yes or no can, and only if its
// author and everything that its effects name continue.
func (s Scope) Proposal(x proposal.Proposal) bool {
	for _, e := range x.Effects {
		if _, ok := s.p.translateEffect(e); !ok {
			return false
		}
	}
	poll := s.p.State.Proposals.PollOf(x.ID)
	return x.Status == proposal.StatusOpen && s.Person(x.Author) && poll.Simple() && !poll.Procedure.Secret
}
