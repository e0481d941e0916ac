//go:build !js

package p2p

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"slices"

	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"github.com/quic-go/quic-go"
)

// firstPacketBytes is the smallest size that QUIC allows. With quic-go's default of 1,280, the headers take a packet
// beyond the MTU of many VPNs. A connection finds out later whether larger packets pass.
const firstPacketBytes = 1200

// Listen implements [transport.Transport]. libp2p has no settings for inbound connections, but it listens with an
// endpoint that it was lent. It accepts those only for all interfaces, so a socket on one keeps the default size.
func (t *quicTransport) Listen(a ma.Multiaddr) (transport.Listener, error) {
	if !manet.IsIPUnspecified(a) {
		return t.Transport.Listen(a)
	}
	a, err := t.lendEndpoint(a)
	if err != nil {
		return nil, err
	}
	return t.Transport.Listen(a)
}

// lendEndpoint opens a socket at a for libp2p, and returns the address with its actual port. The host closes the
// socket last, when libp2p is done with it.
func (t *quicTransport) lendEndpoint(a ma.Multiaddr) (ma.Multiaddr, error) {
	kind, hostPort, err := manet.DialArgs(a)
	if err != nil {
		return nil, err
	}
	at, err := net.ResolveUDPAddr(kind, hostPort)
	if err != nil {
		return nil, err
	}
	socket, err := t.host.sockets.listen(kind, at)
	if err != nil {
		return nil, err
	}
	endpoint := smallPacketEndpoint{t.settings.endpointOn(socket)}
	if _, err := t.host.sockets.LendTransport(kind, endpoint, socket); err != nil {
		return nil, errors.Join(err, socket.Close())
	}
	t.host.parts = slices.Insert(t.host.parts, 0, io.Closer(socket), io.Closer(endpoint))
	return quicreuse.ToQuicMultiaddr(socket.LocalAddr(), quic.Version1)
}

// smallPacketEndpoint starts its inbound connections with packets of firstPacketBytes.
type smallPacketEndpoint struct{ *quic.Transport }

// Listen implements [quicreuse.QUICTransport].
func (e smallPacketEndpoint) Listen(secure *tls.Config, config *quic.Config) (quicreuse.QUICListener, error) {
	config = config.Clone()
	config.InitialPacketSize = firstPacketBytes
	return e.Transport.Listen(secure, config)
}
