//go:build !js

package p2p

import (
	"net"

	"github.com/libp2p/go-libp2p/core/transport"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/sync/pipe"
)

// listenForPipes accepts pipes on the sockets on which the node listens for QUIC, if there are any.
// A node with a name also accepts them over WebSockets.
func (n *Net) listenForPipes() error {
	if n.cfg.Name != "" {
		if err := n.host.swarm.Listen(socketSuffix); err != nil {
			return err
		}
	}
	if len(n.host.quicAddrs()) == 0 {
		return nil
	}
	return n.host.swarm.Listen(pipeSuffix)
}

// quicAddrs returns the addresses of the sockets on which the host listens for QUIC.
func (h *leanHost) quicAddrs() (addrs []*net.UDPAddr) {
	for _, a := range h.swarm.ListenAddresses() {
		if rest, last := ma.SplitLast(a); last != nil && last.Code() == ma.P_QUIC_V1 {
			at, _ := manet.ToNetAddr(rest)
			if udp, ok := at.(*net.UDPAddr); ok {
				addrs = append(addrs, udp)
			}
		}
	}
	return addrs
}

// Listen implements [transport.Transport]. The upgrader shows each pipe to the gate, so that it
// takes a stranger's slot like a TCP connection.
func (t *pipeTransport) Listen(a ma.Multiaddr) (transport.Listener, error) {
	if a.Equal(socketSuffix) {
		return t.upgrade(newSocketListener(t.sockets)), nil
	}
	l := pipeListener{pipe.NewListener(t.credentials)}
	for _, at := range t.host.quicAddrs() {
		socket, err := t.host.sockets.SharedNonQUICPacketConn("udp", at)
		if err != nil {
			l.Close()
			return nil, err
		}
		l.Serve(socket)
	}
	return t.upgrade(l), nil
}

func (t *pipeTransport) upgrade(l manet.Listener) transport.Listener {
	return t.host.upgrader.UpgradeGatedMaListener(t, t.host.upgrader.GateMaListener(l))
}

// pipeListener adapts a [pipe.Listener] to [manet.Listener].
type pipeListener struct{ *pipe.Listener }

// Addr, Multiaddr and Accept implement [manet.Listener].
func (pipeListener) Addr() net.Addr { return &net.UDPAddr{} }

func (pipeListener) Multiaddr() ma.Multiaddr { return pipeSuffix }

func (l pipeListener) Accept() (manet.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if inbound, ok := inboundPipe(c, pipeSuffix); ok {
			return inbound, nil
		}
	}
}

// inboundPipe gives an accepted pipe its multiaddrs, which end in suffix. If it cannot, it closes the pipe.
func inboundPipe(c net.Conn, suffix ma.Multiaddr) (*pipeConn, bool) {
	local, errLocal := manet.FromNetAddr(c.LocalAddr())
	remote, errRemote := manet.FromNetAddr(c.RemoteAddr())
	if errLocal != nil || errRemote != nil {
		c.Close()
		return nil, false
	}
	return &pipeConn{c, local.Encapsulate(suffix), remote.Encapsulate(suffix)}, true
}
