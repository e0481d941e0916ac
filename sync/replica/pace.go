package replica

import (
	"time"

	"coop/sync/wire"
)

// A receiver keeps only whole frames, so a frame must be short compared with a contact. The sender cannot measure its
// link at first, because the transport buffers what it writes. Frames therefore start small, and grow by a share of
// what the response has sent. That share is the most that a broken contact loses.
const (
	firstFrameBytes = 4 << 10
	nearGrowth      = 2  // the share is one in this many on a link with a quick handshake
	farGrowth       = 32 // and on any other
	quickHandshake  = 20 * time.Millisecond

	handshakeBytes = 256       // roughly what a peer sends up to its show
	bufferedBytes  = 256 << 10 // what the transport may hold back
)

// pace fits frames and time limits to the link of one session.
type pace struct {
	connected time.Time     // when the session began, or zero for a sync file
	handshake time.Duration // how long the peer's show took to arrive
	began     time.Time     // when the current pull response began
	sent      int           // bytes of records in that response so far
}

// frameBytes returns the size at which the next frame of a pull response is full. It is at most a second of sending.
func (p *pace) frameBytes(now time.Time) int {
	if p.connected.IsZero() {
		return wire.RecordsLen
	}
	if p.sent == 0 {
		p.began = now
	}
	share := farGrowth
	if p.handshake < quickHandshake {
		share = nearGrowth
	}
	return min(firstFrameBytes+p.sent/max(share, int(now.Sub(p.began)/time.Second)), wire.RecordsLen)
}

// patience returns how long to wait for a message of a pull response. The request or the message may be queued behind
// a full buffer, which the link is known to carry at least as fast as it carried the handshake.
func (p *pace) patience() time.Duration {
	return min(max(min(p.handshake, handshakeTimeout)*(bufferedBytes/handshakeBytes), pullTimeout), maxPullDuration)
}
