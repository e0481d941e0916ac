package proposal

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func (meetingForum) locked(c sitting) error {
	item, _ := c.Items.Get(c.p.ID)
	return item.checkUnconcluded()
}

func (i Item) checkUnconcluded() error {
	if i.Concluded() {
		return reason.New("room/concluded")
	}
	return nil
}

func (meetingForum) objection(c sitting) End {
	switch {
	case c.Lapses(c.people, c.p):
		return EndLapsed
	case c.Superseded(c.poll):
		return EndRepeated
	case c.Items.Has(c.p.ID) && !c.quorum().Met():
		return EndInquorate
	}
	return ""
}

// ended stores an item's attendance. An election that was not held gives its mandate back.
func (meetingForum) ended(c sitting) {
	c.closeRepeated()
	item, ok := c.Items.Get(c.p.ID)
	if !ok {
		return
	}
	item.Present = c.quorum()
	c.Items.Put(c.p.ID, item)
	if c.poll.Declared.Applies {
		c.noteVacancies()
		c.shelve()
		c.followElection(c.people, c.p.ID)
		return // see [State.Unused]
	}
	fill, fills := FillOf(c.p.Effects)
	if !fills || !c.poll.LeftUndecided() {
		return
	}
	for key, m := range c.Mandates.From(MandateKey{Role: fill.Role}) {
		if m.Election == c.p.ID {
			m.Election = record.ID{}
			c.Mandates.Put(key, m)
			return
		}
	}
}

// itemClock reads one node's times for the records of an item.
type itemClock struct {
	sitting
	held    Held
	unknown bool // whether a time was missing
}

// after returns the given number of days after the node first held a record, or 0 for a zero ID.
func (k *itemClock) after(id record.ID, days int64) int64 {
	if isZero(id) {
		return 0
	}
	since, ok := k.held(id)
	k.unknown = k.unknown || !ok
	return since + days*millisPerDay
}

// periods returns the days of notice that a meeting's poll needs, and those that a late nomination adds. An item that
// stored them at its opening keeps them, so that a new bylaw neither spoils nor shortens a notice that was given.
func (poll Poll) periods(people *member.State) (notice, amend int64) {
	if poll.Declared.Applies {
		return poll.Declared.NoticeDays, poll.Declared.AmendDays
	}
	return people.Bylaws.Number(member.MeetingNotice), people.Bylaws.Number(member.AmendDays)
}

// noticeEnd returns when members have had the notice of an item that they are due.
func (k *itemClock) noticeEnd(item Item, a Assembly) int64 {
	days, amendDays := k.poll.periods(k.people)
	own := k.after(item.Noticed, Notice(k.people, k.p.Effects))
	if k.poll.BoardItem(k.p) || k.noticeWaived() {
		return own
	}
	end := max(k.after(item.Noticed, days), k.after(a.Advanced, days), k.after(item.Repeats, 2*days))
	if item.Noticed == k.p.ID && !k.poll.Declared.Room.Declared { // the week for a challenge is no notice
		end = max(end, k.after(k.poll.Wait.Since, k.poll.Wait.Days))
	}
	if nominated := k.after(k.poll.Conduct.Nominated, 0); nominated > 0 { // members need time to vote on the candidate
		end = max(end, min(nominated, end)+amendDays*millisPerDay)
	}
	return max(end, own)
}

// requested reports whether the item has a request to close that the node did not hold before the meeting.
func (k *itemClock) requested(item Item, a Assembly) bool {
	return item.Close.Agreed() && !k.poll.BoardItem(k.p) && k.after(item.Close.Record, 0) >= a.Notice().Start
}

func (meetingForum) closingTime(c sitting, held Held, usual int64) (at int64, known bool) {
	item, ok := c.Items.Get(c.p.ID)
	if !ok {
		return usual, true
	}
	a, _ := c.Assemblies.Get(c.poll.Meeting)
	k := itemClock{sitting: c, held: held}
	at = k.noticeEnd(item, a)
	switch wait := c.poll.Wait; {
	case !isZero(c.poll.Closed):
		return usual, true
	case item.Count.Agreed(): // the wait is for demands or, after them, for ballots
		start := cmp.Or(c.poll.Declared.Room.Start, a.Notice().Start)
		at = max(at, k.after(wait.Since, wait.Days), start+wait.Days*millisPerDay)
	case k.requested(item, a):
		at = max(at, k.after(item.Close.Record, 0))
	case c.AwaitsMeeting(c.p.ID) || c.poll.BoardItem(c.p):
		at = max(at, min(c.p.ClosesAt+lapseDays*millisPerDay, k.after(a.Notice().Record, MaxDays)))
	default:
		return max(at, usual, c.p.ClosesAt), !k.unknown
	}
	return at + c.people.Bylaws.Number(member.GraceDays)*millisPerDay, !k.unknown
}

// ItemTimes returns when the notice of the item p ends for a node, and whether that node accepts a request to close
// it. From then on, such a node stops offering the vote.
func (s *State) ItemTimes(people *member.State, p Proposal, held Held) (noticeEnd int64, requested bool) {
	k := itemClock{sitting: sitting{s, people, p, s.PollOf(p.ID)}, held: held}
	item, _ := s.Items.Get(p.ID)
	a, _ := s.Assemblies.Get(k.poll.Meeting)
	return k.noticeEnd(item, a), k.requested(item, a)
}

// judgeRoom is [State.Judge] for an item that has papers. It returns the proposal afterwards.
func (c sitting) judgeRoom(at record.ID) Proposal {
	switch {
	case isZero(c.poll.Closed) && !c.isClosed():
		return c.p
	case c.poll.Declared.Room.Declared:
		return c.judgeDeclared(at)
	case c.poll.Simple():
		return c.judgeSimple(c.people, c.p, c.poll, at)
	}
	return c.judgePoll(c.people, c.p, c.poll, at)
}
