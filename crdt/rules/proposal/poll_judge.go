package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/declared"
	"coop/crdt/rules/tally"
)

// judgePoll is [State.Judge] for a poll that is not simple. It returns the proposal afterwards.
func (s *State) judgePoll(people *member.State, p Proposal, poll Poll, at record.ID) Proposal {
	closed := sitting{s, people, p, poll}.isClosed()
	switch {
	case !isZero(poll.Closed) && poll.Seed() != nil:
		first, second := s.countBoth(p, poll)
		return s.conclude(people, p, poll, first, second, at)
	case !isZero(poll.Closed) && closed:
		poll.End = EndSpoiled
		return s.end(people, p, poll, StatusRejected, at)
	case closed:
		return s.closeVoting(people, p, poll, at)
	case poll.Type.Motion() && poll.Clauses.Early != tally.AtClose && poll.countTotals(p).EndsEarly:
		return s.endEarly(people, p, poll, at)
	}
	return p
}

// endEarly ends a motion whose first count is final. The second count never rejects it early,
// because the membership may still change.
func (s *State) endEarly(people *member.State, open Proposal, poll Poll, at record.ID) Proposal {
	p := open
	p.There = s.countMembers(people, p, poll)
	switch first, second := s.countBoth(p, poll); {
	case !first.Carried:
		return s.end(people, p, poll, StatusRejected, at)
	case second.Certain:
		poll.End = s.objectionTo(people, p, poll)
		if poll.End != "" {
			return s.end(people, p, poll, StatusRejected, at)
		}
		return s.end(people, p, poll, StatusPassed, at)
	}
	return open
}

// closeVoting freezes the ballots and the membership, and counts. If the quorum is missed, it may
// extend the poll instead.
func (s *State) closeVoting(people *member.State, open Proposal, before Poll, at record.ID) Proposal {
	p, poll := open, before
	poll.Proxies = s.proxiesFor(people, p, poll)
	poll.Closed = at
	p.There = s.countMembers(people, p, poll)
	poll.markIneligible(people, p)
	first, second := s.countBoth(p, poll)
	poll.End = s.objectionTo(people, p, poll)
	quorate := first.Quorate() && second.Quorate()
	switch {
	case poll.End != "":
		return s.end(people, p, poll, StatusRejected, at)
	case !quorate && poll.Clauses.Extend > 0 && !poll.Extended:
		p, poll = open, before
		p.ClosesAt = min(p.ClosesAt+poll.Clauses.Extend*millisPerDay, record.MaxTime)
		poll.Extended = true
		poll.nextRound(&p, at, poll.Clauses.Extend)
	case poll.Encrypted():
		return sitting{s, people, p, poll}.awaitShares(first, second, at)
	case first.NeedsLot || (second.NeedsLot && decisive(first.Outcome) && poll.changesAnything(p)):
		poll.Lot = poll.closersOf(people, p)
		poll.nextRound(&p, at, RevealDays)
	default:
		return s.conclude(people, p, poll, first, second, at)
	}
	s.Proposals.Put(p.ID, p)
	s.updatePoll(poll)
	return p
}

// nextRound discards the closes so far. Tellers close again no sooner than the given number of
// days after they first held the record at.
func (poll *Poll) nextRound(p *Proposal, at record.ID, days int64) {
	poll.Round++
	p.Closers = nil
	poll.Commitments = nil
	poll.Wait = Wait{Since: at, Days: days}
}

func (poll Poll) changesAnything(p Proposal) bool {
	return len(AllEffects(p.Effects, poll.Choices)) > 0
}

// conclude ends a closed poll with the result of its counts. The second count must agree if the
// poll is a motion or has effects.
func (s *State) conclude(
	people *member.State, p Proposal, poll Poll, first, second Counting, at record.ID,
) Proposal {
	switch {
	case !decisive(first.Outcome):
		return s.end(people, p, poll, StatusRejected, at)
	case Recount{First: first, Second: second}.Void(p, poll):
		poll.End = EndDisagreed
		return s.end(people, p, poll, StatusRejected, at)
	}
	poll.Winners = first.Winners
	poll.Chosen = slices.Concat(poll.Elected, first.Chosen)
	var won []Effect
	for _, w := range first.Winners {
		won = append(won, poll.Choices[w].Effects...)
		if !isZero(poll.Choices[w].Person) {
			poll.Chosen = append(poll.Chosen, poll.Choices[w].Person)
		}
	}
	switch {
	case len(first.Tied) > 0 && poll.Clauses.Tie == tally.TieAgain && s.tieStands(poll, first.Outcome):
		poll.Next = s.openRunOff(people, p, poll, first.Tied, at)
		poll.End = EndRunOff
		// The run-off has the effects now. It can be lost, so those who have won take their seats at once.
		fill, _ := FillOf(p.Effects)
		seated := poll.Conduct.Opposable && len(first.Winners) > 0 &&
			checkSeats(people, fill.Role, len(poll.Chosen)) == nil
		p.Effects = nil
		if seated {
			p.Effects = []Effect{NewEffect(EffectFill, fill)}
		}
	case len(first.Tied) > 0:
		poll.End = EndTied
	}
	if len(first.Tied) > 0 && len(first.Winners) == 0 {
		return s.end(people, p, poll, StatusRejected, at)
	}
	p.Effects = slices.Concat(p.Effects, won)
	return s.end(people, p, poll, StatusPassed, at)
}

