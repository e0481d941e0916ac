package host

import (
	"context"
	"os"
	"runtime/debug"
	"sync"

	"coop/node"
	"coop/node/view"
)

// Applying a history makes much garbage, so a replay trades about 100 MB of memory for fewer collections. The state
// grows with the records, so a longer history gets a lower percentage. A short one gains nothing.
const (
	minReplayed     = 5_000     // records
	extraGCPercents = 3_000_000 // divided by the number of records
)

// gcPercent is held by whoever changes that setting.
var gcPercent sync.Mutex

// Replay runs work that applies about that many records, with fewer garbage collections than usual.
func Replay(records int, work func()) {
	if records >= minReplayed && os.Getenv("GOGC") == "" && gcPercent.TryLock() {
		defer gcPercent.Unlock()
		defer debug.SetGCPercent(debug.SetGCPercent(100 + extraGCPercents/records))
	}
	work()
}

// openNode is like [node.Open], but is faster if the node has to apply all its records again.
func openNode(cfg node.Config) (n *node.Node, err error) {
	records := cfg.Store.Count()
	if records < minReplayed { // Replay would change nothing, so there is no reason to wait for the records
		return node.Open(cfg)
	}
	Replay(records, func() {
		n, err = node.Open(cfg)
		if err == nil { // the first read waits for the records, and later ones report any failure
			_ = n.Read(context.Background(), func(*view.View) {})
		}
	})
	return n, err
}
