package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/tally"
)

// recountedRule is the [itemRule] of rules versions 3 and 4, which count the scrutineers' figures again whenever they
// are read. See docs/protocol/results.md. The file meeting_rules4.go has what version 4 added.
type recountedRule struct{}

func (recountedRule) countRoom(s *State, p Proposal, poll Poll) Counting {
	return s.StandingCount(p, poll).count(p, s.withAbsentees(p, poll))
}

func (recountedRule) leftOut(poll Poll, gone []int) []int {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(gone, poll.Procedure.StoodDown))))
}

func (recountedRule) weigh(_ *State, _ Poll, c tally.Contest, _ []record.ID) tally.Contest { return c }

func (recountedRule) voted(sitting, record.ID, []uint16) {}

func (recountedRule) signCount(a *roomAct, b CountBody) error {
	if err := a.loadOnFloor(b.Poll); err != nil {
		return err
	}
	switch err := cmp.Or(a.CheckCountable(a.people, a.p), a.checkRevision(b.Revision)); {
	case err != nil:
		return err
	case b.Remove:
		return reason.New("room/older-item")
	case a.item.Close.Agreed():
		return reason.New("room/concluded")
	case a.item.Counts >= maxCounts:
		return reason.New("room/many-changes", maxCounts)
	}
	agreed, mayNot := a.countersign(&a.item.Count)
	present, papers, err := a.readCount(b)
	if err := cmp.Or(mayNot, err); err != nil {
		return err
	}
	if agreed {
		a.noteScrutiny()
		a.item.Present = present
		a.item.Close = Pair{}
		a.poll.Procedure.RoomVoters = present.Members
		a.noteRoom(b.Roll)
		a.poll.Conduct.TiedAtCount = b.firstRound(a.p, a.withPapers(present, papers)).Tied
		a.poll.Conduct.LateOptions = a.unheardOf(papers)
		a.updatePoll(a.poll)
		a.showDeadline(DemandDays)
		err = a.RecordPapers(b.Poll, papers, a.r.ID, DemandDays)
	}
	a.Items.Put(b.Poll, a.item)
	return err
}

// readCount validates a count against the stored item. It returns the attendance and the ballots.
func (c sitting) readCount(b CountBody) (present Quorum, papers []Paper, err error) {
	item, _ := c.Items.Get(c.p.ID)
	switch a, _ := c.Assemblies.Get(c.poll.Meeting); {
	case item.Count.Agreed() && b.Roll == SignedBody[CountBody](item.Count.Body).Roll:
		present = item.Present // a correction, whoever has left since
	case !a.Roll.Agreed():
		return present, nil, reason.New("room/no-roll")
	case b.Roll != a.Roll.Record:
		return present, nil, reason.New("room/other-roll")
	default:
		present = c.quorumAmong(item, c.RollOf(c.poll.Meeting).Present)
	}
	if !present.Met() {
		return present, nil, reason.New("room/inquorate", present.Counted, present.Needed)
	}
	if b.Cast() < 1 {
		return present, nil, reason.New("room/cast", b.Cast(), present.Counted)
	} else if all := b.Cast() + b.unmarked(); all > int64(present.Counted) {
		return present, nil, reason.New("room/cast", all, present.Counted)
	}
	if papers, err = b.papers(c.poll); err != nil {
		return present, nil, err
	}
	elects := func(option int) bool {
		return anyMarks(papers, option) && slices.Contains(c.leadersIfRestored(item, b, present, papers), option)
	}
	return present, papers, cmp.Or(c.checkWithdrawals(item, elects), c.checkRunOff(b, present, papers))
}

// withPapers returns the poll as it would be with a count.
func (c sitting) withPapers(present Quorum, papers []Paper) Poll {
	c.poll.Procedure.Papers, c.poll.Procedure.RoomVoters = papers, present.Members
	c.poll.Conduct.LateOptions = c.unheardOf(papers)
	c.poll.markIneligible(c.people, c.p)
	return c.poll
}

func (c sitting) checkRunOff(b CountBody, present Quorum, papers []Paper) error {
	if len(b.RunOff) == 0 {
		return nil
	}
	first := b.firstRound(c.p, c.withPapers(present, papers))
	seats := max(1, c.poll.Seats) - len(first.Winners)
	fits := slices.Max(b.RunOff) <= uint32(present.Counted) && sumOfVotes(b.RunOff) <= int64(seats*present.Counted)
	if len(b.RunOff) != len(first.Tied) || !fits {
		return reason.New("room/run-off")
	}
	return nil
}

// firstRound is like [CountBody.count], but breaks no tie.
func (b CountBody) firstRound(p Proposal, poll Poll) Counting {
	b.RunOff, b.Lot = nil, 0
	return b.count(p, poll)
}

func (recountedRule) nominate(a *roomAct, b NominateBody) error {
	// Signing the minutes early must not end the nominations.
	if err := a.loadOnFloor(b.Poll); err != nil && !a.Provisional(a.poll) {
		return err
	}
	if !a.TakesNominations(a.p) || (b.Withdraw && a.item.Concluded()) {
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
	return a.appendCandidate(person)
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
