package peers

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"

	"coop/crdt/consensus"
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// A journey is the time that news takes between a device and most of the tellers, by whatever way. Tellers acknowledge
// an act as soon as they hold it, so every node can read journeys from the timestamps of records. They only ever lead
// to advice.

const (
	journeyDay = 24 * time.Hour // journeys are rounded to days, which hides small differences between clocks

	journeySamples    = 3                // how many of a device's latest acts show what is usual
	maxJourneyRecords = 32               // how many of its latest records are searched for acts
	maxJourneyAge     = 180 * journeyDay // older records say nothing about today
	maxNamedVoters    = 5
	maxGraceDays      = 30 // the limit of [member.GraceDays]
	assumedDriveDays  = 7  // the journey by drive, unless a shorter one has been measured
	slowerThanOnline  = 3  // the journey from which someone's drive is suspected

	// journeysPerConfirmation is how many journeys an act may wait for tellers who live apart.
	journeysPerConfirmation = 3

	// neighbourFor is how long after a connection a device still counts as a neighbour.
	neighbourFor = 7 * journeyDay

	// maxNeighbourJourneys is how many neighbours' journeys show how long this node's acts usually wait.
	maxNeighbourJourneys = 8

	// maxOthersJourney is the most days that other devices' timestamps count for in the warning about absent tellers.
	maxOthersJourney = 10
)

// A journey is the estimate for one device, in days.
type journey struct {
	days     int // what advice allows for each way
	measured int // the median time in which its latest acts reached the tellers; at most days
	samples  int // the number of those acts
}

// usualJourney estimates how long news takes to a device or from it. byDrive says that it may have to go by drive.
//
// Acts show only the way to the tellers, and those that are written while the drive is there do not wait for it. So a
// journey by drive is taken to be a week, unless answers have been seen to come back sooner.
func usualJourney(v *view.View, device record.Key, byDrive bool, epochs []consensus.Epoch) (j journey) {
	if acts := journeysToTellers(v, device, epochs); len(acts) > 0 {
		slices.Sort(acts)
		j = journey{days: acts[len(acts)/2], measured: acts[len(acts)/2], samples: len(acts)}
	}
	viaNeighboursDrive := j.measured >= slowerThanOnline && !isNeighbour(v, device)
	if byDrive || viaNeighboursDrive {
		longest := assumedDriveDays
		if trips := roundTrips(v, device); len(trips) >= journeySamples {
			longest = min(slices.Max(trips), assumedDriveDays)
		}
		j.days = max(j.days, longest)
	}
	return j
}

func wholeDays(d time.Duration) int { return int(d.Round(journeyDay) / journeyDay) }

// journeysToTellers returns the journeys of a device's latest acts, in days.
func journeysToTellers(v *view.View, device record.Key, epochs []consensus.Epoch) (all []int) {
	h := v.Coop.History()
	tips := h.TipsOf(device)
	if len(tips) != 1 {
		return nil
	}
	for n, ref := 0, tips[0]; n < maxJourneyRecords && ref != history.None && len(all) < journeySamples; n++ {
		if days, ok := journeyOf(v, ref, epochs); ok {
			all = append(all, days)
		}
		ref = h.At(ref).Prev
	}
	return all
}

// roundTrips returns the days from records of this device until it built on another device's answer to them. It takes
// the latest answered records that are a day apart, enough to span a drive's week. Both times are by this device's
// clock, and either device may have held a record long before it wrote, so the results are upper bounds.
func roundTrips(v *view.View, device record.Key) (all []int) {
	h := v.Coop.History()
	own, theirs := h.TipsOf(v.Device), h.TipsOf(device)
	if len(own) != 1 || len(theirs) != 1 {
		return nil
	}
	written := int(h.At(own[0]).Seq)
	back := func(n int) history.Ref { return h.Back(own[0], uint64(n)) }
	timeOf := func(ref history.Ref) time.Time { return time.UnixMilli(h.At(ref).Time) }
	answerSeen := func(ref history.Ref) history.Ref {
		if answer := h.FirstWith(ref, theirs[0]); answer != history.None {
			return h.FirstWith(answer, own[0])
		}
		return history.None
	}
	n := sort.Search(written, func(n int) bool { return answerSeen(back(n)) != history.None })
	for n < written && len(all) < assumedDriveDays {
		sent := timeOf(back(n))
		if v.Now.Sub(sent) > maxJourneyAge {
			break
		}
		all = append(all, max(wholeDays(timeOf(answerSeen(back(n))).Sub(sent)), 0))
		n += sort.Search(written-n, func(i int) bool { return sent.Sub(timeOf(back(n+i))) >= journeyDay })
	}
	return all
}

