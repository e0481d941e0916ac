package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// proxyKey identifies the ballots that a holder cast for one grantor.
func proxyKey(poll, grantor, holder record.ID) BallotKey {
	return BallotKey{Proposal: record.DomainDerived.Hash(record.Marshal([]any{poll, "proxy", holder})), Voter: grantor}
}

func (a *roomAct) castForGrantor(b ProxyBallotBody) error {
	if err := a.load(b.Poll); err != nil {
		return err
	}
	key, marks := proxyKey(b.Poll, b.Grantor, a.by.ID), widenMarks(b.Marks)
	ballot, _ := a.proxyBallots.Get(key)
	err := cmp.Or(a.p.checkVoter(a.by, ballot), a.checkRevision(b.Revision), a.poll.CheckBallot(marks, b.Reason))
	switch g, _ := a.Grants.Get(b.Grantor); {
	case err != nil:
		return err
	case a.poll.Procedure.InRoom && !(a.poll.Declared.Applies && a.JoinsRoom(a.poll, a.by.ID)):
		return reason.New("vote/in-room")
	case a.AfterConclusion(a.p, a.poll, a.by.ID):
		return reason.New("room/concluded")
	case a.poll.Procedure.Secret:
		return reason.New("secret/open-ballot")
	case g.Holder != a.by.ID || !g.Covers(a.poll):
		return reason.New("room/no-proxy", b.Grantor)
	}
	v := a.poll.newVote(a.r, marks, b.Reason)
	a.proxyBallots.Put(key, Ballot{Votes: append(slices.Clone(ballot.Votes), v)})
	a.markings.Put(v.ID, Marking{Marks: marks, Revision: b.Revision})
	a.reopen(&a.poll)
	a.noteBallot(a.people, b.Poll, v.ID, b.Unseen)
	return nil
}

// ProxyBallot returns the separate ballot that a holder cast for one grantor. Like any other, it outlasts a new
// option, but an amendment only if it opposes the motion.
func (s *State) ProxyBallot(poll Poll, grantor, holder record.ID) (Vote, bool) {
	if isZero(poll.Meeting) && !poll.Procedure.Secret {
		return Vote{}, false
	}
	ballot, _ := s.proxyBallots.Get(proxyKey(poll.ID, grantor, holder))
	v, ok := ballot.last(false)
	m := s.MarkingOf(v)
	return v, ok && (m.Revision == poll.Revision || !poll.Type.Motion() || poll.Type.Stance(m.Marks).Opposes())
}

func (meetingForum) proxyVote(s *State, poll Poll, grantor, holder record.ID) (Vote, bool) {
	return s.ProxyBallot(poll, grantor, holder)
}
