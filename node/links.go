package node

import (
	"slices"
	"strings"
	"time"

	"coop/node/view"
	"coop/sync/replica"
)

// A measuringNetwork is a [Network] that can tell a slow link from an absent peer.
type measuringNetwork interface {
	// RoundTrip returns the round-trip time to a session's peer, or zero if it is not known.
	RoundTrip(replica.SessionID) time.Duration
	// Connecting returns an address of each known peer that has answered, but not finished its handshake.
	Connecting() []string
}

// links describes the connections of the sessions in where, and those that are being set up.
func (n *Node) links(network measuringNetwork, where map[replica.SessionID]string) (l view.Links) {
	if sharing, ok := network.(sharingNetwork); ok {
		l.Carried = sharing.Carried()
	}
	answering := map[string]bool{}
	for _, addr := range network.Connecting() {
		answering[peerIDOf(addr)] = true
	}
	l.Sessions = make(map[replica.SessionID]view.Link, len(where))
	for id, addr := range where {
		l.Sessions[id] = view.Link{RoundTrip: network.RoundTrip(id), Connecting: answering[peerIDOf(addr)]}
	}
	if len(answering) == 0 {
		return l // without reading the file of peers
	}
	for _, met := range n.cfg.DataDir.Peers() {
		if answering[peerIDOf(met.Addr)] && !slices.Contains(l.Connecting, met.Device) {
			l.Connecting = append(l.Connecting, met.Device)
		}
	}
	return l
}

func peerIDOf(addr string) string { return addr[strings.LastIndexByte(addr, '/')+1:] }
