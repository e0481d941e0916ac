package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

type (
	// ProxiesResponse lists the proxies in force.
	ProxiesResponse struct {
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
		Waits    *Localized `json:"waits,omitempty"`    // what its confirmation is waiting for
	}
)

func listProxies(pr *Presenter, _ Nothing) (ProxiesResponse, error) {
	out := ProxiesResponse{Max: int(pr.State.People.Bylaws.Number(member.ProxyMax)), Proxies: []Proxy{}}
	for _, g := range pr.State.Proposals.Grants.All() {
		if pr.State.Proposals.Lapsed(g) {
			continue
		}
		shown := Proxy{
			Grantor: pr.who(g.Grantor), Holder: pr.who(g.Holder), Proposal: pr.decision(g.Scope),
			Waits: pr.pendingReason(g.Record),
		}
		if shown.Proposal == nil {
			shown.Meeting = idOf(g.Scope)
		}
		out.Proxies = append(out.Proxies, shown)
		if g.Grantor == pr.Me.ID {
			out.Mine = &shown
		}
	}
	return out, nil
}
