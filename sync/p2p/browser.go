package p2p

import (
	"runtime"
	"time"
)

// inBrowser is a constant so that the linker drops what a browser cannot use.
const inBrowser = runtime.GOOS == "js"

// A browser dials sparingly. Each attempt costs it a WebRTC connection, it runs on a battery, and no
// other node depends on it.
const (
	browserPeers      = 3 // connected peers from which it dials no more
	browserToldAtOnce = 8 // concurrent dials of forwarded addresses

	// dialBrowser is the longest pause for a remembered peer. A browser cannot tell which are local.
	dialBrowser = 15 * time.Second
)

// limitBrowserDials lowers the number of dials that may start, given the number of connected peers.
func limitBrowserDials(room map[dialPriority]int, peers int) {
	room[forwardedPeer] -= maxForwardedDials - browserToldAtOnce
	if peers >= browserPeers {
		clear(room)
	}
}

// maxSilence returns how long a session may be silent before it is checked. The phone app runs while a person is
// looking at it, and often depends on a single peer.
func maxSilence() time.Duration {
	if inBrowser {
		return idleTimeout
	}
	return probeIdle
}
