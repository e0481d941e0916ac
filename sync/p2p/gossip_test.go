package p2p

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"

	"coop/sync/replica"
)

// streamCounter counts the streams that are opened.
type streamCounter struct {
	host.Host
	count int
}

func (k *streamCounter) NewStream(context.Context, peer.ID, ...protocol.ID) (network.Stream, error) {
	k.count++
	return nil, nil
}

// TestGossipWaitsForWelcome checks that gossip opens no stream until the peer has welcomed this node, in this
// session or a later one.
func TestGossipWaitsForWelcome(t *testing.T) {
	const bo = peer.ID("Bo")
	for _, letIn := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			first, second := waiting(1), waiting(2)
			n, h := &Net{byPeer: map[peer.ID]*session{bo: first}}, &streamCounter{}
			done := make(chan error, 1)
			go func() {
				_, err := guarded{h, n}.NewStream(t.Context(), bo)
				done <- err
			}()
			synctest.Wait()
			n.byPeer[bo] = second
			close(first.closing)
			synctest.Wait()
			if h.count != 0 {
				t.Fatal("it knocks")
			}
			if letIn {
				n.markLive(second)
			} else {
				second.over = true
				close(second.closing)
			}
			if err := <-done; errors.Is(err, errStranger) == letIn || (h.count == 1) != letIn {
				t.Errorf("let in %v: %d streams, %v", letIn, h.count, err)
			}
		})
	}
}

func waiting(id replica.SessionID) *session {
	return &session{id: id, peer: "Bo", accepted: make(chan struct{}), closing: make(chan struct{})}
}
