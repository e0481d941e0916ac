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
func (v *View) VoterWait(p proposal.Proposal) (w replica.VoterWait, waits bool) {
	var heard replica.Heard
	if v.IsSoleTeller() {
		heard = v.TellerHeard
	}
	return heard.Wait(v.Coop, p, v.heldByTellers, v.Now)
}

// IsSoleTeller reports whether this device is the only teller.
func (v *View) IsSoleTeller() bool {
	tellers := v.State.People.Tellers
	return len(tellers) == 1 && tellers[0] == v.Device
}

// ClosedEarly reports whether the sole teller closed p during its [View.VoterWait], and who that was.
func (v *View) ClosedEarly(p proposal.Proposal) (teller record.ID, early bool) {
	closing := cmp.Or(v.State.Proposals.PollOf(p.ID).Closed, p.Decided)
	if !v.Coop.ClosedEarly(p.ID, closing) {
		return teller, false
	}
	h := v.Coop.History()
	ref, _ := h.Find(closing)
	person, _ := v.State.People.Person(v.State.People.OwnerOf(h.At(ref).Device))
	return person.ID, true
}

// CheckBallotOffered returns an error if the view is for pages, and the deadline of p and its grace period have passed.
// The rules count a ballot until the tellers close the vote, but that time is for delivering ballots and not for
// casting them.
func (v *View) CheckBallotOffered(p proposal.Proposal) error {
	if !v.OnPages() || !p.TimeOver(v.Now.UnixMilli()) || !v.State.Proposals.Unclosed(p.ID) {
		return nil
	}
	if _, closing, _ := v.ItemTimes(p); v.Now.Before(closing) {
		return nil
	}
	return reason.New("vote/deadline-passed")
}