// journeyOf returns the journey of a record in days, if it is a recent act that has reached the tellers of its time.
func journeyOf(v *view.View, ref history.Ref, epochs []consensus.Epoch) (days int, ok bool) {
	h := v.Coop.History()
	at := h.At(ref)
	if at.Kind == coop.KindAck || document.Creates(at.Kind) || document.Edits(at.Kind) {
		return 0, false
	}
	written := time.UnixMilli(at.Time)
	if v.Now.Sub(written) > maxJourneyAge {
		return 0, false
	}
	for len(epochs) > 1 && v.InPast(at.ID, epochs[len(epochs)-1].Anchor) {
		epochs = epochs[:len(epochs)-1]
	}
	tellers := epochs[len(epochs)-1].Tellers
	var delays []time.Duration
	for _, teller := range tellers {
		if since, held := v.Coop.HeldSince(teller, at.ID); held {
			delays = append(delays, max(since.Sub(written), 0))
		}
	}
	if len(delays) <= len(tellers)/2 {
		return 0, false
	}
	slices.Sort(delays)
	return wholeDays(delays[len(tellers)/2]), true
}

// isNeighbour reports whether a device is this one, is online, or was connected lately and has not been heard through
// others since.
func isNeighbour(v *view.View, device record.Key) bool {
	if device == v.Device || Connected(v, device) || v.IsCarried(device) {
		return true
	}
	parted := v.Parted[device]
	return v.Now.Sub(parted) < neighbourFor && v.Wrote(device).Sub(parted) < journeyDay/2
}

// memberJourney is [usualJourney] for the quickest device of a member. One that has acted goes before one that has
// not, which may be out of use.
func memberJourney(v *view.View, m member.Member, epochs []consensus.Epoch) journey {
	byDrive := v.FilesTravel &&
		!slices.ContainsFunc(m.Devices, func(device record.Key) bool { return isNeighbour(v, device) })
	var quickest journey
	for i, device := range m.Devices {
		j := usualJourney(v, device, byDrive, epochs)
		hasActed, otherHasActed := j.samples > 0, quickest.samples > 0
		if i == 0 || (hasActed && !otherHasActed) || (hasActed == otherHasActed && j.days < quickest.days) {
			quickest = j
		}
	}
	return quickest
}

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

// UsualConfirmation returns how long an act may wait for the tellers before that is unusual here. It goes by the
// journeys of this device, of its neighbours, and by drive of the tellers that are out of reach.
func UsualConfirmation(v *view.View) time.Duration {
	epochs := v.Coop.Log().Epochs()
	neighbours := slices.Collect(maps.Keys(v.Parted))
	for _, peer := range v.Peers {
		neighbours = append(neighbours, peer.Device)
	}
	neighbours = slices.DeleteFunc(neighbours, func(device record.Key) bool { return !isNeighbour(v, device) })
	slices.SortFunc(neighbours, record.Key.Compare)
	neighbours = slices.Compact(neighbours)
	own := usualJourney(v, v.Device, false, epochs).days
	days := own
	for _, device := range neighbours[:min(len(neighbours), maxNeighbourJourneys)] {
		days = max(days, usualJourney(v, device, false, epochs).days)
	}
	for _, teller := range UnreachableTellers(v) {
		viaNeighboursDrive := days > 0 && v.Parted[teller].IsZero()
		days = max(days, usualJourney(v, teller, v.FilesTravel || viaNeighboursDrive, epochs).days)
	}
	days = min(days, max(own, maxOthersJourney))
	return time.Duration(days) * journeysPerConfirmation * journeyDay
}

// AwaitsJourney reports whether news usually takes days here, and the pending acts have waited no longer than that
// explains.
func AwaitsJourney(v *view.View) bool {
	usual := UsualConfirmation(v)
	return usual > 0 && v.Now.Sub(PendingSince(v)) <= usual
}

// TellersOverdue reports whether the pending acts have waited long enough for members to be warned unasked.
func TellersOverdue(v *view.View) bool {
	return v.Now.Sub(PendingSince(v)) > awayAfter && !AwaitsJourney(v)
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
	if !v.FilesTravel || len(v.State.Pending) == 0 || Reachable(v) {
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

// PendingSince returns the timestamp of the first uncommitted operation, or the current time if there is none.
func PendingSince(v *view.View) time.Time {
	if len(v.State.Pending) > 0 {
		h := v.Coop.History()
		if ref, held := h.Find(v.State.Pending[0]); held {
			return time.UnixMilli(h.At(ref).Time)
		}
	}
	return v.Now
}

// awayAfter is the least time that an operation waits for unreachable tellers before members are warned. A teller's
// laptop may be off for a long weekend.
const awayAfter = 4 * 24 * time.Hour
