package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/declared"
	"coop/crdt/rules/tally"
)

func (declaredRule) nominate(a *roomAct, b NominateBody) error {
	a.rewind(b.Poll)
	if err := a.load(b.Poll); err != nil {
		return err
	}
	option := slices.IndexFunc(a.poll.Choices, func(c Choice) bool { return c.Person == b.Person })
	own := a.by.ID == b.Person || a.helpsCandidate(b)
	var err error
	switch answers := own && option >= 0 && a.poll.Conduct.Opposable; { // a candidate may decline at any time
	case !answers && (!a.TakesNominations(a.p) || (option >= 0 && a.item.Concluded())):
		err = reason.New("room/no-nominations")
	case b.Withdraw:
		err = a.withdrawNominee(b.Person, option, own)
	case !own && !a.isOfficer(a.by.ID):
		err = reason.New("room/not-officer", a.meeting.Chair, a.meeting.Secretary)
	case !own && slices.Contains(a.poll.Declared.Declined, option):
		err = reason.New("room/has-declined", b.Person)
	default:
		err = a.addNominee(b.Person, option)
	}
	if own && option >= 0 && a.poll.Board.Applies {
		a.poll.Board.Note(declared.Answer{Record: a.r.ID, Option: option, Declines: b.Withdraw})
	}
	a.updatePoll(a.poll)
	a.Items.Put(b.Poll, a.item)
	return err
}

// helpsCandidate reports whether the author may sign b for someone without a device. A helper who stands, or whose
// seat is being filled, cannot decline for them, because that could win or keep the helper the seat.
func (a *roomAct) helpsCandidate(b NominateBody) bool {
	fill, _ := FillOf(a.p.Effects)
	rival := slices.ContainsFunc(a.poll.Choices, func(c Choice) bool { return c.Person == a.by.ID }) ||
		(a.by.Holds(fill.Role) && !contains(fill.staying(a.people), a.by.ID))
	return a.people.WithoutDevice(b.Person) && a.people.ActsFor(a.by.ID, b.Person) && !(b.Withdraw && rival)
}

// addNominee nominates a person. Their option is -1 unless they were nominated before.
func (a *roomAct) addNominee(person record.ID, option int) error {
	if err := a.checkNoneStays(a.people, a.p.Effects, a.poll.Meeting, Choice{Person: person}); err != nil {
		return err
	}
	withdrawn := &a.poll.Procedure.StoodDown
	switch {
	case !a.poll.mayStand(a.people, a.p, person):
		return reason.New("poll/candidate", person)
	case slices.Contains(*withdrawn, option):
		*withdrawn = slices.DeleteFunc(slices.Clone(*withdrawn), func(o int) bool { return o == option })
		a.poll.Declared.Restore(option)
		return nil
	case option >= 0:
		return reason.New("room/nominated", person)
	case slices.Contains(a.item.Count.Signers, person):
		return reason.New("room/concerned")
	case a.item.Concluded():
		a.poll.Conduct.Reopened, a.poll.Conduct.Nominated = true, a.r.ID
	}
	a.poll.Declared.Quorum = a.quorumOf(len(Entitled(a.people, a.p.Effects, a.people.RoomVoters())))
	return a.appendCandidate(person)
}

func (a *roomAct) withdrawNominee(person record.ID, option int, own bool) error {
	withdrawn := slices.Contains(a.poll.Procedure.StoodDown, option)
	switch {
	case option < 0 || (withdrawn && !own) || slices.Contains(a.poll.Declared.Declined, option):
		return reason.New("room/not-nominated", person)
	case !own && !a.isOfficer(a.by.ID) && (a.by.ID != a.item.Sponsors[option] || a.othersVoted(a.p)):
		return reason.New("room/not-sponsor", person)
	case !withdrawn:
		a.poll.Procedure.StoodDown = append(slices.Clone(a.poll.Procedure.StoodDown), option)
	}
	a.poll.Declared.Withdraw(option, own)
	return nil
}

