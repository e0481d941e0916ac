package p2p

import (
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/reason"
	"coop/sync/replica"
)

// withID formats an address with its peer id, as users and invites pass it on.
func withID(a ma.Multiaddr, p peer.ID) string { return a.String() + "/p2p/" + p.String() }

// Addr returns the remote address of a session, with the peer id, or "" if the session has ended.
func (n *Net) Addr(id replica.SessionID) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	s, ok := n.sessions[id]
	if !ok {
		return ""
	}
	return s.addr
}

// PeerAddrs returns the addresses on which a session's peer listens, each with the peer id.
func (n *Net) PeerAddrs(id replica.SessionID) []string {
	n.mu.Lock()
	s, ok := n.sessions[id]
	n.mu.Unlock()
	if !ok {
		return nil
	}
	var addrs []string
	for _, a := range n.listensAt(s) {
		if text := withID(a, s.peer); !slices.Contains(addrs, text) {
			addrs = append(addrs, text)
		}
	}
	return addrs[:min(len(addrs), addrsPerPeer)]
}

// listensAt returns the addresses at which a session's peer can be dialled directly.
func (n *Net) listensAt(s *session) (all []ma.Multiaddr) {
	c := s.stream.Conn()
	inbound := c.Stat().Direction != network.DirOutbound
	isEphemeral := inbound && (isTCP(c.RemoteMultiaddr()) || isPipe(c.RemoteMultiaddr()))
	if !isEphemeral && !s.hidden && !n.fromHome.mayHaveReadNote(c) {
		// The current address comes first, because a new peer has not reported any others yet. It
		// is useless for inbound TCP and pipes, which come from an ephemeral port.
		all = append(all, c.RemoteMultiaddr())
	}
	said := slices.DeleteFunc(n.host.Peerstore().Addrs(s.peer), isEscaped)
	all = slices.Concat(all, ma.FilterAddrs(said, isSocket), ma.FilterAddrs(said, hasName), said)
	return slices.DeleteFunc(all, func(a ma.Multiaddr) bool { return isCircuit(a) || n.fromHome.hides(a) })
}

func isTCP(a ma.Multiaddr) bool {
	_, err := a.ValueForProtocol(ma.P_TCP)
	return err == nil
}

// listenAddrs parses listen addresses. A multiaddr is used as it is, and host:port stands for both
// TCP and QUIC.
func listenAddrs(listen []string) ([]ma.Multiaddr, error) {
	var addrs []ma.Multiaddr
	for _, l := range listen {
		if a, err := ma.NewMultiaddr(l); err == nil {
			addrs = append(addrs, a)
			continue
		}
		both, err := hostPort(l)
		if err != nil {
			return nil, err
		}
		addrs = append(addrs, both...)
	}
	return addrs, nil
}

// announcedAddrs returns the TCP and QUIC address of each host:port. Host names are not resolved.
func announcedAddrs(typed []string) (addrs []ma.Multiaddr, err error) {
	for _, s := range typed {
		host, port, _ := net.SplitHostPort(s)
		kind := "dns"
		if ip, err := netip.ParseAddr(host); err == nil {
			kind = map[bool]string{true: "ip4", false: "ip6"}[ip.Is4()]
		}
		for _, way := range []string{"/%s/%s/tcp/%s", "/%s/%s/udp/%s/quic-v1"} {
			a, err := ma.NewMultiaddr(fmt.Sprintf(way, kind, host, port))
			if err != nil || (!isPlain(a) && !hasName(a)) {
				return nil, reason.New("address/unclear", s)
			}
			addrs = append(addrs, a)
		}
	}
	return addrs, nil
}

// hostPort returns the TCP and the QUIC address of host:port.
func hostPort(s string) ([]ma.Multiaddr, error) {
	tcpAddr, err := net.ResolveTCPAddr("tcp", s)
	if err != nil {
		return nil, reason.New("address/unclear", s)
	}
	if tcpAddr.IP == nil {
		tcpAddr.IP = net.IPv4zero
	}
	a, err := manet.FromNetAddr(tcpAddr)
	if err != nil {
		return nil, err
	}
	q, err := manet.FromNetAddr(&net.UDPAddr{IP: tcpAddr.IP, Port: tcpAddr.Port, Zone: tcpAddr.Zone})
	if err != nil {
		return nil, err
	}
	return []ma.Multiaddr{a, q.Encapsulate(ma.StringCast("/quic-v1"))}, nil
}
