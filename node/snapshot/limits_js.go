package snapshot

import "coop/node/snapshot/internal/heaplimit"

// A phone's app is killed without notice, and replays records ten times more slowly than a computer.
const (
	minUncached   = 200
	uncachedRatio = 50
)

// maxInHeap is as on a computer, but does not grow with the co-op, because WebAssembly never returns memory.
func maxInHeap(int) int { return heaplimit.Records }
