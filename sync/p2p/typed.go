package p2p

import (
	"context"
	"net"
	"net/netip"
	"slices"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/reason"
)

// Resolve returns the address, with its peer id, of the node that listens at host:port. Whether that node belongs to
// this co-op is decided by the session, as for any peer.
func (n *Net) Resolve(ctx context.Context, hostPort string) (string, error) {
	addrs, err := tcpAddrs(ctx, hostPort)
	if err != nil {
		return "", err
	}
	addrs = dialable(addrs[:min(len(addrs), addrsPerPeer)], n.linksNow())
	for _, a := range addrs {
		if p := n.connectedAt(unescaped(a)); p != "" {
			return withID(unescaped(a), p), nil
		}
	}
	for _, a := range addrs {
		if p, err := n.identifyWithin(ctx, a, connectTimeout); err == nil && p != n.host.ID() {
			return withID(unescaped(a), p), nil
		}
	}
	if i := slices.IndexFunc(addrs, isPlain); i >= 0 && !inBrowser { // another program may hold only the TCP port
		a := addrs[i][:1].Encapsulate(ma.StringCast("/udp/" + addrs[i][1].Value() + "/quic-v1"))
		if p, err := n.identifyWithin(ctx, a, answerTimeout); err == nil && p != n.host.ID() {
			return withID(a, p), nil
		}
	}
	return "", reason.New("peer/silent", hostPort)
}

// connectedAt returns the peer that has a session with a's host and listens at a, or "".
func (n *Net) connectedAt(a ma.Multiaddr) peer.ID {
	n.mu.Lock()
	defer n.mu.Unlock()
	for p, s := range n.byPeer {
		if s.allowed && sameHost(a, s.stream.Conn().RemoteMultiaddr()) &&
			ma.Contains(slices.Concat(n.listensAt(s), n.forwarded[p]), a) {
			return p
		}
	}
	return ""
}

// tcpAddrs returns the TCP addresses that host:port stands for.
func tcpAddrs(ctx context.Context, hostPort string) (addrs []ma.Multiaddr, err error) {
	if at, err := netip.ParseAddrPort(hostPort); err == nil {
		if a, err := manet.FromNetAddr(net.TCPAddrFromAddrPort(at)); err == nil {
			return []ma.Multiaddr{a}, nil
		}
	}
	named, err := announcedAddrs([]string{hostPort})
	if err != nil {
		return nil, err
	}
	if inBrowser { // it looks up the name as it dials
		return named[:1], nil
	}
	ips, err := lookUp(ctx, named[0][0].Value())
	if err != nil {
		return nil, reason.New("peer/silent", hostPort)
	}
	for _, ip := range ips {
		if a, err := manet.FromIPAndZone(ip.AsSlice(), ip.Zone()); err == nil {
			addrs = append(addrs, a.Encapsulate(named[0][1:]))
		}
	}
	return addrs, nil
}

// Dial connects to an address that the user typed, a multiaddr that ends in a peer id. It then
// waits briefly for the peer's hello, and fails if the peer uses another version of the protocol
// (see [replica.CheckVersion]).
func (n *Net) Dial(ctx context.Context, addr string) error {
	p, err := n.connectTo(ctx, addr)
	if err != nil {
		return err
	}
	return n.checkVersion(ctx, p)
}

// Connect is like [Net.Dial], but returns as soon as there is a connection.
func (n *Net) Connect(ctx context.Context, addr string) error {
	_, err := n.connectTo(ctx, addr)
	return err
}

func (n *Net) connectTo(ctx context.Context, addr string) (peer.ID, error) {
	info, err := peer.AddrInfoFromString(addr)
	if err != nil {
		return "", reason.New("address/no-peer", addr)
	}
	if len(info.Addrs) > 0 && !inBrowser && !isTCP(info.Addrs[0]) && manet.IsPrivateAddr(info.Addrs[0]) {
		sleep(ctx, dialStagger) // an invitation's addresses are dialled together, and TCP must come first
	}
	n.countTypedDial(info.ID, 1)
	defer n.countTypedDial(info.ID, -1)
	plan := dialPlan{addrs: info.Addrs, fallback: true, wait: answerTimeout}
	if !inBrowser && slices.ContainsFunc(info.Addrs, isTCP) {
		plan.hurry = make(chan struct{}) // nothing hurries it
	}
	if err := n.connect(ctx, info.ID, plan); err != nil {
		return "", dialError(addr, err)
	}
	return info.ID, nil
}

func (n *Net) countTypedDial(p peer.ID, change int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.typedDials[p] += change; n.typedDials[p] == 0 {
		delete(n.typedDials, p)
	}
}
