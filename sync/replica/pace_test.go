package replica

import (
	"testing"
	"time"

	"coop/sync/wire"
)

func TestFramesFitTheLink(t *testing.T) {
	for rate, want := range map[int][2]int{1200: {4 << 10, 8 << 10}, 8000: {8000, 16 << 10}, 10 << 20: {wire.RecordsLen, wire.RecordsLen}} {
		start := time.Unix(1_800_000_000, 0)
		carry := func(bytes int) time.Duration { return time.Duration(bytes) * time.Second / time.Duration(rate) }
		p, size := pace{connected: start, handshake: carry(handshakeBytes)}, 0
		for p.sent < 4<<20 {
			size = p.frameBytes(start.Add(carry(max(0, p.sent-bufferedBytes))))
			p.sent += size
		}
		if size < want[0] || size > want[1] {
			t.Errorf("at %d bytes a second, frames grow to %d bytes, want %v", rate, size, want)
		}
		if got := p.patience(); got < carry(bufferedBytes)-time.Second || got > maxPullDuration {
			t.Errorf("at %d bytes a second, a pull waits %v", rate, got)
		}
	}
}
