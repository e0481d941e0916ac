package desk

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/sync/replica"
)

// VoterWait reports whether the sole teller waits for voters before it closes p. Only that teller knows all whom it has
// heard. Other nodes answer from the records that they hold.
func (d *Desk) VoterWait(p proposal.Proposal) (w replica.VoterWait, waits bool) {
	var heard replica.Heard
	if d.IsSoleTeller() {
		heard = d.TellerHeard
	}
	return heard.Wait(d.Coop, p, d.heldByTellers, d.Now)
}

// IsSoleTeller reports whether this device is the only teller.
func (d *Desk) IsSoleTeller() bool {
	tellers := d.State.People.Tellers
	return len(tellers) == 1 && tellers[0] == d.Device
}

// ClosedEarly reports whether the sole teller closed p during its [Desk.VoterWait], and who that was.
func (d *Desk) ClosedEarly(p proposal.Proposal) (teller record.ID, early bool) {
	closing := cmp.Or(d.State.Proposals.PollOf(p.ID).Closed, p.Decided)
	if !d.Coop.ClosedEarly(p.ID, closing) {
		return teller, false
	}
	h := d.Coop.History()
	ref, _ := h.Find(closing)
	person, _ := d.State.People.Person(d.State.People.OwnerOf(h.At(ref).Device))
	return person.ID, true
}

// CheckBallotOffered returns an error if the view is for pages, and the deadline of p and its grace period have passed.
// The rules count a ballot until the tellers close the vote, but that time is for delivering ballots and not for
// casting them.
func (d *Desk) CheckBallotOffered(p proposal.Proposal) error {
	if !d.onPages || !p.TimeOver(d.Now.UnixMilli()) || !d.State.Proposals.Unclosed(p.ID) {
		return nil
	}
	if _, closing, _ := d.ItemTimes(p); d.Now.Before(closing) {
		return nil
	}
	return reason.New("vote/deadline-passed")
}
