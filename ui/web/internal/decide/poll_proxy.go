package decide

import (
	"cmp"
	"slices"
	"strings"

	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// proxiesPage lists the proxies in force, and lets the user give one. The query parameters "proposal" and "meeting"
// suggest a limit for it.
type proxiesPage struct {
	decideapi.ProxiesResponse
	Holders  []api.Who                  // the members who can hold the user's proxy
	Open     []decideapi.Proposal       // the open proposals in which proxies count
	Meetings []decideapi.MeetingSummary // the meetings that are not over
	Scope    string                     // the suggested value of the field "scope"
}

// The value of the field "scope" is empty, or one of these prefixes and an ID.
const proposalScope, meetingScope = "proposal:", "meeting:"

func showProxies(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d := proxiesPage{Scope: proposalScope + r.Query("proposal")}
	if id := r.Query("meeting"); id != "" {
		d.Scope = meetingScope + id
	}
	var meetingsErr error
	d.Meetings, meetingsErr = openMeetings(pr)
	all, err := decideapi.ProxiesRoute.Answer(pr, api.Nothing{})
	members, membersErr := shared.FullMembers(pr)
	open, openErr := decideapi.ProposalsRoute.Answer(pr,
		decideapi.ProposalsRequest{Status: "open", Page: api.Page{Limit: proposalsPerPage}})
	d.ProxiesResponse = all
	d.Holders = slices.DeleteFunc(members, func(w api.Who) bool { return w.ID == pr.Me.ID })
	noProxies := func(p decideapi.Proposal) bool { return p.Poll == nil || p.Poll.MaxProxy == 0 }
	d.Open = slices.DeleteFunc(open.Proposals, noProxies)
	out := kit.Page{Template: "proxy", Title: "Proxies", Data: d, Live: "mine proxies"}
	return out, cmp.Or(err, meetingsErr, membersErr, openErr)
}

func giveProxy(r *kit.Request) (string, error) {
	cmd := decide.SetProxy{Holder: r.Typed("who")}
	if id, ok := strings.CutPrefix(r.Typed("scope"), meetingScope); ok {
		cmd.Meeting = id
	} else {
		cmd.Proposal = strings.TrimPrefix(id, proposalScope)
	}
	return r.Sign(cmd)
}
