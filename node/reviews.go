package node

import (
	"time"

	"coop/node/service/market"
)

// reviewPoll is how often the node checks whether a sealed review has become due with time alone.
const reviewPoll = time.Minute

// reviewWatch remembers when the node last looked for reviews to publish.
type reviewWatch struct {
	confirmed int       // the number of confirmed commitments then
	next      time.Time // when to look again even if that number is the same
}

// publish publishes the user's sealed reviews that are due. While the node cannot sign, as when its keys are
// locked, they wait for a later check.
func (w *reviewWatch) publish(n *Node) {
	if n.writable() != nil {
		return
	}
	due := false
	_ = n.runOrFail(func() error { // a failure is recorded, and stops the node from writing
		now, confirmed := n.cfg.Now(), n.coop.ConfirmedReviews()
		if confirmed > 0 && (confirmed != w.confirmed || !now.Before(w.next)) {
			*w = reviewWatch{confirmed, now.Add(reviewPoll)}
			n.panics(func() { due = len(market.ReviewsToPublish(n.view())) > 0 })
		}
		return nil
	})
	if due {
		n.handle(input{do: func() error {
			_, err := n.execute(market.PublishReviews{})
			return err
		}})
	}
}
