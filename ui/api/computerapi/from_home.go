package computerapi

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
)

// The routes for syncing from home.
var (
	FromHomeRoute = api.DeclareQuery(getFromHome, api.Route[api.Nothing, FromHomeResponse]{
		Path: "from-home", Outside: true, Guests: true,
		Does: "get how syncing from home is going",
	})
	SetFromHomeRoute = api.DeclareCall(setFromHome, api.Route[SetFromHomeRequest, api.Nothing]{
		Path: "set-from-home", Acts: true, Outside: true, Guarded: true,
		Does: "turn syncing from home on or off, now and for later starts",
	})
)

type (
	// SetFromHomeRequest turns syncing from home on or off for this co-op on this computer.
	SetFromHomeRequest struct {
		On bool `json:"on"`
		// whether the present network is the user's home, whose router is asked for a port; absent changes nothing
		AtHome *bool `json:"at_home,omitempty"`
	}

	// FromHomeResponse describes how this computer reaches others across the internet.
	FromHomeResponse struct {
		On bool `json:"on"`
		// off, phone, unlisted, stopped, no-udp, searching, silent or listed
		State string `json:"state"`
		// the port on the router: no-home, away, asking, refused, shared, opened or no-router
		Port    string       `json:"port,omitempty"`
		Sync    *api.Check   `json:"sync,omitempty"`   // how it is going
		Router  *api.Check   `json:"router,omitempty"` // what the router has done, once that is known
		Phones  *api.Check   `json:"phones,omitempty"` // whether phones can connect from other networks
		Devices []DevicePath `json:"devices"`          // the other devices of the co-op

		RelayedToday int64 `json:"relayed_today"` // in bytes
		DHTBytes     int64 `json:"dht_bytes"`     // sent and received since the start
	}

	// DevicePath says how a device is connected, or why it is not.
	DevicePath struct {
		Device record.Key `json:"device"`
		// nearby, address, direct or relayed; or else no-note, trying, changes-ports or unanswered
		Way string `json:"way"`
	}
)

func setFromHome(ctx context.Context, s *api.Server, q SetFromHomeRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.SetFromHome(ctx, reach.Choice{On: q.On, Home: q.AtHome})
}

func getFromHome(pr *api.Presenter, _ api.Nothing) (FromHomeResponse, error) {
	s := pr.FromHome()
	out := FromHomeResponse{
		On: s.On, State: string(s.State), Port: string(s.Port), Devices: []DevicePath{},
		RelayedToday: s.RelayedToday, DHTBytes: s.DHTBytes,
	}
	health, says := computer.FromHomeStatus(s)
	out.Sync = pr.Check("from-home", health, says)
	health, says = computer.RouterStatus(s)
	out.Router = pr.Check("router", health, says)
	if state, says := checkPhones(pr.View); says != nil {
		out.Phones = &api.Check{Name: "phones", State: state, Says: pr.Localize(says)}
	}
	for _, p := range s.Peers {
		out.Devices = append(out.Devices, DevicePath{p.Device, string(p.Way)})
	}
	return out, nil
}

// RelayCheck says whether this computer has been reached. It applies only if the computer is set to be a relay.
func RelayCheck(pr *api.Presenter) *api.Check {
	health, says := computer.RelayStatus(pr.FromHome(), pr.Addrs())
	return pr.Check("relay", health, says)
}

// JoinDelayReason says why a computer that asks to join has reached nobody yet, or returns nil.
func JoinDelayReason(pr *api.Presenter) *api.Localized {
	if pr.Joined || len(pr.Peers) > 0 || pr.ShutOut != nil || pr.FromHome == nil {
		return nil
	}
	return pr.Localize(computer.JoinStatus(pr.FromHome()))
}

// checkFromHome mentions that the switch is off only if this computer is alone.
func checkFromHome(v *view.View) (string, *reason.Reason) {
	s := v.FromHome()
	if why := computer.JoinStatus(s); why != nil && len(v.Peers) == 0 {
		return api.CheckUnknown, why
	}
	hasOthers := v.State != nil && v.Known && !peers.IsOnlyUser(v)
	if !s.On && (!hasOthers || len(v.Peers) > 0 || len(v.Addrs()) == 0) {
		return api.CheckUnknown, nil
	}
	health, says := computer.FromHomeStatus(s)
	return api.CheckStates[health], says
}

func checkRouter(v *view.View) (string, *reason.Reason) {
	health, says := computer.RouterStatus(v.FromHome())
	return api.CheckStates[health], says
}

func checkRelay(ctx context.Context, s *api.Server) (string, *reason.Reason) {
	if s.Process.Relaying == nil || !s.Process.Relaying() {
		return api.CheckUnknown, nil
	}
	return checkInView(func(v *view.View) (string, *reason.Reason) {
		health, says := computer.RelayStatus(v.FromHome(), v.Addrs())
		return api.CheckStates[health], says
	})(ctx, s)
}

// checkPhones says whether phones can sync from home, if that matters in this co-op.
func checkPhones(v *view.View) (string, *reason.Reason) {
	s := v.FromHome()
	if s.State == reach.Phone || !peopleapi.NeedsOpenPort(v) {
		return api.CheckUnknown, nil
	}
	health, says := computer.PhoneStatus(s)
	return api.CheckStates[health], says
}

// PhoneLink returns the connection link to this computer, or "" unless the co-op has the phone app and this computer
// an open port. The link reveals the computer's address.
func PhoneLink(pr *api.Presenter) string {
	addr, people := pr.FromHome().Phones.Addr, pr.State.People
	if addr == "" {
		return ""
	}
	return people.Bylaws.AppLink(phoneaddr.Link(people.Coop, people.Name, addr).String())
}
