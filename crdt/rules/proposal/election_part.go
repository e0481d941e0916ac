package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Replacing returns f as an election of some seats: those of the given holders, and any that are vacant.
func (f Fill) Replacing(outgoing []record.ID) Fill {
	f.Partial, f.Outgoing = true, ""
	for _, id := range record.SortIDs(slices.Clone(outgoing)) {
		f.Outgoing += record.Bytes(id[:])
	}
	return f
}

// outgoing decodes [Fill.Outgoing].
func (f Fill) outgoing() (all []record.ID) {
	for id := range slices.Chunk([]byte(f.Outgoing), len(record.ID{})) {
		if len(id) == len(record.ID{}) {
			all = append(all, record.ID(id))
		}
	}
	return all
}

// checkPart checks the encoding of the outgoing holders.
func (f Fill) checkPart() error {
	if outgoing := f.outgoing(); len(outgoing) > MaxMembers || (f.Outgoing != "" && f != f.Replacing(outgoing)) {
		return reason.New("effect/people-unsorted")
	}
	return nil
}

// staying returns the holders whose seats the election does not fill.
func (f Fill) staying(people *member.State) []record.ID {
	outgoing := f.outgoing()
	return slices.DeleteFunc(slices.Clone(people.Appointed(f.Role)), func(id record.ID) bool {
		return !f.Partial || contains(outgoing, id)
	})
}

// checkNoneStays refuses a candidate who keeps their seat anyway, because their win would leave another seat empty.
// Someone may stand if they can lose their seat in another election of the meeting.
func (s *State) checkNoneStays(people *member.State, effects []Effect, meeting record.ID, candidates ...Choice) error {
	fill, _ := FillOf(effects)
	staying := fill.staying(people)
	for _, c := range candidates {
		unseats := func(item record.ID) bool {
			p, _ := s.Proposals.Get(item)
			other, _ := FillOf(p.Effects)
			return p.Status == StatusOpen && other.Role == fill.Role && contains(other.outgoing(), c.Person)
		}
		if slices.Contains(staying, c.Person) &&
			(isZero(meeting) || !slices.ContainsFunc(s.PollsOfMeeting(meeting), unseats)) {
			return reason.New("election/candidate-stays", c.Person)
		}
	}
	return nil
}

// checkPartOfBoard checks that an election replaces everyone whom it unseats, and that the board has room for its
// winners. Its author could otherwise shrink a board to their friends.
func (f Fill) checkPartOfBoard(people *member.State, b member.Board, seats int) error {
	if outgoing := len(f.outgoing()); seats < outgoing {
		return reason.New("board/election-seats", b.Name, outgoing)
	}
	return checkSeats(people, f.Role, len(f.staying(people))+seats)
}

// choosesWhoStays reports whether an election keeps some holders, other than by filling only a board's vacant seats. A
// mandate does not say who stays, so its convener could keep someone whom the members meant to replace.
func (t Terms) choosesWhoStays(people *member.State) bool {
	fill, _ := FillOf(t.Effects)
	_, _, isSeat := people.SeatsOf(fill.Role)
	return fill.Partial && (!isSeat || fill.Outgoing != "")
}

// holdersAfter returns, sorted, who has the role once the winners of a poll take their seats. An outgoing holder
// keeps a seat that they have won in another election of the same meeting.
func (s *State) holdersAfter(people *member.State, f Fill, poll Poll, winners []record.ID) []record.ID {
	after := append(f.staying(people), winners...)
	for _, id := range f.outgoing() {
		won := s.PollOf(s.TermOf(f.Role, id).Election)
		if !isZero(poll.Meeting) && won.Meeting == poll.Meeting && slices.Contains(won.Chosen, id) &&
			contains(people.Appointed(f.Role), id) {
			after = append(after, id)
		}
	}
	return record.SortIDs(after)
}

func holderKey(role string, person record.ID) record.ID {
	return record.DomainDerived.Hash(record.Marshal([]any{person, "term", role}))
}

// TermOf returns the term of one holder of a role.
func (s *State) TermOf(role string, person record.ID) Term {
	term, own := s.holderTerms.Get(holderKey(role, person))
	if !own {
		term, _ = s.Terms.Get(RoleName(role))
	}
	return term
}

// noteTerms stores the terms of a role's holders after an election. The role's term ends with the first of them.
func (s *State) noteTerms(f Fill, election record.ID, before, winners, after []record.ID) {
	first := Term{Election: election, Until: f.Until}
	for _, id := range record.SortIDs(slices.Concat(before, after)) {
		term := s.TermOf(f.Role, id)
		if slices.Contains(winners, id) {
			term = Term{Election: election, Until: f.Until}
		}
		if !f.Partial || !contains(after, id) {
			s.holderTerms.Delete(holderKey(f.Role, id))
			continue
		}
		s.holderTerms.Put(holderKey(f.Role, id), term)
		first.Until = cmp.Or(min(first.Until, term.Until), first.Until, term.Until)
	}
	s.Terms.Put(RoleName(f.Role), first)
}

// describePart describes an election of some seats.
func (f Fill) describePart() *reason.Reason {
	if f.Outgoing == "" {
		return reason.New("does/fill-vacant", f.Role)
	}
	return reason.New("does/fill-part", f.Role, f.outgoing())
}
