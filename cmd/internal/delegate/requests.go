package delegate

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/node/outside"
)

// request asks for a step at home that the user may not sign, because they could spend its money. cause is the payment
// that waits for it. Another delegate first gets a week to sign the step, because their computer can check the
// network's books and an approver's cannot.
func (p *pass) request(cause ledger.Payment, b network.RequestBody) {
	people := p.home.State.People
	canSign := func(id record.ID) bool {
		m, _ := people.Members.Get(id)
		return people.InGoodStanding(m) && people.Independent(id, b.To)
	}
	leftToOther := slices.ContainsFunc(p.link.Terms.Delegates, canSign) && !outside.IsLate(cause, p.home.Now)
	hasApprover := network.Request{By: p.home.Me.ID, Body: b}.Approvers(people) != nil
	switch {
	case !people.Has(member.NetworkRequests) || !p.isDelegate() || leftToOther:
		p.unsigned = append(p.unsigned, b.To)
	case hasApprover || b.IsRefund():
		_ = p.sign(p.home, network.KindRequest, b)
	default: // nobody could approve it
		_ = p.sign(p.home, network.KindOnce, network.OnceBody{
			Key: b.Key, From: p.link.Account, Unit: p.link.Terms.Unit, Refusal: network.Closed,
		})
	}
}

// isRefundRequested reports whether a delegate has asked by hand to return a first step. It must not go on then.
func (p *pass) isRefundRequested(first ledger.Payment) bool {
	return slices.ContainsFunc(p.home.State.Network.Requests(p.home.State.People), func(r network.Request) bool {
		return r.Body.IsRefund() && r.Body.Key == first.ID
	})
}
