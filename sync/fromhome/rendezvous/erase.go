package rendezvous

import (
	"context"
	"slices"
	"time"

	"coop/sync/fromhome/dht"
)

// A trace is one day's note of an invitation that this computer has written to, and has not emptied yet. Nodes may keep
// an item indefinitely, and whoever finds the invitation later could read the addresses in it.
const (
	maxTraces       = 32
	eraseWrites     = 2 // each may miss a few nodes
	maxEraseTries   = 4
	retryEraseAfter = 30 * time.Minute
)

// noteTrace remembers that the note is about to hold this computer's address. The caller holds n.mu.
func (n *note) noteTrace() {
	all := n.memory.Traces
	isInvitation := n.role == inviter || n.role == newcomer
	if isInvitation && !slices.Contains(all, n.secret) {
		n.memory.Traces = append(all[max(0, len(all)+1-maxTraces):], n.secret)
	}
}

// forgetTrace ends the attempts to empty a note. The caller holds r.mu.
func (r *run) forgetTrace(s secret) {
	r.memory.Traces = slices.DeleteFunc(r.memory.Traces, func(other secret) bool { return other == s })
	delete(r.erasing, s)
}

// leave retires the note. If it is to be emptied, its own goroutine does that, because that knows the nodes that were
// written to. The caller holds n.mu.
func (n *note) leave() {
	defer n.retire()
	if !n.isActive() || !slices.Contains(n.memory.Traces, n.secret) {
		return
	}
	if n.role == newcomer && n.coop.Admitted {
		n.forgetTrace(n.secret) // other newcomers may need the inviter's entry, and the inviter will empty the note
		return
	}
	n.erases = true
	n.erasing[n.secret] = time.Now().Add(retryEraseAfter)
}

// reviewTraces empties the notes that this computer left while it was not running or had no network. The caller holds
// r.mu.
func (r *run) reviewTraces(ctx context.Context) {
	if !r.isActive() || !r.seen.addr.IsValid() {
		return
	}
	for _, s := range r.memory.Traces {
		if r.notes[s] == nil && !time.Now().Before(r.erasing[s]) {
			r.erasing[s] = time.Now().Add(retryEraseAfter)
			r.running.Go(func() { r.erase(ctx, s, r.client.Item(s.signingSeed())) })
		}
	}
}

// erase replaces a note by an empty one.
func (r *run) erase(ctx context.Context, s secret, item *dht.Item) {
	written := 0
	for try := 0; try < maxEraseTries && written < eraseWrites && ctx.Err() == nil; try++ {
		if _, err := item.Read(ctx); err == nil && item.Write(ctx, s.seal(nil)) == nil {
			written++
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if written > 0 && ctx.Err() == nil && r.notes[s] == nil {
		r.forgetTrace(s)
	}
}
