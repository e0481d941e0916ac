package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/declared"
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
	a.rewind(b.Poll)
	if err := cmp.Or(a.loadAsOfficer(b.Poll), a.checkRevision(b.Revision)); err != nil {
		return err
	}
	if a.item.Count.Agreed() {
		return reason.New("room/concluded")
	}
	_, first := a.item.Close.cosigners(a.by.ID, a.r.Body)
	signed := concludedBy(a.descends, cmp.Or(first, a.r.ID), a.r.ID)
	a.seatAsSeen(signed.saw)
	if err := a.checkBoardCasting(b.Casting); err != nil {
		return err
	}
	marked := func(option int) bool { return anyMarks(a.votesOfOthers(b.Votes), option) }
	if err := cmp.Or(a.checkNamedVotes(b.Votes), a.checkWithdrawals(a.item, marked)); err != nil {
		return err
	}
	if a.item.Close.sign(a.by.ID, a.r, a.isOfficer) {
		a.settle(signed)
		if state := &a.poll.Declared; state.Applies {
			state.Out = state.LeftOut(a.poll.departed(a.people))
			state.Fixed = true
			state.Casting = b.Casting
		}
		if a.poll.Conduct.Applies {
			a.poll.Conduct.Proxies = a.proxiesFor(a.people, a.p, a.poll)
			a.recordVotes(b.Votes)
		}
		if a.poll.Declared.Applies && a.poll.BoardItem(a.p) {
			a.item.Present = a.turnout(a.item) // a correction counts it again
		} else {
			a.item.Present = a.quorum()
		}
		a.discardCounts()
	}
	a.Items.Put(b.Poll, a.item)
	return nil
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
	a.rewind(b.Poll)
	if err := a.loadAsOfficer(b.Poll); err != nil {
		return err
	}
	if err := cmp.Or(a.item.checkUnconcluded(), a.Amendable(a.p), a.checkRevision(b.Revision)); err != nil {
		return err
	}
	if Notice(a.people, a.p.Effects) > 0 {
		return reason.New("room/hearing")
	}
	w := declared.Wording{Title: b.Title, Doc: b.Doc, Version: b.Version, Amounts: b.Amounts}
	effects, err := a.checkWording(w)
	if err != nil {
		return err
	}
	a.reword(w, effects)
	a.item.Close = Pair{}
	a.discardCounts()
	a.Items.Put(b.Poll, a.item)
	return nil
}

// discardCounts drops the counts that wait for a signature. A declared result stays valid, whatever the officers do.
func (a *roomAct) discardCounts() {
	if !a.poll.Declared.Applies {
		a.item.Count = Pair{}
	}
}

func wordingOf(p Proposal) declared.Wording {
	w := declared.Wording{Title: p.Title, Doc: p.Doc, Version: p.Version}
	for _, e := range p.Effects {
		w.Amounts = append(w.Amounts, e.AmendableAmount().N)
	}
	return w
}

// checkWording returns the effects of a motion with another wording, or why that is malformed or beyond its notice.
func (a *roomAct) checkWording(w declared.Wording) ([]Effect, error) {
	effects, err := a.lowered(w.Amounts)
	amended := OpenBody{Doc: w.Doc, Version: w.Version, Title: w.Title, Rule: a.p.Rule, ClosesAt: a.p.ClosesAt}
	amended.Effects = WithoutStruck(effects)
	return effects, cmp.Or(err, amended.checkIn(a.people.Rules))
}

// reword stores the motion's next revision, without a waiting period.
func (a *roomAct) reword(w declared.Wording, effects []Effect) {
	wait := a.poll.Wait
	a.p.Title, a.p.Effects = w.Title, effects
	change := AmendBody{Amendment: a.r.ID, Doc: w.Doc, Version: w.Version, ClosesAt: a.p.ClosesAt}
	a.revise(a.people, &a.p, &a.poll, change, a.r.ID, 0)
	a.poll.Wait = wait
	a.updatePoll(a.poll)
}

// lowered returns the item's effects with new amounts, none of which exceeds the one in the notice.
func (a *roomAct) lowered(amounts []int64) (effects []Effect, err error) {
	if len(amounts) != len(a.item.Amounts) {
		return nil, reason.New("room/amounts", len(a.item.Amounts))
	}
	for i, e := range a.p.Effects {
		e = e.editAmount(func(n *int64, _ string) { *n = amounts[i] })
		struck := e.Struck() && a.poll.Declared.Applies
		if most := a.item.Amounts[i]; amounts[i] > most || (amounts[i] < min(1, most) && !struck) {
			return nil, reason.New("room/raised", reason.Amount{N: most, Unit: e.AmendableAmount().Unit})
		}
		effects = append(effects, e)
	}
	return effects, nil
}

// TakesNominations reports whether p is an election that still awaits its meeting and that nobody has begun to count,
// or one whose conclusion is [State.Provisional].
func (s *State) TakesNominations(p Proposal) bool {
	_, fills := FillOf(p.Effects)
	item, _ := s.Items.Get(p.ID)
	return fills && len(item.Sponsors) > 0 &&
		((s.AwaitsMeeting(p.ID) && len(item.Count.Waiting) == 0) || s.Provisional(s.PollOf(p.ID)))
}

// mayStand reports whether a person can be nominated in the election p.
func (poll Poll) mayStand(people *member.State, p Proposal, id record.ID) bool {
	m, _ := people.Members.Get(id)
	fill, _ := FillOf(p.Effects)
	return people.InGoodStanding(m) ||
		(poll.Conduct.Applies && m.Full() && !people.Suspensions.Has(id) && people.CheckDeviceFor(id, fill.Role) == nil)
}

func (a *roomAct) appendCandidate(person record.ID) error {
	if err := a.checkUnsupported(a.p.ID); err != nil {
		return err
	}
	a.poll.Choices = append(slices.Clone(a.poll.Choices), Choice{Person: person})
	a.item.Sponsors = append(slices.Clone(a.item.Sponsors), a.by.ID)
	return a.poll.contest(a.p.Rule).Check()
}
