package p2p

import (
	"testing"

	"github.com/libp2p/go-libp2p/core/peer"
)

// TestBackoffGrowsUntilWelcome checks that the backoff after a refused session grows to a limit, until the peer says
// welcome.
func TestBackoffGrowsUntilWelcome(t *testing.T) {
	const bo = peer.ID("Bo")
	n := &Net{backoffs: map[peer.ID]backoff{}}
	for pause := firstBackoff; pause < 4*maxBackoff; pause *= 2 {
		n.backOff(bo)
		if got, want := n.backoffs[bo].pause, min(pause, maxBackoff); got != want || !n.inBackoff(bo) {
			t.Errorf("the pause is %v, want %v; resting: %v", got, want, n.inBackoff(bo))
		}
	}
	n.markLive(&session{peer: bo, accepted: make(chan struct{})})
	if n.inBackoff(bo) {
		t.Error("who let this node in is left alone")
	}
	n.backOff(bo)
	if got := n.backoffs[bo].pause; got != firstBackoff {
		t.Errorf("after a welcome the pause is %v, want %v", got, firstBackoff)
	}
}
