package outside

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
)

// NeedsHand reports whether no delegate's computer will finish a step, so that m may do it by hand. That is so for
// a group with other software, for a co-op that has gone, and for a late payment after the account was closed.
func NeedsHand(a *coop.Acts, m member.Member, p ledger.Payment, now time.Time) bool {
	if link, _ := a.Network.Link(); p.To == link.Account {
		return link.Closed && IsLate(p, now) && (link.IsDelegate(a.People, m) || a.People.IsOfficer(m))
	}
	payee, _ := a.People.Members.Get(p.To)
	return (p.To == m.ID && !a.Network.Homes.Has(m.ID)) || (payee.Gone() && a.People.IsOfficer(m))
}

// CheckByHand returns an error if the network's books contradict returning a first step, or marking it as arrived.
// seat is the payer's co-op there. cutOff says that this copy of the books will get no more records, so that only
// people can find out how a payment that it shows as passed on has ended.
func CheckByHand(hub *coop.Acts, seat, first record.ID, returns, cutOff bool) error {
	outcome, taken := hub.Network.Outcomes.Get(network.Key(seat, first))
	second, _ := hub.Network.Steps.Get(outcome.Record)
	cameBack := outcome.Refusal != "" || second.Refusal != ""
	switch {
	case !taken || cameBack:
		if !returns {
			return reason.New("outside/not-delivered")
		}
	case second.Finished:
		if returns {
			return reason.New("outside/delivered")
		}
	case returns || !cutOff:
		return reason.New("outside/passed-on")
	}
	return nil
}
