// Package addrbook keeps track of where a node and its peers can be reached. It connects three parts:
// the network, which knows this node's addresses and dials peers; the replica, which exchanges
// signed address lists; and the data directory, which keeps them for the next start.
//
// The addresses of removed devices are forgotten everywhere. A failure to store addresses is only
// logged, because peers send them again.
package addrbook

import (
	"log/slog"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/keys"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	// checkInterval is the minimum time between two checks of this node's addresses.
	checkInterval = 2 * time.Second

	// retryInterval replaces checkInterval while the node has no address.
	retryInterval = 100 * time.Millisecond

	// saveInterval is the minimum time between two writes of peers' addresses. Peers resend
	// whatever a crash loses.
	saveInterval = 10 * time.Second

	// lateChecks is the number of checks after a welcome that also save the addresses of connected
	// peers. They outlast the five seconds that libp2p gives a peer to report them.
	lateChecks = 5
)

// Network is the part of the transport that [Book] uses.
type Network interface {
	Addrs() []string                         // this node's addresses, most useful first
	Relays() []string                        // addresses of the relays that now serve this node
	LastRelays() []string                    // like Relays, but falls back to earlier relays
	PassedOn([]wire.AddrTerms)               // sets the forwarded addresses to dial
	Addr(id replica.SessionID) string        // a session's remote address, with the peer id
	PeerAddrs(id replica.SessionID) []string // the addresses on which a session's peer listens
	Forget(addrs []string)                   // stops dialling and recognizing these peers
}

// Book manages the addresses of one node. Only the node's event loop may use it.
type Book struct {
	DataDir  *keys.DataDir
	Replica  *replica.Replica
	Log      *slog.Logger
	Unlisted bool // whether to publish no address; connected peers still see it

	network   Network   // nil until Attach
	checkedAt time.Time // when this node's addresses were last checked
	forgotAt  uint64    // the state's change counter when removed devices were last forgotten
	savedAt   time.Time // when peers' addresses were last saved
	dirty     bool      // whether peers' addresses have changed since then
	lateLeft  int       // how many of the lateChecks remain
}

// Attach sets the network and loads the saved address lists into the replica.
func (p *Book) Attach(network Network, now time.Time) {
	p.network = network
	p.loadSaved(now)
	p.forgetRemoved()
}

func (p *Book) loadSaved(now time.Time) {
	var lists []wire.AddrList
	for _, b := range p.DataDir.Addresses() {
		if l, err := wire.DecodeAddrs(b); err == nil {
			lists = append(lists, l)
		}
	}
	p.Replica.LearnAddrs(now, lists)
}

// SeeTo publishes this node's addresses and saves those of peers. Both are rate-limited. If either
// had to be put off, it returns how long to wait before calling again.
func (p *Book) SeeTo(now time.Time) (left time.Duration, waits bool) {
	if p.network == nil {
		return 0, false
	}
	if left = pauseLeft(p.checkedAt, now, checkInterval); left == 0 {
		all := p.network.Addrs()
		p.checkedAt = now
		if len(all) == 0 { // usually the network is not listening yet
			p.checkedAt = now.Add(retryInterval - checkInterval)
		}
		p.publish(now, all)
		p.rememberLate()
		p.forgetRemoved()
		p.updateAlwaysOn()
		if p.lateLeft > 0 {
			left = checkInterval
		}
	}
	if p.dirty {
		keep := pauseLeft(p.savedAt, now, saveInterval)
		if keep == 0 {
			p.savedAt = now
			p.Keep()
		} else if left == 0 || keep < left {
			left = keep
		}
	}
	return left, left > 0
}

// pauseLeft returns how much of the pause after last remains. If the clock was set back, the pause
// is over.
func pauseLeft(last, now time.Time, pause time.Duration) time.Duration {
	if since := now.Sub(last); 0 <= since && since < pause {
		return pause - since
	}
	return 0
}