// quorumOf returns how many ballots make a quorum among so many members, with or without a device.
func (c sitting) quorumOf(members int) int {
	item, _ := c.Items.Get(c.p.ID)
	if c.poll.Procedure.Bar.Set() {
		return tally.Turnout(item.Percent, members)
	}
	return tally.Turnout(c.poll.Clauses.Quorum, min(members, len(c.p.Voters)))
}

func (declaredRule) leftOut(poll Poll, gone []int) []int { return poll.Declared.LeftOut(gone) }

func (declaredRule) voted(c sitting, ballot record.ID, unseen []uint16) {
	if c.poll.Conduct.Opposable {
		// A supporter could otherwise add a vote without raising the number that their candidate needs.
		m, _ := c.markings.Get(ballot)
		marked := func(option uint16) bool { return slices.Contains(m.Marks, int(option)) }
		unseen = slices.DeleteFunc(slices.Clone(unseen), marked)
		c.offers.Put(ballot, c.poll.offer(unseen, c.poll.departed(c.people)))
	}
	c.addAbsentees()
}

// offer returns the choice that a ballot gives now, without the options that its voter had not seen.
func (poll Poll) offer(unseen []uint16, gone []int) (o declared.Offer) {
	for option := range poll.Choices {
		if slices.Contains(unseen, uint16(option)) {
			continue
		}
		o.Options = append(o.Options, option)
		if !slices.Contains(poll.Declared.Declined, option) && !slices.Contains(gone, option) {
			o.Rivals++
		}
	}
	return o
}

// offerOf returns the choice that a ballot gave. A vote that a board's officers recorded had all options.
func (s *State) offerOf(poll Poll, ballot record.ID) declared.Offer {
	if o, ok := s.offers.Get(ballot); ok {
		return o
	}
	return poll.offer(nil, nil)
}

// missesNominee reports whether someone is standing who was not on a ballot.
func (s *State) missesNominee(poll Poll, ballot record.ID) bool {
	o, ok := s.offers.Get(ballot)
	for option := range poll.Choices {
		if ok && !slices.Contains(o.Options, option) && !slices.Contains(poll.Procedure.StoodDown, option) {
			return true
		}
	}
	return false
}

func (declaredRule) weigh(s *State, poll Poll, c tally.Contest, voters []record.ID) tally.Contest {
	if !c.Opposable {
		return c
	}
	var ballots []declared.Ballot
	voteOf := s.counter(poll)
	for _, voter := range voters {
		if v, ok := voteOf(voter); ok {
			none := v.Option != Sealed && len(s.MarkingOf(v).Marks) == 0
			ballots = append(ballots, declared.Ballot{Offer: s.offerOf(poll, v.ID), None: none, Copies: 1})
		}
	}
	return poll.Declared.Weigh(c, ballots)
}

// CanServe reports whether a winner of the election can take their seat now. If not, it stays vacant.
func (poll Poll) CanServe(people *member.State, person record.ID, role string) bool {
	m, _ := people.Members.Get(person)
	theirs := func(option int) bool { return poll.Choices[option].Person == person }
	declined := slices.ContainsFunc(poll.Declared.Declined, theirs)
	return m.Full() && !declined && !slices.Contains(poll.Declared.Unseated, person) &&
		(!poll.Declared.Applies || people.CheckDeviceFor(person, role) == nil)
}

// noteVacancies runs when an item has ended, and stores which of its winners cannot serve.
func (c sitting) noteVacancies() {
	fill, _ := FillOf(c.p.Effects)
	serves := func(id record.ID) bool { return c.poll.CanServe(c.people, id, fill.Role) }
	if unseated := slices.DeleteFunc(slices.Clone(c.poll.Chosen), serves); len(unseated) > 0 {
		c.poll.Declared.Unseated = unseated
		c.updatePoll(c.poll)
	}
}

// NoticeIsMandate reports whether an election needs no mandate, because a meeting that may fill the role holds it.
func (t Terms) NoticeIsMandate(people *member.State) bool {
	return people.Has(member.DeclaredResults) && !isZero(t.Meeting) && t.Type != tally.TypeDraw &&
		people.Bylaws.Text(member.MeetingDecides) == member.ByVotesCast &&
		MeetingMayDecide(people, AllEffects(t.Effects, t.Choices))
}
