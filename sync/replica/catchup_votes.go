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

// AwaitedVoters returns the people from one of whom a sole teller must hear before it closes p: the other voters and
// those who may vote for them. The list is empty if p closes without such a wait.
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
			if batch.Proposals = slices.DeleteFunc(batch.Proposals, waits); len(batch.Proposals) == 0 {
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
// whose answer would end the wait.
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
		if sinceDeadline(at) && informed(device) {
			return false
		}
	}
	for _, id := range r.sessionIDs() {
		if peer := r.sessions[id]; !peer.pulling && informed(peer.device) {
			r.pull(id)
		}
	}
	return true
}

// holdBack returns those of the due records that need not wait for others, and when to ask again. The argument next
// is when more records become due, or zero.
func (r *Replica) holdBack(due []coop.Automatic, now, next time.Time) ([]coop.Automatic, time.Time) {
	if again, wait := r.catchingUp(now); wait {
		return nil, again
	}
	c := &r.duty.catchUp
	before := c.withheld
	if due, c.withheld = r.withoutUnheardCloses(due, now); c.withheld < before {
		c.until, c.pulled, c.heard = now.Add(maxCatchUp), true, now // more peers or files may follow the first
		return nil, now.Add(dueCheckInterval)
	}
	if again := now.Add(pullEvery); c.withheld > 0 && (!next.After(now) || next.After(again)) {
		next = again
	}
	return due, next
}
