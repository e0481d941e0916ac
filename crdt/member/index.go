package member

import (
	"cmp"
	"crypto/sha256"
	"slices"

	"coop/crdt/record"
	"coop/crdt/text"
)

// The indexes in this file save operations from scanning all people or all invites, of which a
// single sponsor can create any number.

// pair is an index key. Entries are grouped by Under.
type pair struct {
	_         struct{} `cbor:",toarray"`
	Under, Is record.ID
}

func (p pair) Compare(o pair) int { return cmp.Or(p.Under.Compare(o.Under), p.Is.Compare(o.Is)) }

// calledKey returns the key in [State].Called for a person and one of their names.
func calledKey(name string, who record.ID) pair {
	return pair{Under: sha256.Sum256([]byte(text.Fold(name))), Is: who}
}

// Voters returns the current electorate: the sorted IDs of all active members. The slice is shared
// and must not be modified.
func (s *State) Voters() []record.ID { return s.voters }

// Recount rebuilds the electorate. Call it after filling s.Members by any means other than applying
// operations.
func (s *State) Recount() {
	s.voters = nil
	for id, m := range s.Members.All() {
		if m.Status == StatusMember {
			s.voters = append(s.voters, id)
		}
	}
}

// setVoter adds id to the electorate or removes it.
func (s *State) setVoter(id record.ID, votes bool) {
	switch at, voted := slices.BinarySearchFunc(s.voters, id, record.ID.Compare); {
	case votes && !voted:
		s.voters = slices.Concat(s.voters[:at], []record.ID{id}, s.voters[at:])
	case voted && !votes:
		s.voters = slices.Concat(s.voters[:at], s.voters[at+1:])
	}
}

// Roll returns the hash that identifies an electorate. ids must be sorted.
func Roll(ids []record.ID) [32]byte {
	all := make([]byte, 0, len(ids)*len(record.ID{}))
	for _, id := range ids {
		all = append(all, id[:]...)
	}
	return record.DomainRoll.Hash(all)
}