// end stores a proposal that has just passed, been rejected or been withdrawn.
func (s *State) end(people *member.State, p Proposal, poll Poll, status Status, at record.ID) Proposal {
	if end := (sitting{s, people, p, poll}).overrule(status); end != "" {
		open, _ := s.Proposals.Get(p.ID)
		status = StatusRejected
		p.Effects = open.Effects
		poll.End = end
		poll.Winners = nil
		poll.Chosen = nil
	}
	p.Status = status
	p.Decided = at
	if status == StatusPassed {
		p.Failed = make([]reason.Reason, len(p.Effects))
	}
	s.storeOpen(p)
	s.updatePoll(poll)
	for _, f := range forumsOf(people) {
		f.ended(sitting{s, people, p, poll})
	}
	return p
}

// RunOffID returns the ID of the run-off that a tie in a poll would open.
func RunOffID(poll record.ID) record.ID {
	return record.DomainDerived.Hash(record.Marshal([]any{poll, "run-off", record.ID{}}))
}

// openRunOff opens a poll among the tied options for the seats that are left. It takes over the
// poll's own effects, and breaks another tie by lot.
func (s *State) openRunOff(people *member.State, tied Proposal, before Poll, options []int, at record.ID) record.ID {
	days := people.Bylaws.Number(member.PollDays)
	t := Terms{
		OpenBody: OpenBody{
			Doc: tied.Doc, Version: tied.Version, Title: tied.Title, Rule: tied.Rule, Effects: tied.Effects,
			Electorate: member.Roll(Electorate(people, tied.Effects)),
			ClosesAt:   min(tied.ClosesAt+days*millisPerDay, record.MaxTime),
		},
		Type: before.Type, Seats: max(1, before.Seats) - len(before.Winners), Top: before.Top, Follows: tied.ID,
		Meeting: before.Meeting, Offset: before.Procedure.Offset, Secret: before.Procedure.Secret,
	}
	if t.Type == tally.TypeApprove {
		t.Top = t.Seats // approving every option would only repeat the tie
	}
	for _, option := range slices.Sorted(slices.Values(options)) {
		t.Choices = append(t.Choices, before.Choices[option])
	}
	p, poll := t.Preview(people)
	p.ID = RunOffID(tied.ID)
	p.Author = tied.Author
	p.Opened = tied.ClosesAt
	poll.Clauses = before.Clauses
	poll.Began = at
	poll.Elected = before.Chosen
	poll.Clauses.Tie = tally.TieLot
	poll.Wait = Wait{Since: at, Days: days}
	poll.Procedure.Bar = before.Procedure.Bar
	poll.Procedure.WhenAllVoted = before.Procedure.WhenAllVoted
	poll.Conduct = Conduct{
		Applies: before.Conduct.Applies, Opposable: before.Conduct.Opposable, Least: before.Conduct.Least,
	}
	poll.Declared = declared.Item{Repeats: before.Declared.Repeats}
	if before.Declared.Applies {
		poll.Declared.Applies = true
		poll.Declared.Noticed = len(t.Choices)
		poll.Declared.NoticeDays, poll.Declared.AmendDays = before.periods(people)
		for _, option := range before.Declared.Declined {
			if place := slices.Index(slices.Sorted(slices.Values(options)), option); place >= 0 {
				poll.Procedure.StoodDown = append(poll.Procedure.StoodDown, place)
				poll.Declared.Withdraw(place, true)
			} else {
				poll.Declared.Unseated = append(poll.Declared.Unseated, before.Choices[option].Person)
			}
		}
	}
	s.insert(people, p, poll)
	return p.ID
}
