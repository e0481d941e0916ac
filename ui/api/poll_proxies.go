package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

type (
	// ProxiesA lists the proxies in force.
	ProxiesA struct {
		Max     int     `json:"max"`            // how many one member may hold; 0 if the bylaws allow none
		Mine    *Proxy  `json:"mine,omitempty"` // the one that this node's member has granted
		Proxies []Proxy `json:"proxies"`
	}

	// Proxy lets the holder's ballot count for the grantor, if the grantor does not vote.
	Proxy struct {
		Grantor  Who        `json:"grantor"`
		Holder   Who        `json:"holder"`
		Proposal *Decision  `json:"proposal,omitempty"` // set if it is limited to this proposal
		Meeting  *record.ID `json:"meeting,omitempty"`  // set if it is limited to this meeting
		Waits    *Said      `json:"waits,omitempty"`    // what its confirmation is waiting for
	}
)

func listProxies(v *View, _ Nothing) (ProxiesA, error) {
	out := ProxiesA{Max: int(v.State.People.Bylaws.Number(member.ProxyMax)), Proxies: []Proxy{}}
	for _, g := range v.State.Proposals.Grants.All() {
		if v.State.Proposals.Lapsed(g) {
			continue
		}
		shown := Proxy{
			Grantor: v.who(g.Grantor), Holder: v.who(g.Holder), Proposal: v.decision(g.Scope),
			Waits: v.pendingReason(g.Record),
		}
		if shown.Proposal == nil {
			shown.Meeting = idOf(g.Scope)
		}
		out.Proxies = append(out.Proxies, shown)
		if g.Grantor == v.Me.ID {
			out.Mine = &shown
		}
	}
	return out, nil
}
