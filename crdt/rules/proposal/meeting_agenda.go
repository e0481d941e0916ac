package proposal

import (
	"bytes"
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/declared"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

// FollowMeeting keeps a meeting's items in step with the record r of package meeting, which by has written and which
// led to m. After an error the caller must discard the state.
func (s *State) FollowMeeting(people *member.State, m meeting.Meeting, by record.ID, r *record.Record) (err error) {
	a, _ := s.Assemblies.Get(m.ID)
	switch link := (table.Link{Under: m.ID, ID: by}); {
	case r.Kind == meeting.KindAttend && s.attending.Has(link):
		s.attending.Delete(link)
	case r.Kind == meeting.KindAttend:
		s.attending.Put(link, true)
	case r.Kind == meeting.KindCall:
		b := SignedBody[meeting.CallBody](r.Body)
		a, err = newAssembly(m, b.End), s.noteBoard(people, m.ID, b.Board, m.Chair, m.Secretary)
	case r.Kind == meeting.KindAppoint && people.Has(member.DeclaredResults):
		if board, unknown := people.Board(s.BoardOfMeeting(m.ID)); unknown == nil {
			err = s.checkOfficers(people, board, m.Chair, m.Secretary)
		}
	case r.Kind == meeting.KindMove:
		err = s.move(m.ID, &a, newNotice(r.ID, m.Start, SignedBody[meeting.MoveBody](r.Body).End))
	case m.Cancelled && s.WasHeld(m.ID):
		return reason.New("room/held")
	case !m.Open():
		if m.Final {
			a.Final = s.QuorumOfMeeting(people, m)
		}
		s.lapseAll(people, m, r.ID)
	}
	a.Officers = officersOf(m)
	s.Assemblies.Put(m.ID, a)
	return err
}

// AdoptMeetings lets the meetings that were called under earlier rules take items. Their polls so far count as before.
func (s *State) AdoptMeetings(meetings *meeting.State) {
	for m := range meetings.AllOpen() {
		s.Assemblies.Put(m.ID, newAssembly(m, 0))
		for _, who := range meetings.Attendees(m.ID) {
			s.attending.Put(table.Link{Under: m.ID, ID: who}, true)
		}
	}
}

func officersOf(m meeting.Meeting) []record.ID { return []record.ID{m.Caller, m.Chair, m.Secretary} }

func newAssembly(m meeting.Meeting, end int64) Assembly {
	return Assembly{Notices: []MeetingNotice{newNotice(m.ID, m.Start, end)}, Advanced: m.ID, Officers: officersOf(m)}
}

func newNotice(id record.ID, start, end int64) MeetingNotice {
	return MeetingNotice{Record: id, Start: start, End: min(cmp.Or(end, start+meeting.UsualLength), record.MaxTime)}
}

// WasHeld reports whether a meeting has concluded an item.
func (s *State) WasHeld(meeting record.ID) bool {
	return slices.ContainsFunc(s.PollsOfMeeting(meeting), func(id record.ID) bool {
		item, _ := s.Items.Get(id)
		return item.Concluded()
	})
}

func (s *State) move(id record.ID, a *Assembly, to MeetingNotice) error {
	from := a.Notice()
	switch {
	case len(a.Notices) >= maxNotices:
		return reason.New("room/many-changes", maxNotices)
	case to.Start != from.Start && s.WasHeld(id):
		return reason.New("room/held")
	case to.Start < from.Start:
		a.Advanced = to.Record
	}
	a.Notices = append(slices.Clone(a.Notices), to)
	if to.Start != from.Start {
		a.Roll = Pair{}
		for _, who := range s.attendees(id) {
			s.attending.Delete(table.Link{Under: id, ID: who})
		}
	}
	for _, id := range s.PollsOfMeeting(id) {
		p, _ := s.Proposals.Get(id)
		poll := s.PollOf(id)
		_, byBoard := DelegationOf(p.Effects)
		if s.AwaitsMeeting(id) || (byBoard && s.Unclosed(id)) {
			p.ClosesAt = to.End
			poll.Conduct.Notice = nil
			poll.Conduct.NoticeRun = false
			s.restart(p, poll, poll.Wait.Since, poll.Wait.Days)
		}
	}
	return nil
}

// AwaitsMeeting reports whether a poll is an open item that lapses unless its meeting concludes it. A run-off never
// lapses, because it may open when the meeting is over.
func (s *State) AwaitsMeeting(id record.ID) bool {
	item, ok := s.Items.Get(id)
	return ok && s.Unclosed(id) && !item.Concluded() && item.Noticed == id
}

// lapseAll ends the items that a meeting has left open. Final minutes conclude those that a board has carried.
func (s *State) lapseAll(people *member.State, m meeting.Meeting, at record.ID) {
	for _, id := range s.PollsOfMeeting(m.ID) {
		p, _ := s.Proposals.Get(id)
		switch item, _ := s.Items.Get(id); {
		case !s.AwaitsMeeting(id):
		case m.Final && !s.Lapses(people, p):
			item.Close = Pair{Signers: []record.ID{m.Chair, m.Secretary}, Record: at}
			s.Items.Put(id, item)
		default:
			s.leaveUndecided(people, id, at, EndLapsed)
		}
	}
}

// Lapses reports whether p would lapse if its meeting's minutes became final, or the tellers closed it, now.
func (s *State) Lapses(people *member.State, p Proposal) bool {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	return s.AwaitsMeeting(p.ID) && (!c.poll.BoardItem(p) || !c.carries() || s.hasUndone(p.ID))
}

func (s *State) leaveUndecided(people *member.State, id, at record.ID, why End) {
	p, _ := s.Proposals.Get(id)
	poll := s.PollOf(id)
	p.There, poll.End = s.countMembers(people, p, poll), why
	s.end(people, p, poll, StatusRejected, at)
}

// isItem reports whether a new poll is one that its meeting must conclude. A sign-up keeps its own deadline. Before
// [member.FairMeetings], so does a board's decision.
func (c sitting) isItem() bool {
	_, byBoard := DelegationOf(c.p.Effects)
	return c.Assemblies.Has(c.poll.Meeting) && c.poll.Type != tally.TypeOptIn && (!byBoard || c.poll.Conduct.Applies)
}

var meetingMajorities = map[string]tally.Bar{
	member.OverHalf: {Num: 1, Den: 2}, member.TwoThirds: {Num: 2, Den: 3}, member.ThreeQuarters: {Num: 3, Den: 4},
}

func (meetingForum) prepare(c *sitting, t Terms) error {
	a, ok := c.Assemblies.Get(t.Meeting)
	if !ok {
		return nil
	}
	if err := cmp.Or(c.checkAgenda(a), c.checkCandidates(t)); err != nil || !c.isItem() {
		return err
	}
	c.p.ClosesAt, c.poll.Clauses.Extend = a.Notice().End, 0
	c.poll.Board.Applies = c.people.Has(member.SettledBoards) && c.poll.BoardItem(c.p)
	if c.poll.Conduct.Applies {
		c.admitVoters()
	}
	laws := c.people.Bylaws
	if c.people.Has(member.DeclaredResults) {
		c.poll.Declared = declared.Item{
			Applies: true, Noticed: len(t.Choices), Amends: t.Amends,
			NoticeDays: laws.Number(member.MeetingNotice), AmendDays: laws.Number(member.AmendDays),
			ChairCasts: t.Type == tally.TypeSimple && laws.Text(member.CastingVote) == member.ByChair,
		}
		first := c.PollOf(t.Follows)
		if first.Declared.Applies && (!c.poll.BoardItem(c.p) || first.Board.Applies) && (t.Repeat || c.repeats(first)) {
			c.poll.Declared.Repeat(first.ID, first.Declared)
		}
	}
	listed := MeetingMayDecide(c.people, AllEffects(t.Effects, t.Choices))
	if listed && laws.Text(member.MeetingDecides) == member.ByVotesCast && t.Type != tally.TypeDraw {
		c.poll.Procedure.Bar = meetingMajorities[laws.Text(member.MeetingMajority(string(t.Rule)))]
		// An empty approval ballot opposes every option. Totals could not show how many there were.
		c.poll.Procedure.Bar.Abstentions = laws.Text(member.MeetingAbstentions) == member.AbstentionsCounted ||
			(c.poll.Conduct.Applies && t.Type == tally.TypeApprove)
	}
	return nil
}

// checkAgenda keeps one member from filling the agenda of someone else's meeting.
func (c sitting) checkAgenda(a Assembly) error {
	all, own := c.PollsOfMeeting(c.poll.Meeting), 0
	if len(all) >= maxItems {
		return reason.New("room/many-items", maxItems)
	}
	for _, id := range all {
		if p, _ := c.Proposals.Get(id); p.Author == c.p.Author {
			own++
		}
	}
	if own >= maxMemberItems && !slices.Contains(a.Officers, c.p.Author) {
		return reason.New("room/many-items", maxMemberItems)
	}
	return nil
}

// checkCandidates refuses an election whose author has labelled a candidate, or added an option that is no person.
// A candidate must be able to hold the role, or they would void the election for all winners.
func (c sitting) checkCandidates(t Terms) (err error) {
	fill, fills := FillOf(t.Effects)
	if !fills {
		return nil
	}
	if slices.ContainsFunc(t.Choices, func(o Choice) bool { return o.Text != "" || o.From != 0 }) {
		return reason.New("room/candidates")
	}
	for _, o := range t.Choices {
		err = cmp.Or(err, c.people.CheckDeviceFor(o.Person, fill.Role))
	}
	return err
}

func (meetingForum) opened(c sitting) {
	earlier, followsItem := c.Items.Get(c.poll.Follows)
	if c.poll.Began != c.p.ID && followsItem { // a run-off
		if c.poll.Conduct.Applies {
			earlier.Present = Quorum{} // it needs its own ballots
		}
		c.Items.Put(c.p.ID, Item{Noticed: earlier.Noticed, Percent: earlier.Percent, Present: earlier.Present})
	}
	if c.poll.Began != c.p.ID || !c.isItem() {
		return
	}
	item := Item{Noticed: c.p.ID, Percent: c.people.Bylaws.Number(member.MeetingQuorum)}
	if c.isSecondCall() {
		item.Repeats, item.Percent = c.poll.Follows, min(item.Percent, c.people.Bylaws.Number(member.SecondQuorum))
	}
	for _, e := range c.p.Effects {
		item.Amounts = append(item.Amounts, e.AmendableAmount().N)
	}
	for _, o := range c.poll.Choices {
		if c.Calls.Has(c.poll.Follows) {
			item.Sponsors = append(item.Sponsors, o.Person)
		} else {
			item.Sponsors = append(item.Sponsors, c.p.Author)
		}
	}
	c.Items.Put(c.p.ID, item)
	first := c.PollOf(c.poll.Follows)
	if !c.repeats(first) {
		return
	}
	if !c.inForce(first.Next) {
		first.Next = c.p.ID
		c.updatePoll(first)
	}
	// Any repetition counts, or an opponent's copy could take the place of the real one.
	c.poll.Conduct.Repeated = c.poll.Conduct.Applies && (first.End == EndReferred || first.Conduct.Repeated)
	c.updatePoll(c.poll)
}

// LeftUndecided reports whether the poll is an item that ended without a decision, and can go to another meeting.
func (poll Poll) LeftUndecided() bool {
	return slices.Contains([]End{EndLapsed, EndInquorate, EndUnconfirmed, EndReferred, EndUnsigned}, poll.End)
}

// repeats reports whether a new item takes up an undecided one, with the same title and effects.
func (c sitting) repeats(first Poll) bool {
	substance := func(p Proposal, poll Poll) []byte {
		effects := encodeEffects(AllEffects(WithoutStruck(p.Effects), poll.Choices))
		return record.Marshal([]any{p.Title, p.Rule, poll.Type, poll.Seats, effects})
	}
	p, _ := c.Proposals.Get(first.ID)
	return first.LeftUndecided() && bytes.Equal(substance(p, first), substance(c.p, c.poll))
}

// isSecondCall reports whether a new item repeats one of a meeting whose signed minutes show that it had no quorum.
func (c sitting) isSecondCall() bool {
	first := c.PollOf(c.poll.Follows)
	a, _ := c.Assemblies.Get(first.Meeting)
	return !a.Final.Met() && isZero(first.Next) && c.repeats(first)
}
