package node

import "context"

// followers is the set of channels that [Node.Follow] returned. It belongs to the loop.
type followers map[chan struct{}]struct{}

// wake signals all followers without blocking.
func (f followers) wake() {
	for c := range f {
		notify(c)
	}
}

// notify signals a channel with a buffer of one, unless it already holds a signal.
func notify(due chan<- struct{}) {
	select {
	case due <- struct{}{}:
	default:
	}
}

// Follow returns a channel that is signalled when records are added or the view
// changes in another way, until ctx is done. Signals are coalesced, and the
// channel is never closed.
func (n *Node) Follow(ctx context.Context) (<-chan struct{}, error) {
	c := make(chan struct{}, 1)
	err := n.read(ctx, func() { n.followers[c] = struct{}{} })
	context.AfterFunc(ctx, func() {
		_ = n.read(context.Background(), func() { delete(n.followers, c) })
	})
	return c, err
}
