package activity_test

import (
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/sim/activity"
)

const (
	faultTiedScrutineer = "a candidate's household signs or witnesses their count"
	faultTiedWitness    = "a witness shares a household with a scrutineer or the other witness"
	faultBelowThreshold = "an option wins without its share of the ballots"
	faultShortNotice    = "a member loses their vote on an item before its notice has run"
	faultOtherReferral  = "an item is not referred by exactly a third of its voters"
)

// followHouseholds notes who has used whose account. An officer who answers a helper's request has not.
func (j *judge) followHouseholds(c change) {
	by, act, owner := c.author()
	var b ledger.TransferBody
	if act.Kind == ledger.KindTransfer {
		must(record.Unmarshal(act.Body, &b))
	}
	if by != owner && act.Kind != ledger.KindDecline && b.Request == (record.ID{}) {
		j.households[[2]record.ID{by, owner}] = true
	}
	maps.DeleteFunc(j.households, func(pair [2]record.ID, _ bool) bool { return !j.acted[pair] })
}

// tied reports whether a and b are one person, or one has used the other's account.
func (j *judge) tied(a, b record.ID) bool {
	return a == b || j.households[[2]record.ID{a, b}] || j.households[[2]record.ID{b, a}]
}

// checkScrutiny demands that no signature on a count comes from the household of a candidate who stands, and that
// each witness is of a household that has not signed it.
func (j *judge) checkScrutiny(c change, by record.ID) {
	var id record.ID
	switch c.act.Kind {
	case proposal.KindCount:
		id = fields[proposal.CountBody](c.act).Poll
	case proposal.KindWitness:
		id = fields[proposal.WitnessBody](c.act).Poll
	case proposal.KindNominate:
		id = fields[proposal.NominateBody](c.act).Poll
	default:
		return
	}
	item, _ := c.after.Proposals.Items.Get(id)
	was, is := c.before.Proposals.PollOf(id), c.after.Proposals.PollOf(id)
	for option, candidate := range was.Choices { // a new candidate has no votes in the count
		tied := func(signer record.ID) bool { return j.tied(signer, candidate.Person) }
		stood := !slices.Contains(was.Procedure.StoodDown, option)
		stands := !slices.Contains(is.Procedure.StoodDown, option)
		signs := c.act.Kind != proposal.KindNominate && tied(by)
		checked := is.Declared.Applies && (c.act.Kind != proposal.KindWitness || // see [judge.checkDeclaration]
			!slices.Contains(is.Declared.Room.Heard, option) || slices.Contains(is.Declared.Out, option))
		if stands && !checked && (signs || !stood && slices.ContainsFunc(item.Count.Signers, tied)) {
			j.report(faultTiedScrutineer, "a %s for %s", c.act.Kind, candidate.Person.Short())
		}
	}
	for _, signer := range slices.Concat(item.Count.Signers, was.Conduct.Disputed.Witnesses) {
		if c.act.Kind == proposal.KindWitness && j.tied(by, signer) {
			j.report(faultTiedWitness, "%s and %s", by.Short(), signer.Short())
		}
	}
}

// checkThresholds counts the ballots of each approval item that would carry. A candidate needs more of them than are
// empty, and any winner of more than an ordinary item needs most of them, including the empty ones.
func (j *judge) checkThresholds(c change) {
	if !slices.Contains(votes, c.act.Kind) {
		return
	}
	s := c.after.Proposals
	for id := range s.Undecided.All() {
		p, _ := s.Proposals.Get(id)
		if poll := s.PollOf(id); poll.Type != tally.TypeApprove || poll.Procedure.Bar.Den == 0 {
			continue
		}
		r, _ := s.Forecast(c.after.People, p)
		cast, empty, approvals := 0, 0, map[int]int{}
		for _, v := range r.First.Votes {
			if cast += max(1, v.Copies); len(v.Marks) == 0 {
				empty += max(1, v.Copies)
			}
			for _, option := range v.Marks {
				approvals[option] += max(1, v.Copies)
			}
		}
		_, elects := proposal.FillOf(p.Effects)
		for _, option := range r.First.Winners {
			n := approvals[option]
			opposed := empty - r.First.Contest.Options[option].UnofferedNone
			if r.First.Carried && !r.First.Declared && (elects && n <= opposed || p.Rule != proposal.Ordinary && 2*n <= cast) {
				j.report(faultBelowThreshold, "%d of %d, with %d empty", n, cast, empty)
			}
		}
	}
}

