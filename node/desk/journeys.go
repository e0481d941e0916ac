package desk

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/edition"
)

// A journey is the time that an act takes from its author to most of the tellers. Tellers acknowledge an act as soon as
// they hold it, so every node can read journeys from the timestamps of records. They only ever lead to advice.

const (
	journeyDay = 24 * time.Hour // journeys are rounded to days, which hides small differences between clocks

	journeySamples    = 3                // how many of a device's latest acts show what is usual
	maxJourneyRecords = 32               // how many of its latest records are searched for them
	maxJourneyAge     = 180 * journeyDay // older acts say nothing about today
	maxNamedVoters    = 5
	maxGraceDays      = 30 // the limit of [member.GraceDays]
	assumedDriveDays  = 7  // the journey by drive, until one has been measured

	// journeysPerConfirmation is how many journeys an act may wait for tellers who live apart.
	journeysPerConfirmation = 3
)

// usualJourney returns the median of a device's latest journeys in days, and their number.
func (d *Desk) usualJourney(device record.Key, epochs []minutes.Epoch) (days, samples int) {
	h := d.Coop.History()
	tips := h.TipsOf(device)
	if len(tips) != 1 {
		return 0, 0
	}
	var all []int
	for n, ref := 0, tips[0]; n < maxJourneyRecords && ref != history.None && len(all) < journeySamples; n++ {
		if days, ok := d.journeyOf(ref, epochs); ok {
			all = append(all, days)
		}
		ref = h.At(ref).Prev
	}
	if len(all) == 0 {
		return 0, 0
	}
	slices.Sort(all)
	return all[len(all)/2], len(all)
}

// journeyOf returns the journey of a record in days, if it is a recent act that has reached the tellers of its time.
func (d *Desk) journeyOf(ref history.Ref, epochs []minutes.Epoch) (days int, ok bool) {
	h := d.Coop.History()
	at := h.At(ref)
	if at.Kind == coop.KindAck || document.Creates(at.Kind) || document.Edits(at.Kind) {
		return 0, false
	}
	written := time.UnixMilli(at.Time)
	if d.Now.Sub(written) > maxJourneyAge {
		return 0, false
	}
	for len(epochs) > 1 && d.inPast(at.ID, epochs[len(epochs)-1].Anchor) {
		epochs = epochs[:len(epochs)-1]
	}
	tellers := epochs[len(epochs)-1].Tellers
	var delays []time.Duration
	for _, teller := range tellers {
		if since, held := d.Coop.HeldSince(teller, at.ID); held {
			delays = append(delays, max(since.Sub(written), 0))
		}
	}
	if len(delays) <= len(tellers)/2 {
		return 0, false
	}
	slices.Sort(delays)
	return int(delays[len(tellers)/2].Round(journeyDay) / journeyDay), true
}

// memberJourney is [Desk.usualJourney] for the quickest device of a member.
func (d *Desk) memberJourney(m member.Member, epochs []minutes.Epoch) (days, samples int) {
	for _, device := range m.Devices {
		if usual, n := d.usualJourney(device, epochs); n > 0 && (samples == 0 || usual < days) {
			days, samples = usual, n
		}
	}
	return days, samples
}

// onlyByFile reports whether this node syncs by file, and has never been connected to a member's devices.
func (d *Desk) onlyByFile(m member.Member) bool {
	return d.ByFile && len(m.Devices) > 0 && !slices.ContainsFunc(m.Devices, func(device record.Key) bool {
		return device == d.Device || d.Connected(device) || !d.Parted[device].IsZero()
	})
}

// SlowVoters warns if some votes on a new proposal may arrive after its close, and suggests a grace period. The
// proposal takes one journey to reach a voter, and the vote another. It returns nil if there is time for both.
func (d *Desk) SlowVoters(p proposal.Proposal, poll proposal.Poll) *reason.Reason {
	people := d.State.People
	setsGrace := func(e proposal.Effect) bool { return e.Kind == proposal.EffectBylaw && e.Name == member.GraceDays }
	if d.Sample || !edition.Of(people).Decisions.Polls || poll.Procedure.InRoom ||
		slices.ContainsFunc(p.Effects, setsGrace) {
		return nil
	}
	open := int(time.UnixMilli(p.Over(people, d.Now.UnixMilli())).Sub(d.Now).Round(journeyDay) / journeyDay)
	grace, epochs := int(people.Bylaws.Number(member.GraceDays)), d.Coop.Minutes().Epochs()
	var slow, unknown []record.ID
	journeys := map[record.ID]int{}
	for _, id := range p.Voters {
		m, _ := people.Members.Get(id)
		switch days, samples := d.memberJourney(m, epochs); {
		case days > 0 && (2*days > open+grace || (2*days == open && grace == 0)):
			slow, journeys[id] = append(slow, id), days
		case samples < journeySamples && d.onlyByFile(m):
			unknown = append(unknown, id)
		}
	}
	switch {
	case len(slow) > 0:
		slices.SortStableFunc(slow, func(a, b record.ID) int { return cmp.Compare(journeys[b], journeys[a]) })
		days := journeys[slow[0]]
		helps := min(max(days, 2*days-open), maxGraceDays)
		return reason.New("journey/slow-voters", slow[:min(len(slow), maxNamedVoters)], days, helps)
	case len(unknown) > 0 && grace == 0 && 2*assumedDriveDays >= open:
		return reason.New("journey/voters-by-drive", unknown[:min(len(unknown), maxNamedVoters)], assumedDriveDays)
	}
	return nil
}

// awaitsDrive reports whether the pending acts have waited no longer than is usual where records travel by drive.
func (d *Desk) awaitsDrive() bool {
	days, samples := d.usualJourney(d.Device, d.Coop.Minutes().Epochs())
	if samples < journeySamples {
		days = 0
	}
	if d.ByFile {
		days = max(days, assumedDriveDays)
	}
	return days > 0 && d.Now.Sub(d.pendingSince()) <= time.Duration(days)*journeysPerConfirmation*journeyDay
}

// VotedLate reports whether the user's last open vote on p came too late to count, and did not repeat one that counts.
func (d *Desk) VotedLate(p proposal.Proposal) bool {
	s := d.State.Proposals
	b, _ := s.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: d.Me.ID})
	if len(b.Votes) == 0 {
		return false
	}
	last := b.Votes[len(b.Votes)-1]
	if !last.Late || d.signsForBoard(p, last) {
		return false
	}
	counted, voted := s.Voted(p.ID, d.Me.ID)
	return !voted || !slices.Equal(s.MarkingOf(counted).Marks, s.MarkingOf(last).Marks)
}

// signsForBoard reports whether a late vote on p still serves as a director's signature.
func (d *Desk) signsForBoard(p proposal.Proposal, late proposal.Vote) bool {
	s := d.State.Proposals
	poll := s.PollOf(p.ID)
	if !poll.BoardItem(p) {
		return false
	}
	confirms := d.ConfirmsForBoard(p, d.Me.ID, late) &&
		(p.Status != proposal.StatusRejected || poll.End == proposal.EndUnsigned)
	return confirms || !poll.Board.Applies
}
