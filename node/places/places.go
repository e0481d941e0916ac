// Package places is what a node does about where nodes can be reached: it says where it is, passes on what others say,
// and keeps it for the next start.
package places

import (
	"log/slog"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/keys"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	// addrsEvery is how often the node looks where it can be reached, at most.
	addrsEvery = 2 * time.Second

	// addrsSoon is the same while it is nowhere.
	addrsSoon = 100 * time.Millisecond

	// addrsKept is how often the home is written because others are somewhere else, at
	// most: what a crash takes back, peers bring again.
	addrsKept = 10 * time.Second
)

// Network finds peers.
type Network interface {
	Addrs() []string                         // under which this node can be reached, the most useful first
	Relays() []string                        // addresses of those that pass calls on to this node
	LastRelays() []string                    // the same; while there are none, of those that did
	PassedOn([]wire.AddrTerms)               // where other nodes say that they are: to call them
	Addr(id replica.SessionID) string        // where a peer is, with its identity
	PeerAddrs(id replica.SessionID) []string // under which a peer can be reached
	Forget(addrs []string)                   // whoever is there is a stranger, and called no more
}

// Places belongs to the node's loop.
type Places struct {
	Home     *keys.Home
	Replica  *replica.Replica
	Log      *slog.Logger
	Unlisted bool // nobody is told where this node is but who is connected to it

	network Network   // nil while there is none
	looked  time.Time // when it last looked where this node is
	judged  uint64    // the fold as it was when it last looked who is out
	wrote   time.Time // when it last wrote the home
	moved   bool      // others are somewhere else since
}

// Attach gives it a network, and the replica the addresses that the home kept.
func (p *Places) Attach(network Network, now time.Time) {
	p.network = network
	p.learn(now)
	p.forget()
}

func (p *Places) learn(now time.Time) {
	var lists []wire.AddrList
	for _, b := range p.Home.Addresses() {
		if l, err := wire.DecodeAddrs(b); err == nil {
			lists = append(lists, l)
		}
	}
	p.Replica.LearnAddrs(now, lists)
}

// SeeTo looks where this node can be reached, and keeps where others can, each if
// it was not done a short while ago; then it returns for how long that is to wait.
func (p *Places) SeeTo(now time.Time) (left time.Duration, waits bool) {
	if p.network == nil {
		return 0, false
	}
	if left = pauseLeft(p.looked, now, addrsEvery); left == 0 {
		all := p.network.Addrs()
		if p.looked = now; len(all) == 0 { // most often it does not listen yet
			p.looked = now.Add(addrsSoon - addrsEvery)
		}
		p.say(now, all)
		p.forget()
	}
	if p.moved {
		keep := pauseLeft(p.wrote, now, addrsKept)
		if keep == 0 {
			p.wrote = now
			p.Keep()
		} else if left == 0 || keep < left {
			left = keep
		}
	}
	return left, left > 0
}

// pauseLeft returns how long it is until something may be done again; by a clock that
// was set back since, it may.
func pauseLeft(last, now time.Time, pause time.Duration) time.Duration {
	if since := now.Sub(last); 0 <= since && since < pause {
		return pause - since
	}
	return 0
}

// say tells the replica where this node is, if it is anywhere: who was on a
// network is there again when others hear of it. Addresses with a zone hold for this
// computer only.
func (p *Places) say(now time.Time, all []string) {
	var own []string
	for _, a := range all {
		if a, _, _ = strings.Cut(a, "/p2p/"); !strings.HasPrefix(a, "/ip6zone/") {
			own = append(own, a)
		}
	}
	if p.Unlisted {
		p.Replica.SetAddrs(now, nil)
	} else if own != nil {
		p.Replica.SetAddrs(now, own)
	}
}

// ForInvite returns where a newcomer finds this node, and relays that lead to it: few, so that they fit a QR code.
func (p *Places) ForInvite() []string {
	if p.network == nil {
		return nil
	}
	long := func(a string) bool { return len(a) > wire.MaxAddrLen }
	own := slices.DeleteFunc(slices.Clone(p.network.Addrs()), long)
	relays := slices.DeleteFunc(p.network.LastRelays(), long)
	return append(own[:min(len(own), wire.MaxAddrs-len(relays))], relays...)
}

// Use has the network call those of whom peers said where they are.
func (p *Places) Use() {
	p.moved = true
	var others []wire.AddrTerms
	for _, l := range p.Replica.Addrs() {
		if l.Terms.Device != p.Home.Device().Public() {
			others = append(others, l.Terms)
		}
	}
	p.network.PassedOn(others)
}

// Keep has the home keep what is known, so that a start finds everybody.
func (p *Places) Keep() {
	if !p.moved {
		return
	}
	p.moved = false
	var lists [][]byte
	for _, l := range p.Replica.Addrs() {
		lists = append(lists, l.Encode())
	}
	if err := p.Home.SetAddresses(lists); err != nil {
		p.Log.Warn("where others are is not kept", "error", err)
	}
}

// Remember keeps the addresses of a peer, to find it again, if it and this node let each other in.
// Once this node is in, the code with which it came leads to nobody it needs any more.
func (p *Places) Remember(id replica.SessionID) {
	peer := p.peer(id)
	if p.network == nil || !peer.Live {
		return
	}
	addrs := p.network.PeerAddrs(id)
	err := p.Home.RememberPeer(peer.Device, addrs)
	if err == nil && len(addrs) > 0 && p.Home.Secrets().Kept.Joined {
		err = p.Home.DropCode()
	}
	if err != nil {
		p.Log.Warn("a peer's addresses were not remembered", "error", err)
	}
}

// peer describes a session; zeros where it is over.
func (p *Places) peer(id replica.SessionID) replica.Peer {
	peers := p.Replica.Peers()
	i := slices.IndexFunc(peers, func(s replica.Peer) bool { return s.Session == id })
	if i < 0 {
		return replica.Peer{}
	}
	return peers[i]
}

// forget has nobody called any more whose device was put out: they would learn where members are
// for ever.
func (p *Places) forget() {
	now := p.Replica.Coop().Changed()
	if now == p.judged {
		return
	}
	gone, err := p.Home.ForgetPeers(p.Replica.IsOut)
	if err != nil {
		p.Log.Warn("addresses of who was put out are not forgotten", "error", err)
		return // the next look tries again
	}
	p.judged = now
	p.network.Forget(gone)
}

// Closed makes a stranger of a peer on whom this node closed its door, if its device was put out.
// It may never have said where it can be reached.
func (p *Places) Closed(id replica.SessionID, device record.Key) {
	if p.network != nil && p.Replica.IsOut(device) {
		p.forget()
		p.network.Forget([]string{p.network.Addr(id)})
	}
}
