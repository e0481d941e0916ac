package decideapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/ui/api"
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
		Grantor  api.Who        `json:"grantor"`
		Holder   api.Who        `json:"holder"`
		Proposal *api.Decision  `json:"proposal,omitempty"` // set if it is limited to this proposal
		Meeting  *record.ID     `json:"meeting,omitempty"`  // set if it is limited to this meeting
		Waits    *api.Localized `json:"waits,omitempty"`    // what its confirmation is waiting for
	}
)

func listProxies(pr *api.Presenter, _ api.Nothing) (ProxiesResponse, error) {
	out := ProxiesResponse{Max: int(pr.State.People.Bylaws.Number(member.ProxyMax)), Proxies: []Proxy{}}
	for _, g := range pr.State.Proposals.Grants.All() {
		if pr.State.Proposals.Lapsed(g) {
			continue
		}
		shown := Proxy{
			Grantor: pr.Who(g.Grantor), Holder: pr.Who(g.Holder), Proposal: pr.Decision(g.Scope),
			Waits: pr.PendingReason(g.Record),
		}
		if shown.Proposal == nil {
			shown.Meeting = api.OptionalID(g.Scope)
		}
		out.Proxies = append(out.Proxies, shown)
		if g.Grantor == pr.Me.ID {
			out.Mine = &shown
		}
	}
	return out, nil
}
