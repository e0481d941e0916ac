package p2p

import (
	"context"
	"errors"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	maxHelloWait = 2 * time.Second // how long Dial waits for the hello of a peer that it reached
	helloPoll    = 5 * time.Millisecond
)

// noteVersion records the protocol version of a session's peer, if the result
// of reading a frame is a hello.
func (n *Net) noteVersion(s *session, m wire.Message, err error) {
	hello, ok := m.(wire.Hello)
	if other, isOther := errors.AsType[*wire.VersionError](err); isOther {
		hello.Version, ok = other.Version, true
	}
	if !ok {
		return
	}
	if hello.Version != wire.Version {
		n.versionLog.Do(func() {
			n.cfg.Log.Warn("a peer runs another version of Coop; update the older of the two",
				"peer", s.addr, "peer_protocol", hello.Version, "own_protocol", wire.Version)
		})
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if c := s.stream.Conn(); !c.IsClosed() {
		n.versions[c] = hello.Version
	}
}

// checkVersion waits for the hello of a connected peer and returns an error if
// the peer uses another protocol version. It returns nil if ctx ends first.
// Versions are kept per connection, so a peer that was updated and restarted is
// not judged by its old hello.
func (n *Net) checkVersion(ctx context.Context, p peer.ID) error {
	ctx, cancel := context.WithTimeout(ctx, maxHelloWait)
	defer cancel()
	for ; ctx.Err() == nil; sleep(ctx, helloPoll) {
		for _, c := range n.host.Network().ConnsToPeer(p) {
			n.mu.Lock()
			version, ok := n.versions[c]
			n.mu.Unlock()
			if ok {
				return replica.CheckVersion(version)
			}
		}
	}
	return nil
}
