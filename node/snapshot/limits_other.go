//go:build !js

package snapshot

const (
	// A save becomes due at minUncached uncached records, or at one for every
	// uncachedRatio cached ones if that is more. A start after a crash has to
	// replay them. The threshold grows with the co-op, so that a long catch-up
	// does not rewrite everything again and again.
	minUncached   = 2000
	uncachedRatio = 2
)
