package api

import (
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/fromhome/reach"
)

// The routes for syncing from home.
var (
	FromHomeRoute = query(getFromHome, Route[Nothing, FromHomeResponse]{
		Path: "from-home", Outside: true, Guests: true,
		Does: "get how syncing from home is going",
	})
	SetFromHomeRoute = call((*Server).setFromHome, Route[SetFromHomeRequest, Nothing]{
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
		Sync    *Check       `json:"sync,omitempty"`   // how it is going
		Router  *Check       `json:"router,omitempty"` // what the router has done, once that is known
		Phones  *Check       `json:"phones,omitempty"` // whether phones can connect from other networks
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

func (s *Server) setFromHome(ctx context.Context, q SetFromHomeRequest) (Nothing, error) {
	return Nothing{}, s.node.SetFromHome(ctx, reach.Choice{On: q.On, Home: q.AtHome})
}

func getFromHome(pr *Presenter, _ Nothing) (FromHomeResponse, error) {
	s := pr.FromHome()
	out := FromHomeResponse{
		On: s.On, State: string(s.State), Port: string(s.Port), Devices: []DevicePath{},
		RelayedToday: s.RelayedToday, DHTBytes: s.DHTBytes,
	}
	health, says := computer.FromHome(s)
	out.Sync = pr.check("from-home", health, says)
	health, says = computer.Router(s)
	out.Router = pr.check("router", health, says)
	if state, says := checkPhones(pr.View); says != nil {
		out.Phones = &Check{"phones", state, pr.localize(says)}
	}
	for _, p := range s.Peers {
		out.Devices = append(out.Devices, DevicePath{p.Device, string(p.Way)})
	}
	return out, nil
}

// RelayCheck says whether this computer has been reached. It applies only if the computer is set to be a relay.
func (pr *Presenter) RelayCheck() *Check {
	health, says := computer.Relay(pr.FromHome(), pr.Addrs())
	return pr.check("relay", health, says)
}

var checkStates = map[computer.Health]string{
	computer.Well: CheckWell, computer.Ill: CheckIll, computer.Unknown: CheckUnknown,
}

// check returns nil if there is nothing to say.
func (pr *Presenter) check(name string, health computer.Health, says *reason.Reason) *Check {
	if says == nil {
		return nil
	}
	return &Check{name, checkStates[health], pr.localize(says)}
}

// InvitationFromAfar says whether an invitation that was made here can be used from another network. It returns nil
// if there is nothing to add, because the code names a computer that is reached without syncing from home.
func (pr *Presenter) InvitationFromAfar(i member.Invite) *Check {
	s := pr.FromHome()
	switch {
	case phoneaddr.In(i) != "":
		return pr.check("invitation", computer.Unknown, reason.New("afar/invite-has-address"))
	case s.State == reach.Phone:
		return nil
	case !s.On && len(pr.Addrs()) == 0:
		return nil // the node is not running, which is said elsewhere
	}
	health, says := computer.Inviting(s, pr.FromAfar(i))
	if health == computer.Ill && pr.namesReachedComputer(s, i) {
		return nil
	}
	return pr.check("invitation", health, says)
}

// namesReachedComputer reports whether a code has the address of the always-on node, or a public address of a relay
// that serves this computer, or of this computer after it was reached.
func (pr *Presenter) namesReachedComputer(s reach.Status, i member.Invite) bool {
	if pr.State.People.Bylaws.Text(member.HostName) != "" {
		return true
	}
	reached := pr.Relays()
	if !s.ReachedFromAfar.IsZero() {
		reached = slices.Concat(reached, pr.Addrs())
	}
	return slices.ContainsFunc(i.Addrs, func(a string) bool { return reach.IsPublic(a) && slices.Contains(reached, a) })
}

// joining says why a computer that asks to join has reached nobody yet, or returns nil.
func (pr *Presenter) joining() *Localized {
	if pr.Joined || len(pr.Peers) > 0 || pr.ShutOut != nil || pr.FromHome == nil {
		return nil
	}
	return pr.localize(computer.Joining(pr.FromHome()))
}

// checkFromHome mentions that the switch is off only if this computer is alone.
func checkFromHome(v *view.View) (string, *reason.Reason) {
	s := v.FromHome()
	if why := computer.Joining(s); why != nil && len(v.Peers) == 0 {
		return CheckUnknown, why
	}
	hasOthers := v.State != nil && v.Known && !peers.Solitary(v)
	if !s.On && (!hasOthers || len(v.Peers) > 0 || len(v.Addrs()) == 0) {
		return CheckUnknown, nil
	}
	health, says := computer.FromHome(s)
	return checkStates[health], says
}

func checkRouter(v *view.View) (string, *reason.Reason) {
	health, says := computer.Router(v.FromHome())
	return checkStates[health], says
}

func (s *Server) checkRelay(ctx context.Context) (string, *reason.Reason) {
	if s.process.Relaying == nil || !s.process.Relaying() {
		return CheckUnknown, nil
	}
	return checkInView(func(v *view.View) (string, *reason.Reason) {
		health, says := computer.Relay(v.FromHome(), v.Addrs())
		return checkStates[health], says
	})(s, ctx)
}
