package replica

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/proposal"
	"coop/crdt/record"
)

// maxVoterWait is how long after a deadline a sole teller waits to hear from the other voters. Nobody else can
// confirm their votes, so its close would make all of them late. See docs/protocol/state.md, "Deadlines".
const maxVoterWait = 7 * 24 * time.Hour

// activeVoterFor is how long after their latest record a sole teller still expects to hear from a voter.
const activeVoterFor = 30 * 24 * time.Hour

// AwaitedVoters returns the people for whom a sole teller waits before it closes p: the other voters and those who may
// vote for them. It must hear from one of them, and most active voters must have voted or been heard. The list is
// empty if p closes without such a wait.
func AwaitedVoters(s *coop.State, p proposal.Proposal) (people []record.ID) {
	item, _ := s.Proposals.Items.Get(p.ID)
	endsEarly := item.Close.Agreed() || s.Proposals.AllVoted(p, s.Proposals.PollOf(p.ID))
	if len(s.People.Tellers) != 1 || !s.Proposals.Unclosed(p.ID) || endsEarly {
		return nil
	}
	teller, _ := s.People.Author(s.People.Tellers[0])
	for _, voter := range p.Voters {
		if m, _ := s.People.Members.Get(voter); m.WithoutDevice() && !m.Gone() {
			people = append(people, s.HelpersOf(voter)...)
		} else if !m.Gone() {
			people = append(people, voter)
		}
	}
	return slices.DeleteFunc(record.SortIDs(people), func(id record.ID) bool { return id == teller.ID })
}

// withoutUnheardCloses removes the closes that wait for other voters from due records. It also returns their number.
func (r *Replica) withoutUnheardCloses(due []coop.Automatic, now time.Time) (rest []coop.Automatic, withheld int) {
	waits := func(id record.ID) bool {
		wait := r.cfg.CatchUp && r.awaitVoters(id, now)
		if wait {
			withheld++
		}
		return wait
	}
	for _, a := range due {
		var batch proposal.CloseBody
		var single proposal.ClosePollBody
		switch {
		case a.Kind == proposal.KindClose && record.Unmarshal(a.Body, &batch) == nil:
			batch.Proposals = slices.DeleteFunc(batch.Proposals, waits)
			if len(batch.Proposals) == 0 {
				continue
			}
			a.Body = record.Marshal(batch)
		case a.Kind == proposal.KindClosePoll && record.UnmarshalFields(a.Body, &single, r.coop.People().Rules) == nil:
			if waits(single.Poll) {
				continue
			}
		}
		rest = append(rest, a)
	}
	return rest, withheld
}

// awaitVoters reports whether the due close of a proposal must still wait. If so, it pulls from the connected peers
// who have not been heard yet.
func (r *Replica) awaitVoters(id record.ID, now time.Time) bool {
	s := r.coop.State()
	p, _ := s.Proposals.Proposals.Get(id)
	voters := AwaitedVoters(s, p)
	if len(voters) == 0 {
		return false
	}
	millis, _ := s.Proposals.ClosingTime(s.People, p, func(id record.ID) (int64, bool) {
		return r.HeldSince(id, now).UnixMilli(), true
	})
	deadline := time.UnixMilli(millis)
	sinceDeadline := func(t time.Time) bool { return !t.Before(deadline) && !t.After(now) }
	if now.Sub(deadline) >= maxVoterWait || sinceDeadline(r.cfg.FileRead) {
		return false
	}
	informed := func(device record.Key) bool {
		owner, err := s.People.Author(device)
		return err == nil && (slices.Contains(voters, owner.ID) || s.People.IsArchive(device))
	}
	for device, at := range r.duty.catchUp.pulledAt {
		if sinceDeadline(at) && s.People.IsArchive(device) {
			return false
		}
	}
	// A record shows what its author held when writing it, as a pull does. So people can be heard through others.
	heardOn := func(device record.Key) bool {
		return sinceDeadline(r.duty.catchUp.pulledAt[device]) || sinceDeadline(r.lastWrote(device))
	}
	heard := func(person record.ID) bool {
		m, _ := s.People.Members.Get(person)
		return slices.ContainsFunc(m.Devices, heardOn)
	}
	if slices.ContainsFunc(voters, heard) && r.mostVotersAnswered(p, heard, now) {
		return false
	}
	for _, id := range r.sessionIDs() {
		if peer := r.sessions[id]; !peer.pulling && informed(peer.device) && !heardOn(peer.device) {
			r.pull(id)
		}
	}
	return true
}

// mostVotersAnswered reports whether more than half of the active voters of p have a ballot here or were heard. A voter
// is active for [activeVoterFor] after joining or writing a record. The teller needs no word from itself.
func (r *Replica) mostVotersAnswered(p proposal.Proposal, heard func(record.ID) bool, now time.Time) bool {
	s := r.coop.State()
	teller, _ := s.People.Author(s.People.Tellers[0])
	wroteLately := func(device record.Key) bool { return now.Sub(r.lastWrote(device)) < activeVoterFor }
	var active, answered int
	for _, voter := range p.Voters {
		m, _ := s.People.Members.Get(voter)
		joinedLately := len(m.Devices) > 0 && now.Sub(time.UnixMilli(m.Since)) < activeVoterFor
		isActive := joinedLately || slices.ContainsFunc(m.Devices, wroteLately)
		if m.Gone() || !isActive {
			continue
		}
		active++
		if _, voted := s.Proposals.Voted(p.ID, voter); voted || voter == teller.ID || heard(voter) {
			answered++
		}
	}
	return active == 0 || 2*answered > active
}

// lastWrote returns the time that a device's latest record states, or zero if none is here.
func (r *Replica) lastWrote(device record.Key) time.Time {
	h := r.coop.History()
	tips := h.TipsOf(device)
	if len(tips) == 0 {
		return time.Time{}
	}
	return time.UnixMilli(h.At(tips[0]).Time)
}

// holdBack returns those of the due records that need not wait for others, and when to ask again. The argument next
// is when more records become due, or zero.
func (r *Replica) holdBack(due []coop.Automatic, now, next time.Time) ([]coop.Automatic, time.Time) {
	if again, wait := r.catchingUp(now); wait {
		return nil, again
	}
	c := &r.duty.catchUp
	before := c.withheld
	due, c.withheld = r.withoutUnheardCloses(due, now)
	if c.withheld < before { // more peers or files may follow the first
		c.until = now.Add(maxCatchUp)
		c.pulled = true
		c.heard = now
		return nil, now.Add(dueCheckInterval)
	}
	if again := now.Add(pullEvery); c.withheld > 0 && (!next.After(now) || next.After(again)) {
		next = again
	}
	return due, next
}
