package rendezvous

import (
	"context"
	"net/netip"
	"time"

	"coop/sync/fromhome/reach"
)

const (
	renewPortEvery = time.Minute      // a router that restarts forgets its ports
	askAgainEvery  = 10 * time.Minute // after a refusal
)

// portState holds the facts that decide whether and how the router is asked.
type portState struct {
	local   netip.AddrPort
	seenIP  netip.Addr
	home    string
	isKnown bool // whether [run.port] is about this state
}

func (r *run) portState() portState {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.isActive() {
		return portState{}
	}
	return portState{r.local.V4, r.seen.addr.Addr(), r.memory.Home, r.port != reach.PortNotAsked}
}

// keepPortOpen has the router at home forward QUIC's port until ctx ends. It waits for the DHT to see this computer at
// a public address, without which nobody could use the port.
func (r *run) keepPortOpen(ctx context.Context) {
	var last portState
	var askedAt time.Time
	var pause time.Duration
	var held lease
	for ; ctx.Err() == nil; sleep(ctx, stepEvery, nil) {
		r.recognizeHome()
		now := r.portState()
		if now == last && since(askedAt) < pause {
			continue
		}
		result, atHome := r.askRouter(ctx, now, &held)
		r.notePort(now, result, atHome)
		last = now
		last.isKnown = result != reach.PortNotAsked
		askedAt = wallNow()
		pause = renewPortEvery
		if result == reach.PortRefused || result == reach.PortShared {
			pause = askAgainEvery
		}
	}
	held.end(r.cfg.Router.Identity())
}

// recognizeHome completes the user's choice of a network whose router was not known at that moment.
func (r *run) recognizeHome() {
	r.mu.Lock()
	pending := r.adoptHome && r.seen.addr.IsValid()
	r.mu.Unlock()
	if !pending {
		return
	}
	identity := r.cfg.Router.Identity()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.adoptHome {
		r.memory.Home = identity
		r.adoptHome = false
	}
}

// A lease is a port that a router has opened.
type lease struct {
	router  string
	release func()
}

// end closes the port, unless another router has taken the place of the one that opened it.
func (l *lease) end(presentRouter string) {
	if l.release != nil && l.router == presentRouter {
		l.release()
	}
	*l = lease{}
}

// askRouter opens, renews or closes the port, as the state requires.
func (r *run) askRouter(ctx context.Context, s portState, held *lease) (result reach.Port, atHome bool) {
	router := r.cfg.Router.Identity()
	atHome = s.home != "" && router == s.home
	switch {
	case s.seenIP.IsValid() && s.seenIP == s.local.Addr():
		result = reach.PortNotNeeded
	case !reach.IsPublicIP(s.seenIP):
		result = reach.PortNotAsked
	case s.home == "":
		result = reach.PortNoHome
	case !atHome:
		result = reach.PortAway
	default:
		return r.forwardPort(ctx, s, held), true
	}
	held.end(router)
	return result, atHome
}

func (r *run) forwardPort(ctx context.Context, s portState, held *lease) reach.Port {
	if held.release == nil {
		r.mu.Lock()
		if r.port != reach.PortRefused && r.port != reach.PortShared {
			r.port = reach.PortAsking
		}
		r.mu.Unlock()
	}
	outside, release := r.cfg.Router.Forward(ctx, s.local.Port())
	r.mu.Lock()
	r.routerAnswered = outside.IsValid()
	r.mu.Unlock()
	if release != nil {
		*held = lease{s.home, release}
	}
	switch {
	case outside.IsValid() && !outside.IsUnspecified() && outside != s.seenIP:
		held.end(s.home)
		return reach.PortShared
	case release == nil:
		return reach.PortRefused
	}
	return reach.PortOpened
}

// notePort records the router's answer, unless the computer has moved meanwhile.
func (r *run) notePort(s portState, result reach.Port, atHome bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.local.V4 == s.local && r.seen.addr.Addr() == s.seenIP {
		r.port = result
		r.atHome = atHome
		r.wakeNotes()
	}
}

// updateRelay counts what was relayed, and allows more if the port at home is open and has been reached.
func (r *run) updateRelay(wanted bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, reached := r.reached()
	if today := dayOf(r.cfg.Now()); today != r.relayDay {
		r.relayDay = today
		r.relayed = 0
	}
	var allowance int64
	if wanted && r.atHome && r.place().has(flagOpen) && !reached.IsZero() {
		allowance = max(0, reach.RelayBytesPerDay-r.relayed)
	}
	r.relayed += r.network.Relay(allowance)
	r.relaying = allowance > 0
}
