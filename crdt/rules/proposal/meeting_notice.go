package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// KindNotice is the record by which a teller states that a meeting has begun, and that the notice of some of its items
// has run. Until most tellers have, a conclusion is provisional. Its body is a [NoticeBody]. A board's officer
// writes it too; see [State.AcknowledgeBallots].
const KindNotice = "room/notice"

// NoticeBody is the body of a [KindNotice] record.
type NoticeBody struct {
	Notice record.ID   `field:"1"` // the call or move that is in force
	Polls  []record.ID `field:"2"`

	Lapsed []record.ID `field:"3,since=5"` // the items that are no longer [State.Shelved]; see [State.LapsesDue]
}

// StateNotice applies a [KindNotice] record. It skips the items that need no statement, and fails if none does.
func (s *State) StateNotice(people *member.State, r *record.Record) error {
	var b NoticeBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	err := error(reason.New("room/no-notice-due"))
	for _, id := range b.Polls[:min(len(b.Polls), maxItems)] {
		poll := s.PollOf(id)
		a, _ := s.Assemblies.Get(poll.Meeting)
		stated, notTeller := poll.Conduct.Notice.With(people, r.Device)
		if notTeller == nil && s.awaitsNotice(poll) && a.Notice().Record == b.Notice {
			p, _ := s.Proposals.Get(id)
			if stated.Majority(people) {
				sitting{s, people, p, poll}.addAbsentees()
				poll = s.PollOf(id)
				poll.Conduct.Absentees = poll.rule().absentees(s, p, poll)
			}
			poll.Conduct.Notice = stated
			poll.Conduct.NoticeRun = stated.Majority(people)
			err = nil
			s.updatePoll(poll)
		}
	}
	for _, id := range b.Lapsed[:min(len(b.Lapsed), maxItems)] {
		if s.stateLapse(people, id, r.Device) {
			err = nil
		}
	}
	return err
}

func (s *State) awaitsNotice(poll Poll) bool {
	p, _ := s.Proposals.Get(poll.ID)
	return poll.Conduct.Applies && !poll.Conduct.NoticeRun && s.Items.Has(poll.ID) && s.Unclosed(poll.ID) &&
		!poll.BoardItem(p)
}

// NoticeDue returns when a teller should name p in a [KindNotice] record, and the notice to name. It is a duty of the
// teller's node, like [State.ClosingTime]. No statement follows a request to close: either the close is due as well,
// or the request came before the meeting and must stay provisional.
func (s *State) NoticeDue(
	people *member.State, p Proposal, device record.Key, held Held,
) (at int64, notice record.ID, due bool) {
	k := itemClock{sitting: sitting{s, people, p, s.PollOf(p.ID)}, held: held}
	item, _ := s.Items.Get(p.ID)
	if !s.awaitsNotice(k.poll) || item.Close.Agreed() || slices.Contains(k.poll.Conduct.Notice, device) {
		return 0, notice, false
	}
	a, _ := s.Assemblies.Get(k.poll.Meeting)
	at = max(k.noticeEnd(item, a), a.Notice().Start)
	return at, a.Notice().Record, !k.unknown
}

// Provisional reports whether an item was concluded before its notice had run, so that members can still reopen it.
func (s *State) Provisional(poll Poll) bool {
	if room := poll.Declared.Room; room.Declared && !room.Early {
		return false
	}
	item, _ := s.Items.Get(poll.ID)
	return item.Concluded() && !s.Suspended(poll) && s.awaitsNotice(poll)
}

// AfterConclusion reports whether a ballot by voter would come too late because the officers have ended the vote.
// While their conclusion is provisional, a first ballot is in time, and lets everyone else vote again.
func (s *State) AfterConclusion(p Proposal, poll Poll, voter record.ID) bool {
	if !poll.Conduct.Applies {
		return false
	}
	item, _ := s.Items.Get(p.ID)
	_, voted := s.Voted(p.ID, voter)
	return item.Close.Agreed() && (poll.BoardItem(p) || poll.Conduct.NoticeRun || (voted && !poll.Conduct.Reopened))
}

// JoinsRoom reports whether a ballot by voter would be added to a count in the room. That takes a provisional count
// at which they were neither present nor represented.
func (s *State) JoinsRoom(poll Poll, voter record.ID) bool {
	return poll.Procedure.InRoom && !poll.Procedure.Secret && s.Provisional(poll) && poll.WasAbsent(voter)
}

// WasAbsent reports whether a voter had no part in the count in the room, not even with a ballot from the app.
func (poll Poll) WasAbsent(voter record.ID) bool {
	return poll.Conduct.WasAbsent(voter) && !contains(poll.Declared.Room.AppVoters, voter)
}

// WasAbsent reports whether a voter was neither present nor represented at the count in the room.
func (c Conduct) WasAbsent(voter record.ID) bool {
	return !contains(c.Present, voter) && !represents(c.Represented, voter)
}

// reopen notes that a ballot in time has followed a provisional conclusion, even one that demands have suspended.
func (s *State) reopen(poll *Poll) {
	if poll.Declared.Room.Declared { // it says itself whether it is open to absentees
		return
	}
	if item, _ := s.Items.Get(poll.ID); !poll.Conduct.Reopened && item.Concluded() && s.awaitsNotice(*poll) {
		poll.Conduct.Reopened = true
		s.updatePoll(*poll)
	}
}

// withAbsentees returns a poll that is counted in the room, with the absentees' ballots among its papers.
func (s *State) withAbsentees(p Proposal, poll Poll) Poll {
	for _, v := range poll.rule().absentees(s, p, poll) {
		poll.Procedure.Papers = append(slices.Clip(poll.Procedure.Papers), Paper{Marks: v.Marks, Copies: 1})
	}
	return poll
}

// noticeWaived reports whether every member who has a vote on an item has cast their own ballot on its latest version.
func (c sitting) noticeWaived() bool {
	if !c.poll.Conduct.Applies || !isZero(c.poll.Conduct.Nominated) || !c.everyoneVoted() {
		return false
	}
	return len(Entitled(c.people, c.p.Effects, c.people.RoomVoters())) == len(Electorate(c.people, c.p.Effects))
}

func (c sitting) everyoneVoted() bool {
	return !slices.ContainsFunc(c.p.Voters, func(voter record.ID) bool {
		return !contains(c.p.Gone, voter) && !c.votedOnLatest(c.poll, voter)
	})
}