// checkItems demands that a voter's first ballot counts until a teller has stated the item's notice, whatever the
// officers have signed. It also demands that a third of the voters, and at least three, refer an item, and no fewer.
func (j *judge) checkItems(c change, by record.ID) {
	was, is := c.before.Proposals, c.after.Proposals
	switch c.act.Kind {
	case proposal.KindNotice:
		for _, id := range fields[proposal.NoticeBody](c.act).Polls {
			j.noticed[id] = true
		}
	case proposal.KindBallot:
		p, _ := was.Proposals.Get(proposal.VotedOn(c.act))
		isOpenItem := was.Items.Has(p.ID) && was.Unclosed(p.ID) && !was.PollOf(p.ID).BoardItem(p)
		if _, inTime := is.LastVote(p.ID, by); isOpenItem && !j.noticed[p.ID] && !inTime {
			j.report(faultShortNotice, "the first ballot of %s is late", by.Short())
		}
	case proposal.KindDemand:
		p, _ := is.Proposals.Get(fields[proposal.ItemBody](c.act).Poll)
		item, _ := is.Items.Get(p.ID)
		n, poll := len(item.Demands), is.PollOf(p.ID)
		enough := n >= 3 && 3*n >= len(p.Voters)
		if enough != (poll.End == proposal.EndReferred) && !poll.Conduct.Repeated {
			j.report(faultOtherReferral, "%d demands of %d end it as %q", n, len(p.Voters), poll.End)
		}
	}
}

// checkNotice demands that a teller neither closes an item nor states its notice a day before that has run. Nobody can
// waive it, because some members have no device.
func (g *guard) checkNotice() {
	s, teller := g.State(), g.People().Tellers[0]
	days := int(s.People.Bylaws.Number(member.MeetingNotice))
	for id := range s.Proposals.Undecided.All() {
		if item := s.Proposals.PollOf(id).Declared; item.NoticeDays > 0 { // it keeps the period of its opening
			days = min(days, int(item.NoticeDays))
		}
	}
	due, _ := g.DueWithKey(g.keys[teller], time.UnixMilli(founded).AddDate(0, 0, days-1))
	trial := g.Trial(teller)
	for _, r := range due {
		_ = trial.Apply(trial.NextID(), r.Kind, r.Body) // an earlier one may have superseded it
	}
	for id := range s.Proposals.Undecided.All() {
		p, _ := s.Proposals.Proposals.Get(id)
		was, then := s.Proposals.PollOf(id), trial.Acts().Proposals
		closes := s.Proposals.Unclosed(id) && !then.Unclosed(id)
		states := was.Conduct.NoticeRun != then.PollOf(id).Conduct.NoticeRun
		if (closes || states) && s.Proposals.Items.Has(id) && !was.BoardItem(p) {
			g.report(faultShortNotice, "a teller ends it after %d days", days-1)
		}
	}
}

// householdCount has the room count an election in which a candidate has a helper.
var householdCount = episode{
	before: []move{helpCandidate, byKind(meeting.KindCall), paidRace, listEveryone, listEveryone,
		sometimes(nominateFirst(true))},
	apart: []move{countAsHelper, countWithNone, countWithNone},
	after: []move{countWithNone, nominateFirst(false)},
}

// witnessedCount has members dispute a count, and others confirm it.
var witnessedCount = episode{
	before: []move{byKind(meeting.KindCall), neutralRace, listEveryone, listEveryone,
		countWithNone, countWithNone, formHousehold, demandVote, demandVote},
	apart: byKinds(proposal.KindWitness),
	after: []move{byKind(proposal.KindWitness), demandVote},
}

// earlyConclusion has the officers end a vote before its notice has run.
var earlyConclusion = episode{
	before: []move{byKind(meeting.KindCall), race(1, 2, tally.TypeApprove)},
	apart:  []move{concludeRace, concludeRace, voteForMost},
	after:  []move{voteForMost},
}

// sometimes returns a move that is left out in about half of the states.
func sometimes(m move) move {
	return func(a *activity.Actor) (string, any) {
		if a.Heads[0][0]%2 == 0 {
			return "", nil
		}
		return m(a)
	}
}

// actFor returns an act by which a helper uses an account.
func actFor(owner, payer record.ID) coop.OnBehalfBody {
	request := ledger.RequestBody{From: payer, Unit: "euro", Amount: 1}
	return coop.OnBehalfBody{Owner: owner, Kind: ledger.KindRequest, Body: activity.Encode(request)}
}

// helpCandidate has a helper act for the first candidate of any [race].
func helpCandidate(a *activity.Actor) (string, any) {
	return coop.KindOnBehalf, actFor(a.People.VotersWithoutDevice()[0], anyOf(a, a.People.Voters()))
}

// countAsHelper has that helper sign the count.
func countAsHelper(a *activity.Actor) (string, any) {
	if a.People.Independent(a.Me.ID, a.People.VotersWithoutDevice()[0]) {
		return "", nil
	}
	return countWithNone(a)
}

