package proposal

import (
	"bytes"
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// CheckScrutineer returns why a person may not count the votes on p. With a zero p, it checks only their role.
func (s *State) CheckScrutineer(people *member.State, id record.ID, p Proposal) error {
	return s.PollOf(p.ID).checkScrutineer(people, id, p)
}

func (poll Poll) checkScrutineer(people *member.State, id record.ID, p Proposal) error {
	who, _ := people.Members.Get(id)
	switch {
	case !who.Holds(member.Scrutineer) || !people.InGoodStanding(who):
		return reason.New("room/not-scrutineer")
	case poll.concerns(people, p, who):
		return reason.New("room/concerned")
	}
	return nil
}

// concerns reports whether a person is a candidate in the poll of p or tied to one, or the subject of an effect.
func (poll Poll) concerns(people *member.State, p Proposal, who member.Member) bool {
	for option, c := range poll.Choices {
		withdrawn := poll.Conduct.Applies && slices.Contains(poll.Procedure.StoodDown, option)
		if state := poll.Declared; state.Room.Declared {
			withdrawn = slices.Contains(state.Out, option) || !slices.Contains(state.Room.Heard, option)
		}
		if poll.tied(people, who.ID, c.Person) && !withdrawn {
			return true
		}
	}
	isAbout := func(e Effect) bool { return e.isAbout(people, who) }
	return slices.ContainsFunc(AllEffects(p.Effects, poll.Choices), isAbout)
}

// tied reports whether a and b are one person or, if the poll has a [Conduct], one has acted for the other's account.
func (poll Poll) tied(people *member.State, a, b record.ID) bool {
	return a == b || (poll.Conduct.Applies && (people.Interested(a, b) || people.Interested(b, a)))
}

// CheckCountable returns why the item p cannot be voted on in the room.
func (s *State) CheckCountable(people *member.State, p Proposal) error {
	switch poll := s.PollOf(p.ID); {
	case poll.BoardItem(p):
		return reason.New("board/no-scrutineers")
	case !MeetingMayDecide(people, AllEffects(p.Effects, poll.Choices)):
		return reason.New("room/needs-signed")
	case !poll.Type.Motion() && poll.Type != tally.TypeApprove && poll.Type.Shape() != tally.Ranks:
		return reason.New("room/type")
	}
	return nil
}

// countersign adds a scrutineer's signature to a pair, and reports whether that made it agree.
func (a *roomAct) countersign(pair *Pair) (bool, error) {
	if err := a.CheckScrutineer(a.people, a.by.ID, a.p); err != nil {
		return false, err
	}
	if bytes.Equal(pair.Body, a.r.Body) {
		return false, reason.New("room/signed")
	}
	return pair.sign(a.by.ID, a.r, func(id record.ID) bool { return a.CheckScrutineer(a.people, id, a.p) == nil }), nil
}

func (a *roomAct) signRoll(b RollBody) error {
	if _, err := a.meetings.FindOpen(b.Meeting); err != nil {
		return err
	}
	assembly, _ := a.Assemblies.Get(b.Meeting)
	_, err := a.countersign(&assembly.Roll)
	if err := cmp.Or(err, b.check(a.people, a.ProxyLimit(a.people, b.Meeting))); err != nil {
		return err
	}
	a.Assemblies.Put(b.Meeting, assembly)
	return nil
}

func (b RollBody) check(people *member.State, limit int64) error {
	var absent []record.ID
	held := map[record.ID]int64{}
	for _, p := range b.Proxies {
		absent = append(absent, p.Member)
		switch held[p.Holder]++; {
		case limit == 0:
			return reason.New("proxy/off")
		case held[p.Holder] > limit:
			return reason.New("proxy/too-many", p.Holder, limit)
		case !contains(b.Present, p.Holder) || contains(b.Present, p.Member):
			return reason.New("room/written-proxy", p.Holder, p.Member)
		}
	}
	isSet := func(ids []record.ID) bool { return slices.Equal(ids, record.SortIDs(slices.Clone(ids))) }
	if len(b.Present) == 0 || len(b.Present) > meeting.MaxPresent || !isSet(b.Present) || !isSet(absent) {
		return reason.New("room/roll-form", meeting.MaxPresent)
	}
	voters := people.RoomVoters()
	for _, id := range append(absent, b.Present...) {
		if !contains(voters, id) {
			return reason.New("room/no-vote", id)
		}
	}
	return nil
}

// demandsNeeded returns how many of the voters with a device can demand a vote in the app: a tenth, and at least two.
func demandsNeeded(voters int) int { return min(voters, max(2, tally.Turnout(10, voters))) }

// showDeadline sets the deadline that members see. It comes from the act's author, so tellers do not go by it.
func (a *roomAct) showDeadline(days int64) {
	start := cmp.Or(a.poll.Declared.Room.Start, a.meeting.Start)
	a.p.ClosesAt = min(max(a.r.Time, start)+days*millisPerDay, record.MaxTime)
	a.Proposals.Put(a.p.ID, a.p)
}

func (a *roomAct) demand(b ItemBody) error {
	switch err := a.load(b.Poll); {
	case err != nil:
		return err
	case !isZero(a.item.Demanded) && !a.poll.Conduct.Applies:
		return reason.New("room/demanded")
	case !a.item.Count.Agreed():
		return reason.New("room/not-counted")
	case !contains(Electorate(a.people, a.p.Effects), a.by.ID):
		return reason.New("vote/not-asked", a.by.ID)
	case contains(a.item.Demands, a.by.ID):
		return reason.New("room/signed")
	}
	a.item.Demands = record.SortIDs(append(slices.Clone(a.item.Demands), a.by.ID))
	if a.poll.Conduct.Applies {
		a.dispute()
		return nil
	}
	if len(a.item.Demands) >= a.item.DemandsNeeded {
		a.voteInApp()
	}
	a.Items.Put(b.Poll, a.item)
	return nil
}

// voteInApp sets the room's count aside, and lets members cast ballots.
func (a *roomAct) voteInApp() {
	days := a.people.Bylaws.Number(member.PollDays)
	a.item.Demanded = a.r.ID
	if !a.poll.Declared.Applies {
		a.item.Count.Waiting = nil
	}
	a.showDeadline(days)
	a.Reopen(a.p.ID, a.r.ID, days)
}

// noteScrutiny runs when two scrutineers have agreed on a count.
func (a *roomAct) noteScrutiny() {
	for _, e := range AllEffects(a.p.Effects, a.poll.Choices) {
		for _, account := range e.accounts() {
			a.people.NoteApproval(account, a.item.Count.Signers...)
		}
	}
	a.item.Counts++
	if a.item.Counts == 1 {
		a.item.DemandsNeeded = demandsNeeded(len(Electorate(a.people, a.p.Effects)))
	}
}
