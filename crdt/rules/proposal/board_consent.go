package proposal

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// This file keeps a board from acting on a consent that was taken back, from [member.BoardConsents] on. Its officers
// may not have heard of that, and their count stands, but it then moves no money by itself.

// ConsentTables is like [State.AddedTables] for rules version 7.
func (s *State) ConsentTables() []table.Any {
	return []table.Any{table.Of(&s.undone), table.Of(&s.boardSigners)}
}

// ConclusionTables is like [State.AddedTables] for rules version 8.
func (s *State) ConclusionTables() []table.Any { return []table.Any{table.Of(&s.conclusions)} }

// noteUndone remembers a record whose effect [roomAct.restore] has undone.
func (c sitting) noteUndone(id record.ID) {
	if c.people.Has(member.BoardConsents) {
		c.undone.Put(table.Link{Under: c.p.ID, ID: id}, true)
	}
}

// hasUndone reports whether an item is open, or has its present text, only because a record was undone.
func (s *State) hasUndone(id record.ID) bool {
	for range table.Linked(s.undone, id) {
		return true
	}
	return false
}

// acceptUndoing lets final minutes pass the item, unless one of their signers had seen a record that was undone.
func (c sitting) acceptUndoing(seen func(record.ID) bool) {
	links := slices.Collect(table.Linked(c.undone, c.p.ID))
	if slices.ContainsFunc(links, func(l table.Link) bool { return seen(l.ID) }) {
		return
	}
	for _, l := range links {
		c.undone.Delete(l)
	}
}

// fixSigners stores whose ballots are signatures when an item is first concluded. A yes is none if its director's
// latest ballot in the log is not in favour, whether or not the officers had seen that. From
// [member.SeenSignatures] on, neither is a yes that they had not seen.
func (c sitting) fixSigners(by conclusion) {
	if !c.people.Has(member.BoardConsents) {
		return
	}
	maySign := anyRecord
	if c.people.Has(member.SeenSignatures) {
		maySign = by.saw
		c.conclusions.Put(c.p.ID, by.signatures)
	}
	var signers []record.ID
	for key, b := range c.Ballots.From(BallotKey{Proposal: c.p.ID}) {
		if key.Proposal != c.p.ID {
			break
		}
		latest := b.Votes[len(b.Votes)-1]
		if c.votedInFavour(c.p, c.poll, key.Voter, maySign) && c.inFavour(c.poll, latest, true) {
			signers = append(signers, key.Voter)
		}
	}
	c.boardSigners.Put(c.p.ID, signers)
}

// changedSecretBallots returns the encrypted ballots that count although the officers may have seen only an earlier one
// by their director. On an item that needs signatures, its yes votes are those signatures, and no rule can tell which
// was taken back. The officers have seen no result, and the turnout stays as they saw it.
func (c sitting) changedSecretBallots(seen func(record.ID) bool) (ids []record.ID) {
	if !c.people.Has(member.BoardConsents) || !c.poll.Procedure.Secret || !c.needsSignatures() {
		return nil
	}
	for _, director := range c.p.Voters {
		b, _ := c.Ballots.Get(BallotKey{Proposal: c.p.ID, Voter: director})
		if slices.ContainsFunc(b.Votes, func(v Vote) bool { return seen(v.ID) }) {
			ids = append(ids, b.Votes[len(b.Votes)-1].ID)
		}
	}
	return ids
}

// sawConclusion reports whether a ballot has seen both signatures that first concluded an item. Its director may have
// replaced any other ballot before hearing of the result. Before [member.SeenSignatures], no signatures are kept, and
// every ballot will do.
func (s *State) sawConclusion(descends ancestry, item, ballot record.ID) bool {
	signatures, _ := s.conclusions.Get(item)
	return !slices.ContainsFunc(signatures, func(signature record.ID) bool { return !descends(ballot, signature) })
}

// addSigner counts a director's ballot on a concluded item as a signature, if it is in favour of the latest text and
// has seen the conclusion.
func (s *State) addSigner(descends ancestry, poll Poll, director record.ID, v Vote) {
	signers, fixed := s.boardSigners.Get(poll.ID)
	if fixed && s.inFavour(poll, v, true) && !s.MarkingOf(v).Lapsed && s.sawConclusion(descends, poll.ID, v.ID) {
		s.boardSigners.Put(poll.ID, record.SortIDs(append(slices.Clone(signers), director)))
	}
}

// signedByBallot reports whether a voter's own ballot is a signature in favour of p.
func (s *State) signedByBallot(p Proposal, poll Poll, voter record.ID) bool {
	if signers, fixed := s.boardSigners.Get(p.ID); fixed {
		return contains(signers, voter)
	}
	return s.votedInFavour(p, poll, voter, anyRecord)
}

func anyRecord(record.ID) bool { return true }

// votedInFavour reports whether a voter's ballot is in favour of p. For a board's item, their last late one will do,
// if maySign accepts it.
func (s *State) votedInFavour(p Proposal, poll Poll, voter record.ID, maySign func(record.ID) bool) bool {
	if v, cast := s.Voted(p.ID, voter); s.inFavour(poll, v, cast) {
		return true
	}
	late, cast := s.lateVote(p.ID, voter)
	return poll.BoardItem(p) && s.inFavour(poll, late, cast) && maySign(late.ID)
}
