package peers

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// needsMoreTime reports whether a proposal and a vote on it may together take longer than voting lasts.
func (j journey) needsMoreTime(open, grace int) bool {
	return j.days > 0 && (2*j.days > open+grace || (2*j.days == open && grace == 0))
}

// daysToVote returns the shortest voting period for which [journey.needsMoreTime] is false.
func (j journey) daysToVote(grace int) int {
	if grace == 0 {
		return min(2*j.days+1, proposal.MaxDays)
	}
	return min(2*j.days-grace, proposal.MaxDays)
}

// slowVoter is a member whose vote may arrive too late.
type slowVoter struct {
	id record.ID
	journey
}

// slowVoters returns those who need more than open days to vote, the slowest first.
func slowVoters(v *view.View, voters []record.ID, open int) (slow []slowVoter) {
	people := v.State.People
	if v.Sample {
		return nil
	}
	epochs := v.Coop.Log().Epochs()
	for _, id := range voters {
		m, _ := people.Members.Get(id)
		if j := memberJourney(v, m, epochs); j.needsMoreTime(open, graceDays(v)) {
			slow = append(slow, slowVoter{id, j})
		}
	}
	slices.SortStableFunc(slow, func(a, b slowVoter) int {
		return cmp.Or(cmp.Compare(b.days, a.days), cmp.Compare(b.measured, a.measured))
	})
	return slow
}

func graceDays(v *view.View) int { return int(v.State.People.Bylaws.Number(member.GraceDays)) }

// SuggestedDays returns a voting period in which every member's vote should arrive, or 0 if usual days are enough.
func SuggestedDays(v *view.View, usual int) int {
	slow := slowVoters(v, v.State.People.Voters(), usual)
	if len(slow) == 0 {
		return 0
	}
	return slow[0].daysToVote(graceDays(v))
}

// SlowVoters warns if some votes on a new proposal may arrive after its close, and suggests a voting period and a grace
// period. The proposal takes one journey to reach a voter, and the vote another. It returns nil if there is time for
// both.
func SlowVoters(v *view.View, p proposal.Proposal, poll proposal.Poll) *reason.Reason {
	setsGrace := func(e proposal.Effect) bool { return e.Kind == proposal.EffectBylaw && e.Name == member.GraceDays }
	if poll.Procedure.InRoom || slices.ContainsFunc(p.Effects, setsGrace) {
		return nil
	}
	open := wholeDays(time.UnixMilli(p.Over(v.State.People, v.Now.UnixMilli())).Sub(v.Now))
	slow := slowVoters(v, p.Voters, open)
	if len(slow) == 0 {
		return nil
	}
	slowest := slow[0].journey
	wasMeasured := func(j journey) bool { return j.measured == j.days }
	var named []record.ID
	for _, voter := range slow {
		if len(named) < maxNamedVoters && wasMeasured(voter.journey) == wasMeasured(slowest) {
			named = append(named, voter.id)
		}
	}
	grace := min(max(slowest.days, 2*slowest.days-open), maxGraceDays)
	period := slowest.daysToVote(graceDays(v))
	if wasMeasured(slowest) {
		return reason.New("journey/slow-voters", named, slowest.days, grace, period)
	}
	return reason.New("journey/voters-by-drive", named, grace, period)
}

// A Trip is a drive's next urgent destination.
type Trip struct {
	Proposal record.ID    // the proposal with a pending vote of the user's that closes first
	By       time.Time    // its deadline, including the grace period
	Tellers  []record.Key // the tellers that are out of reach
}

// NextTrip returns where a drive must go for the user's pending votes to count. The result is false if files do not
// travel here, the tellers are reachable, or no such vote can still be in time.
func NextTrip(v *view.View) (t Trip, ok bool) {
	if !v.FilesTravel || len(v.State.Pending) == 0 || TellersReachable(v) {
		return t, false
	}
	now, committed := v.State.Proposals, v.State.Committed.Proposals
	var open []record.ID
	for id := range committed.Undecided.All() { // a pending vote may seem to have decided one of these
		open = append(open, id)
	}
	for id := range now.Undecided.All() {
		open = append(open, id)
	}
	for _, id := range record.SortIDs(open) {
		key := proposal.BallotKey{Proposal: id, Voter: v.Me.ID}
		cast, _ := now.Ballots.Get(key)
		confirmed, _ := committed.Ballots.Get(key)
		p, _ := now.Proposals.Get(id)
		by := time.UnixMilli(p.ClosesAt).Add(time.Duration(graceDays(v)) * journeyDay)
		isPending := len(cast.Votes) > len(confirmed.Votes)
		if isPending && by.After(v.Now) && (!ok || by.Before(t.By)) {
			t = Trip{Proposal: id, By: by, Tellers: UnreachableTellers(v)}
			ok = true
		}
	}
	return t, ok
}
