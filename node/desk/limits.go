package desk

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/sync/replica"
)

// Limits returns the limits that the user has reached, each as the error that it would cause.
func (d *Desk) Limits() (all []*reason.Reason) {
	if d.Me.ID == (record.ID{}) {
		return nil
	}
	if err := d.Coop.Backlogged(d.Device); err != nil {
		all = append(all, reason.Of(err))
	}
	if n, _ := d.State.Proposals.Open.Get(d.Me.ID); n >= proposal.MaxOpen {
		all = append(all, reason.New("proposal/many-open", d.Me.ID, n))
	}
	if n, _ := d.State.Ledger.Begun.Get(d.Me.ID); n >= ledger.MaxWaiting {
		all = append(all, reason.New("payment/many-waiting", n, d.Me.ID))
	}
	if len(d.Me.Devices) >= member.MaxDevices {
		all = append(all, reason.New("device/too-many", d.Me.ID, member.MaxDevices))
	}
	if len(d.Me.Carries) >= member.MaxCarried && d.State.People.Carried.Has(d.Me.Carries[0]) {
		all = append(all, reason.New("card/many-carried", member.MaxCarried))
	}
	if i := slices.IndexFunc(d.Peers, func(p replica.Peer) bool { return p.Delays }); i >= 0 {
		all = append(all, reason.New("staging/yours", d.Peers[i].Device))
	}
	return all
}
