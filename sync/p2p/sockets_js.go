package p2p

import (
	"errors"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/transport"
	ma "github.com/multiformats/go-multiaddr"
)

// udpSockets is empty, because a browser has no sockets. It has no TCP or QUIC, and cannot listen.
type udpSockets struct{}

func (*udpSockets) Close() error { return nil }

func (*leanHost) addSocketTransports([32]byte) error { return nil }

func quicRoundTrips(network.Conn) (lowest, smoothed time.Duration) { return 0, 0 }

func quicKey(network.ConnMultiaddrs) (string, bool) { return "", false }

func (*Net) listenForPipes() error { return nil }

// Listen implements [transport.Transport].
func (*pipeTransport) Listen(ma.Multiaddr) (transport.Listener, error) {
	return nil, errors.ErrUnsupported
}
