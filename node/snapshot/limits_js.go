package snapshot

// A phone's app is killed without notice, and replays records ten times more slowly than a computer.
const (
	minUncached   = 200
	uncachedRatio = 50
)
