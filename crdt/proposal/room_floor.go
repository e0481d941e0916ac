package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/tally"
)

// isOfficer reports whether a person is the chair or the secretary, and in good standing.
func (a *roomAct) isOfficer(id record.ID) bool {
	m, _ := a.people.Members.Get(id)
	return a.meeting.Signs(id) && a.people.InGoodStanding(m)
}

func (a *roomAct) loadAsOfficer(id record.ID) error {
	err := a.loadOnFloor(id)
	if err == nil && !a.isOfficer(a.by.ID) {
		return reason.New("room/not-officer", a.meeting.Chair, a.meeting.Secretary)
	}
	return err
}

// requestClose signs a request to close. It can be repeated, since tellers ignore one that came too early.
func (a *roomAct) requestClose(b ConclusionBody) error {
	if err := cmp.Or(a.loadAsOfficer(b.Poll), a.checkRevision(b.Revision)); err != nil {
		return err
	}
	if a.item.Count.Agreed() {
		return reason.New("room/concluded")
	}
	marked := func(option int) bool { return anyMarks(a.votesOfOthers(b.Votes), option) }
	if err := cmp.Or(a.checkNamedVotes(b.Votes), a.checkWithdrawals(a.item, marked)); err != nil {
		return err
	}
	if a.item.Close.sign(a.by.ID, a.r, a.isOfficer) {
		if a.poll.Conduct.Applies {
			a.poll.Conduct.Proxies = a.proxiesFor(a.people, a.p, a.poll)
			a.recordVotes(b.Votes)
		}
		a.item.Present, a.item.Count = a.quorum(), Pair{}
	}
	a.Items.Put(b.Poll, a.item)
	return nil
}

// votesOfOthers returns a board's recorded votes, and the ballots of all voters but the item's author.
func (a *roomAct) votesOfOthers(recorded []NamedVote) (all []Paper) {
	for _, v := range recorded {
		all = append(all, Paper{Marks: widenMarks(v.Marks)})
	}
	for _, voter := range a.p.Voters {
		if v, ok := a.Voted(a.p.ID, voter); ok && voter != a.p.Author {
			all = append(all, Paper{Marks: a.MarkingOf(v).Marks})
		}
	}
	return all
}

func (a *roomAct) drop(b ItemBody) error {
	if err := a.loadAsOfficer(b.Poll); err != nil {
		return err
	}
	if !a.AwaitsMeeting(b.Poll) {
		return reason.New("room/concluded")
	}
	a.leaveUndecided(a.people, b.Poll, a.r.ID, EndLapsed)
	return nil
}

func (a *roomAct) amendFromFloor(b FloorAmendBody) error {
	if err := a.loadAsOfficer(b.Poll); err != nil {
		return err
	}
	if err := cmp.Or(a.item.checkUnconcluded(), a.Amendable(a.p), a.checkRevision(b.Revision)); err != nil {
		return err
	}
	if Notice(a.people, a.p.Effects) > 0 {
		return reason.New("room/hearing")
	}
	effects, err := a.lowered(b.Amounts)
	amended := OpenBody{
		Doc: b.Doc, Version: b.Version, Title: b.Title, Rule: a.p.Rule, Effects: effects, ClosesAt: a.p.ClosesAt,
	}
	if err := cmp.Or(err, amended.checkIn(a.people.Rules)); err != nil {
		return err
	}
	wait := a.poll.Wait
	a.p.Title, a.p.Effects = b.Title, effects
	change := AmendBody{Amendment: a.r.ID, Doc: b.Doc, Version: b.Version, ClosesAt: a.p.ClosesAt}
	a.revise(a.people, &a.p, &a.poll, change, a.r.ID, 0)
	a.poll.Wait, a.item.Close, a.item.Count = wait, Pair{}, Pair{}
	a.updatePoll(a.poll)
	a.Items.Put(b.Poll, a.item)
	return nil
}

// lowered returns the item's effects with new amounts, none of which exceeds the one in the notice.
func (a *roomAct) lowered(amounts []int64) (effects []Effect, err error) {
	if len(amounts) != len(a.item.Amounts) {
		return nil, reason.New("room/amounts", len(a.item.Amounts))
	}
	for i, e := range a.p.Effects {
		if most := a.item.Amounts[i]; amounts[i] > most || amounts[i] < min(1, most) {
			return nil, reason.New("room/raised", reason.Amount{N: most, Unit: e.AmendableAmount().Unit})
		}
		effects = append(effects, e.editAmount(func(n *int64, _ string) { *n = amounts[i] }))
	}
	return effects, nil
}

// TakesNominations reports whether p is an election that still awaits its meeting and that nobody has begun to count,
// or one whose conclusion is [State.Provisional].
func (s *State) TakesNominations(p Proposal) bool {
	_, fills := FillOf(p.Effects)
	item, _ := s.Items.Get(p.ID)
	return fills && len(item.Sponsors) > 0 &&
		(s.AwaitsMeeting(p.ID) && len(item.Count.Waiting) == 0 || s.Provisional(s.PollOf(p.ID)))
}

