package peers

import (
	"maps"
	"slices"
	"sort"
	"time"

	"coop/crdt/consensus"
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/view"
)

// A journey is the time that records take between a device and most of the tellers, by whatever way. Tellers
// acknowledge an act as soon as they hold it, so every node can read journeys from the timestamps of records. They only
// ever lead to advice.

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

// usualJourney estimates how long records take to a device or from it. byDrive says that it may have to go by drive.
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

// AwaitsJourney reports whether records usually take days here, and the pending acts have waited no longer than that
// explains.
func AwaitsJourney(v *view.View) bool {
	usual := UsualConfirmation(v)
	return usual > 0 && v.Now.Sub(PendingSince(v)) <= usual
}

// awayAfter is the least time that an operation waits for unreachable tellers before members are warned. A teller's
// laptop may be off for a long weekend.
const awayAfter = 4 * 24 * time.Hour

// TellersOverdue reports whether the pending acts have waited long enough for members to be warned unasked.
func TellersOverdue(v *view.View) bool {
	return v.Now.Sub(PendingSince(v)) > awayAfter && !AwaitsJourney(v)
}
