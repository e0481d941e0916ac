package member

import (
	"cmp"
	"crypto/sha256"
	"slices"

	"coop/crdt/record"
	"coop/crdt/text"
)

// What is here spares acts a walk over all people or all invites, of which one sponsor can make any number.

// pair is the key of an index.
type pair struct {
	_         struct{} `cbor:",toarray"`
	Under, Is record.ID
}

func (p pair) Compare(o pair) int { return cmp.Or(p.Under.Compare(o.Under), p.Is.Compare(o.Is)) }

func calledKey(name string, who record.ID) pair {
	return pair{Under: sha256.Sum256([]byte(text.Fold(name))), Is: who}
}

// Voters returns the electorate as it is now: members who do not rest, sorted. All who ask
// share it, so it must not be changed.
func (s *State) Voters() []record.ID { return s.voters }

// Recount finds out who votes, for a state whose Members were filled by anything but acts.
func (s *State) Recount() {
	s.voters = nil
	for id, m := range s.Members.All() {
		if m.Status == StatusMember {
			s.voters = append(s.voters, id)
		}
	}
}

// enrol lets somebody vote, or vote no more.
func (s *State) setVoter(id record.ID, votes bool) {
	switch at, voted := slices.BinarySearchFunc(s.voters, id, record.ID.Compare); {
	case votes && !voted:
		s.voters = slices.Concat(s.voters[:at], []record.ID{id}, s.voters[at:])
	case voted && !votes:
		s.voters = slices.Concat(s.voters[:at], s.voters[at+1:])
	}
}

// Roll returns the hash by which an electorate is named; ids must be sorted.
func Roll(ids []record.ID) [32]byte {
	all := make([]byte, 0, len(ids)*len(record.ID{}))
	for _, id := range ids {
		all = append(all, id[:]...)
	}
	return record.DomainRoll.Hash(all)
}