// formHousehold leaves only one voter using the account of another. Often neither has signed the latest count.
var formHousehold = together(func(w *world) {
	for _, a := range w.actors(w.State()) {
		for _, x := range a.People.Authorizations(a.Me.ID) {
			end := member.UnauthorizeBody{Owner: a.Me.ID, Key: x.Terms.Key()}
			w.writeIfAllowed(a.Key.Public(), member.KindUnauthorize, activity.Encode(end))
		}
	}
	actors, bystanders := w.actors(w.State()), w.chance(2)
	item, _ := w.State().Proposals.Items.Get(newestPoll(actors[0]).ID)
	actors = slices.DeleteFunc(actors, func(a *activity.Actor) bool {
		return !a.Me.Full() || bystanders && slices.Contains(item.Count.Signers, a.Me.ID)
	})
	owner, helper := actors[0], actors[1]
	terms := member.HelperTerms{Helper: helper.Me.ID, May: member.AllScopes, Unlimited: true}
	authorization := member.AuthorizeBody{Owner: owner.Me.ID, Terms: terms}
	w.writeIfAllowed(owner.Key.Public(), member.KindAuthorize, activity.Encode(authorization))
	use := actFor(owner.Me.ID, w.People().VotersWithoutDevice()[0])
	w.writeIfAllowed(helper.Key.Public(), coop.KindOnBehalf, activity.Encode(use))
})

// nominateFirst withdraws or restores the first candidate of a [race].
func nominateFirst(withdraw bool) move {
	return inRace(proposal.KindNominate, func(_ *activity.Actor, p proposal.Proposal, poll proposal.Poll) any {
		return proposal.NominateBody{Poll: p.ID, Person: poll.Choices[0].Person, Withdraw: withdraw}
	})
}

// paidRace opens a [race] for one seat that comes with a budget, so that its winner needs the meeting's majority.
func paidRace(a *activity.Actor) (string, any) {
	t, fill := raceTerms(a, 1, 2, tally.TypeApprove)
	t.Effects = []proposal.Effect{{Kind: proposal.EffectBudget, Member: t.Choices[1].Person, Unit: "euro", Amount: 900}}
	return opening(a, t, fill)
}

// neutralRace opens a [race] for one seat among members for whom no helper has acted, so that every voter can witness.
func neutralRace(a *activity.Actor) (string, any) {
	t, fill := raceTerms(a, 1, 0, tally.TypeApprove)
	for _, id := range a.People.VotersWithoutDevice() {
		helps := func(voter record.ID) bool { return !a.People.Independent(voter, id) }
		if !slices.ContainsFunc(a.People.Voters(), helps) {
			t.Choices = append(t.Choices, proposal.Choice{Person: id})
		}
	}
	if len(t.Choices) < 2 {
		return "", nil
	}
	return opening(a, t, fill)
}

var (
	// listEveryone signs that all members are present.
	listEveryone = inRace(proposal.KindRoll, func(a *activity.Actor, _ proposal.Proposal, poll proposal.Poll) any {
		if assembly, _ := a.Proposals.Assemblies.Get(poll.Meeting); awaitsOther(a, assembly.Roll) {
			return nil
		}
		return proposal.RollBody{Meeting: poll.Meeting, Present: a.People.RoomVoters()}
	})

	// countWithNone signs a count of eight votes, of which two are for none. The first candidate has three to five, or
	// one after withdrawing, so that standing again changes no result.
	countWithNone = inRace(proposal.KindCount, func(a *activity.Actor, p proposal.Proposal, poll proposal.Poll) any {
		assembly, _ := a.Proposals.Assemblies.Get(poll.Meeting)
		if item, _ := a.Proposals.Items.Get(p.ID); awaitsOther(a, item.Count) || len(poll.Choices) < 2 {
			return nil
		}
		b := proposal.CountBody{Poll: p.ID, Revision: poll.Revision, Roll: assembly.Roll.Record, Voters: 8, None: 2}
		b.Totals = make([]uint32, len(poll.Choices))
		if b.Totals[0] = 3 + uint32(p.ID[0]%3); poll.Procedure.StoodDown != nil {
			b.Totals[0] = 1
		}
		b.Totals[1] = 6 - b.Totals[0]
		return declaring(a, p, b)
	})

	demandVote = inRace(proposal.KindDemand, func(_ *activity.Actor, p proposal.Proposal, _ proposal.Poll) any {
		return proposal.ItemBody{Poll: p.ID}
	})

	concludeRace = inRace(proposal.KindConclude, func(a *activity.Actor, p proposal.Proposal, poll proposal.Poll) any {
		if item, _ := a.Proposals.Items.Get(p.ID); awaitsOther(a, item.Close) {
			return nil
		}
		return proposal.ConclusionBody{Poll: p.ID, Revision: poll.Revision}
	})
)

// awaitsOther reports whether the actor has given the first of two signatures.
func awaitsOther(a *activity.Actor, pair proposal.Pair) bool {
	return len(pair.Waiting) > 0 && pair.Waiting[0].By == a.Me.ID
}
