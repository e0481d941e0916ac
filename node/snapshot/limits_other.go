//go:build !js

package snapshot

import "coop/node/snapshot/internal/heaplimit"

const (
	// A save becomes due at minUncached uncached records, or at one for every
	// uncachedRatio cached ones if that is more. A start after a crash has to
	// replay them. The threshold grows with the co-op, so that a long catch-up
	// does not rewrite everything again and again.
	minUncached   = 2000
	uncachedRatio = 2
)

// maxInHeap returns how many records, of 3 to 6 kB each, a co-op may hold in the
// heap in addition to kept records that it reads from caches. At that limit it
// switches to new caches; an idle node switches at half of it. The limit grows
// slowly, because each switch rewrites everything: a million records take 25
// switches.
func maxInHeap(kept int) int { return max(heaplimit.Records, kept/32) }
