package computerapi

import (
	"cmp"
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/computer"
	"coop/node/view"
	"coop/ui/api"
)

// hostingCommands lists the commands for the always-on node.
var hostingCommands = []api.CommandSpec{
	api.DeclareCommand[computer.AddHost]("add-host", "propose a computer as the always-on node"),
	api.DeclareCommand[computer.RemoveHost]("remove-host", "propose to remove the always-on node"),
}

// The endpoints for the always-on node.
var (
	HostRoute = api.DeclareQuery(getHost, api.Route[api.Nothing, HostResponse]{
		Path: "host", Guests: true,
		Does: "describe the always-on node",
	})

	ConnectHostRoute = api.DeclareCall(connectHost, api.Route[ConnectHostRequest, ConnectHostResponse]{
		Path: "connect-host", Acts: true,
		Does: "connect to a computer that is to become the always-on node",
	})
)

type (
	// HostResponse describes the co-op's always-on node.
	HostResponse struct {
		Name      string           `json:"name"`               // its domain name, or empty if there is none
		Node      *api.Who         `json:"node,omitempty"`     // the archive that it is
		Connected bool             `json:"connected"`          // whether this device is connected to it, or is it
		Teller    bool             `json:"teller"`             // whether it is a teller
		App       bool             `json:"app"`                // whether it is the address of the phone app
		Powers    []*api.Localized `json:"powers"`             // what whoever controls it could do
		Proposal  *record.ID       `json:"proposal,omitempty"` // an open proposal to add, replace or remove it
		// a warning that the served phone app is not the one that came with this program
		AppDiffers *api.Localized `json:"app_differs,omitempty"`
		// what fails in its background, as it last reported to this device; only admins are told
		Faults []*api.Localized `json:"faults,omitempty"`
	}

	// ConnectHostRequest names a computer that was set up as an always-on node.
	ConnectHostRequest struct {
		Name string `json:"name"` // its domain name
	}

	// ConnectHostResponse describes the computer that answered.
	ConnectHostResponse struct {
		Name   string     `json:"name"`
		Device record.Key `json:"device"`
		Code   string     `json:"code"` // the verification code, which must be the one that the computer printed
		App    bool       `json:"app"`  // whether it serves the phone app
	}
)

func getHost(pr *api.Presenter, _ api.Nothing) (HostResponse, error) {
	people := pr.State.People
	out := HostResponse{Name: people.Bylaws.Text(member.HostName), AppDiffers: pr.Localize(pr.AppDiffers)}
	out.Faults = api.AppendEach(nil, computer.HostFaults(pr.View), pr.Localize)
	out.App = people.Bylaws.Text(member.AppAddress) == computer.AppAddressAt(out.Name)
	if m, ok := computer.AlwaysOn(pr.View); ok {
		out.Node, out.Teller = new(pr.Who(m.ID)), people.IsTeller(m.ID)
		out.Connected = computer.HostAway(pr.View) == nil
	}
	out.Powers = api.NonNil(hostPowers(pr, []proposal.Effect{
		{Kind: proposal.EffectBylaw, Name: member.HostName, Text: out.Name},
		{Kind: proposal.EffectTellers, Keys: people.Tellers},
	}))
	for _, p := range pr.OpenProposals() {
		if _, ok := computer.ClauseSetBy(p.Effects, member.HostName); ok {
			out.Proposal = api.OptionalID(p.ID)
		}
	}
	return out, nil
}

func hostPowers(pr *api.Presenter, effects []proposal.Effect) []*api.Localized {
	return api.AppendEach(nil, computer.HostPowers(pr.View, effects), pr.Localize)
}

func connectHost(ctx context.Context, s *api.Server, q ConnectHostRequest) (out ConnectHostResponse, err error) {
	var unable error
	unread := s.Node.Read(ctx, func(v *view.View) {
		unable = v.NotIn
		if v.Me.ID != (record.ID{}) {
			unable = v.CheckNewWork()
		}
	})
	out.Name, err = member.TidyHostName(q.Name)
	if err := cmp.Or(unread, unable, err); err != nil {
		return out, err
	}
	if s.Process.Hosting == nil {
		return out, reason.New("node/no-network")
	}
	var addr string
	if addr, out.App, err = s.Process.Hosting.FindHost(ctx, out.Name); err == nil {
		out.Device, out.Code, err = s.Node.MeetHost(ctx, out.Name, addr)
	}
	return out, err
}

// hostedAt returns the value of a clause that names a site, or "" if there is nothing that this process can check.
func hostedAt(ctx context.Context, s *api.Server, clause string) string {
	var text string
	err := s.Node.Read(ctx, func(v *view.View) {
		if v.State != nil && v.Known {
			text = v.State.People.Bylaws.Text(clause)
		}
	})
	if err != nil || s.Process.Hosting == nil {
		return ""
	}
	return text
}

func checkHost(ctx context.Context, s *api.Server) (string, *reason.Reason) {
	name := hostedAt(ctx, s, member.HostName)
	if name == "" {
		return "", nil
	}
	switch err := s.Process.Hosting.CheckHost(ctx, name); {
	case reason.Is(err, "host/forward"): // they may have been forwarded by hand
		return api.CheckUnknown, reason.Of(err)
	case err != nil:
		return api.CheckIll, reason.Of(err)
	}
	return api.CheckWell, reason.New("host/answers", name)
}

// checkUpkeep names the most urgent failure that the always-on node has reported.
func checkUpkeep(v *view.View) (string, *reason.Reason) {
	if v.State == nil {
		return "", nil
	}
	if faults := computer.HostFaults(v); faults != nil {
		return api.CheckIll, faults[0]
	}
	return "", nil
}

func checkApp(ctx context.Context, s *api.Server) (string, *reason.Reason) {
	address := hostedAt(ctx, s, member.AppAddress)
	if address == "" {
		return "", nil
	}
	switch err := s.Process.Hosting.CompareApp(ctx, address); {
	case reason.Is(err, "host/app-differs"):
		return api.CheckIll, reason.Of(err)
	case err != nil:
		return api.CheckUnknown, reason.Of(err)
	}
	return api.CheckWell, reason.New("host/app-same", address)
}
