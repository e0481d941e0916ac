package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/tally"
)

// Paper is a number of identical ballots without names: hands that were raised, or ballot papers.
type Paper struct {
	_      struct{} `cbor:",toarray"`
	Marks  []int    // see [tally.Type]
	Copies int
}

// RecordPapers replaces the signed ballots of an open poll with the votes that were cast in a room. Tellers close it
// the given number of days after they first held the record at. The caller must check who may do so.
func (s *State) RecordPapers(id record.ID, papers []Paper, at record.ID, days int64) error {
	p, _ := s.Proposals.Get(id)
	poll := s.PollOf(id)
	switch {
	case !s.Polls.Has(id) || !s.Unclosed(id):
		return reason.New("proposal/decided")
	case poll.Type == tally.TypeOptIn || poll.Type == tally.TypeDraw:
		return reason.New("poll/needs-names")
	}
	contest := poll.contest(p.Rule)
	for _, paper := range papers {
		if paper.Copies < 1 || paper.Copies > maxSeats {
			return reason.New("poll/copies", maxSeats)
		}
		if err := contest.CheckBallot(paper.Marks); err != nil {
			return err
		}
	}
	poll.Procedure.InRoom, poll.Procedure.Papers = true, papers
	s.restart(p, poll, at, days)
	return nil
}

// Reopen discards the papers of a poll that is [State.Unclosed], so that signed ballots count again.
func (s *State) Reopen(id, at record.ID, days int64) {
	p, _ := s.Proposals.Get(id)
	if s.Unclosed(id) {
		poll := s.PollOf(id)
		poll.Procedure.InRoom, poll.Procedure.Papers = false, nil
		s.restart(p, poll, at, days)
	}
}

// restart stores a changed poll in its next round.
func (s *State) restart(p Proposal, poll Poll, at record.ID, days int64) {
	poll.nextRound(&p, at, days)
	s.putCounted(p, poll)
}

// putCounted stores a poll, with the running totals of a motion counted afresh.
func (s *State) putCounted(p Proposal, poll Poll) {
	if poll.Simple() {
		p.Count = s.countSimple(p, poll)
	} else if poll.Conduct.Applies && poll.Type.Motion() {
		poll.Totals = make([]int, len(poll.Totals))
		for _, voter := range p.Voters {
			if v, ok := s.Voted(p.ID, voter); ok {
				s.addToTotals(&p, &poll, v, 1)
			}
		}
	}
	s.Proposals.Put(p.ID, p)
	s.updatePoll(poll)
}

// countSimple totals the votes that count in a simple poll.
func (s *State) countSimple(p Proposal, poll Poll) (c Count) {
	if poll.Procedure.InRoom {
		for _, paper := range s.withAbsentees(p, poll).Procedure.Papers {
			c.add(simpleOptions[paper.Marks[0]], paper.Copies)
		}
		return c
	}
	for _, voter := range p.Voters {
		v, _ := s.counted(poll, voter)
		c.add(v.Option, 1)
	}
	return c
}