// mayStand reports whether a person can be nominated in the election p.
func (poll Poll) mayStand(people *member.State, p Proposal, id record.ID) bool {
	m, _ := people.Members.Get(id)
	fill, _ := FillOf(p.Effects)
	return people.InGoodStanding(m) ||
		poll.Conduct.Applies && m.Full() && !people.Suspensions.Has(id) && people.CheckDeviceFor(id, fill.Role) == nil
}

func (a *roomAct) nominate(b NominateBody) error {
	// Signing the minutes early must not end the nominations.
	if err := a.loadOnFloor(b.Poll); err != nil && !a.Provisional(a.poll) {
		return err
	}
	if !a.TakesNominations(a.p) || b.Withdraw && a.item.Concluded() {
		return reason.New("room/no-nominations")
	}
	change := a.addCandidate
	if b.Withdraw {
		change = a.withdrawCandidate
	}
	option := slices.IndexFunc(a.poll.Choices, func(c Choice) bool { return c.Person == b.Person })
	if err := change(b.Person, option); err != nil {
		return err
	}
	if a.item.Concluded() {
		a.poll.Conduct.Reopened, a.poll.Conduct.Nominated = true, a.r.ID
	}
	if !b.Withdraw {
		a.noteLateness(option)
	}
	a.updatePoll(a.poll)
	a.Items.Put(b.Poll, a.item)
	return nil
}

// noteLateness updates [Conduct.LateOptions] after a nomination. The option is -1 for a new candidate. Standing again
// during or after an approval vote changes nothing, so that a loser cannot choose whether it was contested.
func (a *roomAct) noteLateness(option int) {
	options, concluded := &a.poll.Conduct.LateOptions, a.item.Concluded()
	switch {
	case option < 0 && (concluded || a.hasEnoughBallots()):
		*options = append(slices.Clip(*options), len(a.poll.Choices)-1)
	case concluded && a.poll.Type == tally.TypeElect:
		*options = append(slices.Clip(*options), option)
	case !concluded && !a.othersVoted(a.p):
		*options = slices.DeleteFunc(slices.Clone(*options), func(late int) bool { return late == option })
	}
}

// hasEnoughBallots reports whether the ballots so far give an election its quorum.
func (a *roomAct) hasEnoughBallots() bool {
	return a.poll.Conduct.Opposable && a.othersVoted(a.p) && a.quorum().Met() &&
		a.Recount(a.people, a.p).First.Quorate()
}

// addCandidate nominates a person. Their option is -1 unless they were nominated before.
func (a *roomAct) addCandidate(person record.ID, option int) error {
	stoodDown := slices.Index(a.poll.Procedure.StoodDown, option)
	tied := func(signer record.ID) bool { return a.poll.tied(a.people, signer, person) }
	switch {
	case person != a.by.ID && !a.isOfficer(a.by.ID):
		return reason.New("room/not-officer", a.meeting.Chair, a.meeting.Secretary)
	case !a.poll.mayStand(a.people, a.p, person):
		return reason.New("poll/candidate", person)
	case stoodDown >= 0 && slices.ContainsFunc(a.item.Count.Signers, tied), // the count may have votes for them
		a.poll.Conduct.Applies && slices.Contains(a.item.Count.Signers, person):
		return reason.New("room/concerned")
	case stoodDown >= 0:
		a.poll.Procedure.StoodDown = slices.Delete(slices.Clone(a.poll.Procedure.StoodDown), stoodDown, stoodDown+1)
		a.item.Sponsors = slices.Replace(slices.Clone(a.item.Sponsors), option, option+1, a.by.ID)
		return nil
	case option >= 0:
		return reason.New("room/nominated", person)
	}
	if err := a.checkUnsupported(a.p.ID); err != nil {
		return err
	}
	a.poll.Choices = append(slices.Clone(a.poll.Choices), Choice{Person: person})
	a.item.Sponsors = append(slices.Clone(a.item.Sponsors), a.by.ID)
	return a.poll.contest(a.p.Rule).Check()
}

func (a *roomAct) withdrawCandidate(person record.ID, option int) error {
	switch {
	case option < 0 || slices.Contains(a.poll.Procedure.StoodDown, option):
		return reason.New("room/not-nominated", person)
	case a.by.ID != person && (a.by.ID != a.item.Sponsors[option] || a.othersVoted(a.p)):
		return reason.New("room/not-sponsor", person)
	}
	a.poll.Procedure.StoodDown = append(slices.Clone(a.poll.Procedure.StoodDown), option)
	if a.poll.Conduct.Applies {
		a.item.Sponsors = slices.Replace(slices.Clone(a.item.Sponsors), option, option+1, a.by.ID)
	}
	if a.poll.Conduct.Opposable && !a.othersVoted(a.p) {
		a.poll.Conduct.LateOptions = append(slices.Clip(a.poll.Conduct.LateOptions), option)
	}
	return nil
}