// publish gives the replica this node's addresses. An empty list does not replace the last one,
// because a node that is offline will probably return to the same network. Addresses with an IPv6
// zone are left out, since they are valid on this computer only.
func (p *Book) publish(now time.Time, all []string) {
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

// ForInvite returns the addresses to put in an invite: this node's, and those of the always-on node
// and of its relays. The list is short enough for a QR code.
func (p *Book) ForInvite() []string {
	if p.network == nil {
		return p.AlwaysOn()
	}
	long := func(a string) bool { return len(a) > wire.MaxAddrLen }
	own := slices.DeleteFunc(slices.Clone(p.network.Addrs()), long)
	relays := p.AlwaysOn()
	for _, a := range p.network.LastRelays() {
		if !long(a) && !slices.Contains(relays, a) {
			relays = append(relays, a)
		}
	}
	return append(own[:min(len(own), wire.MaxAddrs-len(relays))], relays...)
}

// Use passes the replica's address lists to the network for dialling. Call it when they have
// changed.
func (p *Book) Use() {
	p.dirty = true
	var others []wire.AddrTerms
	for _, l := range p.Replica.Addrs() {
		if l.Terms.Device != p.DataDir.Device().Public() {
			others = append(others, l.Terms)
		}
	}
	p.network.PassedOn(others)
}

// Keep saves the address lists if they have changed, so that the next start can find every peer.
func (p *Book) Keep() {
	if !p.dirty {
		return
	}
	p.dirty = false
	var lists [][]byte
	for _, l := range p.Replica.Addrs() {
		lists = append(lists, l.Encode())
	}
	if err := p.DataDir.SetAddresses(lists); err != nil {
		p.Log.Warn("where others are is not kept", "error", err)
	}
}

// Welcomed is like [Book.Remember] for a new session. A peer reports its addresses on another
// stream, which can be slower than the first pull, so the next checks save them again.
func (p *Book) Welcomed(id replica.SessionID) {
	p.Remember(id)
	p.lateLeft = lateChecks
}

// rememberLate saves the addresses of all live peers in one write, if a session began recently.
func (p *Book) rememberLate() {
	if p.lateLeft > 0 {
		p.lateLeft--
		p.remember(p.Replica.Peers()...)
	}
}

// Remember saves the addresses of a live session's peer. Once this node has joined and has such an
// address, it no longer needs its invite code, and deletes it.
func (p *Book) Remember(id replica.SessionID) { p.remember(p.peer(id)) }

func (p *Book) remember(peers ...replica.Peer) {
	var addrs []keys.Met
	for _, peer := range peers {
		if p.network == nil || !peer.Live {
			continue
		}
		for _, a := range phoneaddr.Without(p.network.PeerAddrs(peer.Session)) {
			addrs = append(addrs, keys.Met{Addr: a, Device: peer.Device})
		}
	}
	if len(addrs) == 0 {
		return
	}
	err := p.DataDir.RememberPeers(addrs)
	if err == nil && p.DataDir.Secrets().Kept.Joined {
		err = p.DataDir.DropCode()
	}
	if err != nil {
		p.Log.Warn("a peer's addresses were not remembered", "error", err)
	}
}

// peer describes a session, or returns the zero value if it has ended.
func (p *Book) peer(id replica.SessionID) replica.Peer {
	peers := p.Replica.Peers()
	i := slices.IndexFunc(peers, func(s replica.Peer) bool { return s.Session == id })
	if i < 0 {
		return replica.Peer{}
	}
	return peers[i]
}

// forgetRemoved stops dialling devices that were removed. Otherwise they would keep learning where
// members are.
func (p *Book) forgetRemoved() {
	now := p.Replica.Coop().Changed()
	if now == p.forgotAt {
		return
	}
	gone, err := p.DataDir.ForgetPeers(p.Replica.IsOut)
	if err != nil {
		p.Log.Warn("addresses of who was put out are not forgotten", "error", err)
		return // the next check retries
	}
	p.forgotAt = now
	p.network.Forget(gone)
}

// Closed is called after this node has ended a session. If the peer's device was removed, the
// network forgets the peer, even one that never published an address.
func (p *Book) Closed(id replica.SessionID, device record.Key) {
	if p.network != nil && p.Replica.IsOut(device) {
		p.forgetRemoved()
		p.network.Forget([]string{p.network.Addr(id)})
	}
}
