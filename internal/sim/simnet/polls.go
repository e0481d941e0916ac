package simnet

import (
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// PollStats counts the dishonest records about polls that took their place in the final state.
type PollStats struct {
	SecondBallots, LateBallots, StaleBallots int // StaleBallots were cast on a revision that had been amended
	WithheldNonces, BackdatedCloses          int
}

// Add returns the sum of two runs' counters.
func (s PollStats) Add(o PollStats) PollStats {
	return PollStats{
		s.SecondBallots + o.SecondBallots, s.LateBallots + o.LateBallots, s.StaleBallots + o.StaleBallots,
		s.WithheldNonces + o.WithheldNonces, s.BackdatedCloses + o.BackdatedCloses,
	}
}

// pollCheats lists the ways in which a liar attacks polls.
var pollCheats = []func(*Node){castTwice, castOnOldRevision, spoilDraw}

// castTwice casts two ballots in a poll that is open, and two in one that has closed.
func castTwice(n *Node) {
	a := n.actor()
	byOpen := map[bool][]proposal.Poll{}
	for id, poll := range a.Proposals.Polls.All() {
		open := a.Proposals.AcceptsVotes(id)
		if len(poll.Choices) == 0 {
			byOpen[open] = append(byOpen[open], poll)
		}
	}
	for _, polls := range [][]proposal.Poll{byOpen[true], byOpen[false]} {
		if len(polls) == 0 {
			continue
		}
		poll := polls[a.IntN(len(polls))]
		for mark := range uint16(2) {
			n.writeUnchecked(proposal.KindBallot, record.MarshalFields(proposal.BallotBody{
				Poll: poll.ID, Revision: poll.Revision, Marks: []uint16{mark}, Reason: "Because",
			}))
		}
	}
}

// castOnOldRevision opens a motion, amends it, and then consents to its first text.
func castOnOldRevision(n *Node) {
	poll, ok := n.openBackdated(proposal.Terms{Type: tally.TypeConsent})
	if !ok {
		return
	}
	text := record.ID(n.w.seed(fmt.Sprint("amendment", poll.ID)))
	n.writeUnchecked(proposal.KindAmend, record.MarshalFields(proposal.AmendBody{
		Poll: poll.ID, Revision: 1, Amendment: text, Doc: text, Version: []record.ID{text},
		ClosesAt: n.clock().UnixMilli(),
	}))
	n.writeUnchecked(poll.BallotRecord(1, []int{tally.MarkYes}, ""))
}

// spoilDraw opens a draw among everyone and closes it at once. The close is dated to the founding of the co-op, and
// commits to a nonce that the device never reveals. It counts only if the liar is a teller.
func spoilDraw(n *Node) {
	if poll, ok := n.openBackdated(proposal.Terms{Type: tally.TypeDraw, Top: 1}); ok {
		n.writeBackdated(poll.CloseRecord(n.w.key("withheld nonce")))
	}
}

// openBackdated opens a poll that claims to be as old as the co-op, and overdue.
func (n *Node) openBackdated(t proposal.Terms) (proposal.Poll, bool) {
	a := n.actor()
	t.Title, t.Rule, t.ClosesAt = "As agreed long ago", proposal.Ordinary, n.w.start.UnixMilli()+1
	kind, body, err := t.Record(a.People, a.Me.ID)
	if err != nil {
		return proposal.Poll{}, false
	}
	id := n.writeBackdated(kind, body)
	if n.up {
		return n.coop.State().Proposals.Polls.Get(id)
	}
	return proposal.Poll{}, false
}

// writeBackdated writes a record on top of everything that n holds, dated to the founding of the co-op.
func (n *Node) writeBackdated(kind string, body []byte) record.ID {
	if !n.up {
		return record.ID{}
	}
	defer n.commit()
	r, err := n.replica.Write(n.w.start, kind, body)
	if err != nil {
		return record.ID{}
	}
	return r.ID
}

// checkBallots checks that each poll counts one ballot at most for each voter: the last that came in time, unless an
// amendment came after the text that it supports. An added option gets no marks from earlier ballots. A director
// without a ballot has the vote that the board's officers recorded.
func checkBallots(s *coop.Acts) error {
	for id := range s.Proposals.Polls.All() {
		p, _ := s.Proposals.Proposals.Get(id)
		poll := s.Proposals.PollOf(id)
		if poll.Procedure.InRoom {
			continue // papers have no names; package activity checks them
		}
		counted := map[record.ID][]int{}
		for _, v := range s.Proposals.Recount(s.People, p).First.Votes {
			if _, twice := counted[v.Voter]; twice {
				return fmt.Errorf("poll %s counts %s twice", id.Short(), v.Voter.Short())
			}
			counted[v.Voter] = v.Marks
		}
		for _, voter := range p.Voters {
			holder, proxied := poll.HolderFor(voter)
			if !proxied {
				holder = voter
			}
			want, votes := expectedMarks(s.Proposals, poll, holder)
			if v, separate := s.Proposals.ProxyBallot(poll, voter, holder); separate {
				want, votes = s.Proposals.MarkingOf(v).Marks, true
			}
			if v, recorded := s.Proposals.RecordedVote(poll, voter); recorded && !votes {
				want, votes = s.Proposals.MarkingOf(v).Marks, true
			}
			if votes && (poll.Type == tally.TypeRank || poll.Type.Shape() == tally.Numbers) {
				want = slices.Concat(want, make([]int, max(0, len(poll.Choices)-len(want))))
			}
			if got, counts := counted[voter]; counts != votes || !slices.Equal(got, want) {
				return fmt.Errorf("poll %s counts %v for %s, not %v", id.Short(), got, voter.Short(), want)
			}
		}
	}
	return nil
}

func expectedMarks(s *proposal.State, poll proposal.Poll, voter record.ID) (marks []int, counts bool) {
	ballot, _ := s.Ballots.Get(proposal.BallotKey{Proposal: poll.ID, Voter: voter})
	for _, v := range slices.Backward(ballot.Votes) {
		switch m := s.MarkingOf(v); {
		case v.Late:
		case m.Revision == poll.Revision || !poll.Type.Motion() || poll.Type.Stance(m.Marks).Opposes():
			return m.Marks, true
		default:
			return nil, false
		}
	}
	return nil, false
}

// countPollCheats counts what the liars' records about polls left in n's state.
func (w *World) countPollCheats(n *Node) (stats PollStats) {
	s, h := n.coop.State(), n.coop.History()
	for key, ballot := range s.Proposals.Ballots.All() {
		poll := s.Proposals.PollOf(key.Proposal)
		for i, v := range ballot.Votes {
			ref, _ := h.Find(v.ID)
			switch {
			case h.At(ref).Kind != proposal.KindBallot || !w.lying(h.At(ref).Device):
			case v.Late:
				stats.LateBallots++
			case s.Proposals.MarkingOf(v).Revision < poll.Revision:
				stats.StaleBallots++
			case i > 0:
				stats.SecondBallots++
			}
		}
	}
	for id, poll := range s.Proposals.Polls.All() {
		p, _ := s.Proposals.Proposals.Get(id)
		if slices.ContainsFunc(poll.Unrevealed(), w.lying) {
			stats.WithheldNonces++
		}
		if p.Opened == w.start.UnixMilli() && slices.ContainsFunc(p.Closers, w.lying) {
			stats.BackdatedCloses++
		}
	}
	return stats
}

// closedBy returns the proposals that a record closes.
func closedBy(r *record.Record) []record.ID {
	var batch proposal.CloseBody
	var one proposal.ClosePollBody
	switch {
	case r.Kind == proposal.KindClose && record.Unmarshal(r.Body, &batch) == nil:
		return batch.Proposals
	case r.Kind == proposal.KindClosePoll && record.UnmarshalFields(r.Body, &one, member.Rules) == nil:
		return []record.ID{one.Poll}
	}
	return nil
}
