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

// nextWay is how long a better way to a peer is tried alone, unless it fails sooner.
const nextWay = 250 * time.Millisecond

// inOrder ranks the ways to a peer. Nearby TCP comes first: QUIC's handshake checks certificates against the clock, and
// fails where two clocks differ by an hour; with TCP the two can at least tell each other what time it is. Over the
// internet QUIC does: so a relay sees the port at which a hole can be punched. Circuits come last.
func inOrder(addrs []ma.Multiaddr) (ranked []network.AddrDelay) {
	var ranks [3][]ma.Multiaddr
	for _, a := range addrs {
		rank := 1
		if isCircuit(a) {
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
			delay += nextWay
		}
	}
	return ranked
}

// clocksDiffer reports whether a call failed because the peer's certificate is not
// valid by this machine's clock. It begins an hour before the peer's program did. That
// is all that can be known of a peer that is not heard: libp2p keeps no more of it than
// the text.
func clocksDiffer(err error) bool {
	return err != nil && strings.Contains(err.Error(), x509.CertificateInvalidError{Reason: x509.Expired}.Error())
}

// unreached says why a call came to nothing.
func unreached(addr string, err error) error {
	if clocksDiffer(err) {
		return reason.New("peer/clock", addr)
	}
	return reason.New("peer/silent", addr)
}
