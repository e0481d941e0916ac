package p2p

import (
	"crypto/ed25519"
	"errors"
	"io"
	"slices"

	"github.com/libp2p/go-libp2p/core/connmgr"
	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/sec"
	basichost "github.com/libp2p/go-libp2p/p2p/host/basic"
	"github.com/libp2p/go-libp2p/p2p/host/eventbus"
	"github.com/libp2p/go-libp2p/p2p/host/peerstore/pstoremem"
	"github.com/libp2p/go-libp2p/p2p/muxer/yamux"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/net/upgrader"
	"github.com/libp2p/go-libp2p/p2p/security/noise"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// leanHost is a libp2p host with only the transports that Coop uses. It is assembled by hand because
// libp2p.New links WebRTC, WebSocket, WebTransport and a dependency injection framework, whatever
// its options say. It has no connection manager, which would disconnect members. The gate limits
// strangers instead.
type leanHost struct {
	*basichost.BasicHost
	key       crypto.PrivKey
	gate      connmgr.ConnectionGater
	swarm     *swarm.Swarm
	sockets   *udpSockets
	upgrader  *trackingUpgrader // secures and multiplexes sockets and relay circuits
	announced []ma.Multiaddr
	parts     []io.Closer // what Close closes, in order of creation
}

// newHost returns a host that is not listening yet, with the transport key derived from seed.
// Closing the host closes limits. gate may be nil. The announced addresses are disclosed to every
// peer.
func newHost(
	seed [32]byte, limits network.ResourceManager, gate connmgr.ConnectionGater, announced ...ma.Multiaddr,
) (*leanHost, error) {
	h := &leanHost{gate: gate, announced: announced, sockets: new(udpSockets), parts: []io.Closer{limits}}
	if err := h.assemble(seed, limits); err != nil {
		return nil, errors.Join(err, h.Close())
	}
	h.Start()
	return h, nil
}

func (h *leanHost) assemble(seed [32]byte, limits network.ResourceManager) (err error) {
	if h.key, err = crypto.UnmarshalEd25519PrivateKey(ed25519.NewKeyFromSeed(seed[:])); err != nil {
		return err
	}
	id, err := peer.IDFromPrivateKey(h.key)
	if err != nil {
		return err
	}
	peers, err := pstoremem.NewPeerstore()
	if err != nil {
		return err
	}
	h.parts = append(h.parts, peers)
	if err := errors.Join(peers.AddPrivKey(id, h.key), peers.AddPubKey(id, h.key.GetPublic())); err != nil {
		return err
	}
	bus := eventbus.NewBus()
	// The black-hole detectors are off. They take many failed dials for a network without UDP or IPv6, and
	// then block both for minutes. Here most dials fail simply because members are offline.
	h.swarm, err = swarm.NewSwarm(id, peers, bus,
		swarm.WithResourceManager(limits), swarm.WithConnectionGater(h.gate), swarm.WithDialRanker(inOrder),
		swarm.WithDialTimeout(connectTimeout), swarm.WithDialTimeoutLocal(connectTimeout),
		swarm.WithUDPBlackHoleSuccessCounter(nil), swarm.WithIPv6BlackHoleSuccessCounter(nil))
	if err != nil {
		return err
	}
	h.parts = append(h.parts, h.swarm)
	if err := h.addUpgrader(); err != nil {
		return err
	}
	if err := h.addSocketTransports(seed); err != nil {
		return err
	}
	// Identify's signed record would repeat the addresses, for third parties that Coop never shows it to.
	h.BasicHost, err = basichost.NewHost(h.swarm, &basichost.HostOpts{
		EventBus: bus, UserAgent: "coop", AddrsFactory: h.disclosedAddrs, NegotiationTimeout: connectTimeout,
		DisableSignedPeerRecord: true})
	if err == nil {
		h.parts = []io.Closer{h.sockets, h.BasicHost} // BasicHost closes the other parts
	}
	return err
}

// disclosedAddrs returns the addresses that libp2p discloses to every peer, including strangers and
// peers behind a relay. A public address reveals where someone lives, so members learn it only
// after the handshake.
func (h *leanHost) disclosedAddrs(listens []ma.Multiaddr) []ma.Multiaddr {
	return slices.Concat(h.announced, ma.FilterAddrs(listens, manet.IsPrivateAddr))
}

// Close closes all connections and then the sockets.
func (h *leanHost) Close() (err error) {
	for _, part := range slices.Backward(h.parts) {
		err = errors.Join(err, part.Close())
	}
	h.parts = nil
	return err
}

// addUpgrader sets up Noise and yamux for TCP, pipes and circuits. Unlike TLS, which QUIC requires,
// Noise does not depend on the clock.
func (h *leanHost) addUpgrader() error {
	mux := *yamux.DefaultTransport
	mux.KeepAliveInterval, mux.MeasureRTTInterval = probeIdle, probeRTT
	mux.ConnectionWriteTimeout = stallTimeout
	// yamux reserves memory for a stream before the resource manager counts it. This bounds what a burst of
	// streams can reserve, and leaves room for streams that are closing.
	mux.MaxIncomingStreams = streamsPerPeer + streamsPerPeer/2
	muxers := []upgrader.StreamMuxer{{ID: yamux.ID, Muxer: meteredMuxer{&mux}}}
	secure, err := noise.New(noise.ID, h.key, muxers)
	if err != nil {
		return err
	}
	metered := meteredSecurity{secure, func(c network.ConnMultiaddrs) {
		if g, ok := h.gate.(gate); ok {
			g.n.connections.allowSecuring(c)
		}
	}}
	inner, err := upgrader.New([]sec.SecureTransport{metered}, muxers, nil, h.swarm.ResourceManager(), h.gate,
		upgrader.WithAcceptTimeout(connectTimeout))
	h.upgrader = &trackingUpgrader{Upgrader: inner}
	return err
}
