package p2p

import (
	"crypto/x509"
	"strings"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/reason"
)

// dialStagger is the head start of each class of addresses over the next, unless it fails sooner.
const dialStagger = 250 * time.Millisecond

// inOrder ranks a peer's addresses for dialling. On the local network TCP comes first. QUIC's
// handshake checks certificates against the clock and fails if two clocks differ by an hour,
// whereas over TCP the nodes can at least compare their clocks. Over the internet QUIC comes first,
// so that a relay sees the port to use for hole punching. A computer tries WebSockets after both,
// and relay circuits after those. A fallback (see [isFallback]) waits until all others have failed,
// or have been silent for answerTimeout.
func inOrder(addrs []ma.Multiaddr) (ranked []network.AddrDelay) {
	if inBrowser {
		addrs = onePerPipe(addrs)
	}
	var ranks [4][]ma.Multiaddr
	var fallbacks []network.AddrDelay
	for _, a := range addrs {
		if isFallback(a, addrs) {
			fallbacks = append(fallbacks, network.AddrDelay{Addr: a, Delay: answerTimeout})
			continue
		}
		rank := 1
		if isCircuit(a) {
			rank = 3
		} else if isSocket(a) && !inBrowser {
			rank = 2
		} else if isTCP(a) != manet.IsPublicAddr(a) {
			rank = 0
		}
		ranks[rank] = append(ranks[rank], a)
	}
	var delay time.Duration
	for _, same := range ranks {
		for _, a := range same {
			ranked = append(ranked, network.AddrDelay{Addr: a, Delay: delay})
		}
		if same != nil {
			delay += dialStagger
		}
	}
	return append(ranked, fallbacks...)
}

// clocksDiffer reports whether a dial failed because the peer's certificate is not valid by the
// local clock. A certificate is valid from an hour before the peer's program started. Nothing more
// can be learned about such a peer, and libp2p keeps only the text of the error.
func clocksDiffer(err error) bool {
	return err != nil && strings.Contains(err.Error(), x509.CertificateInvalidError{Reason: x509.Expired}.Error())
}

// dialError returns the reason to show for a failed dial.
func dialError(addr string, err error) error {
	if clocksDiffer(err) {
		return reason.New("peer/clock", addr)
	}
	return reason.New("peer/silent", addr)
}
