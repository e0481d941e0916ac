package host

import (
	"context"
	"time"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/node/keys"
	"coop/node/view"
)

// This file gives the tour in the pages what it needs of a sample: two windows, and the plug of the second.

// StartTour opens the sample like OpenSample, and unplugs Bo. It replaces a sample whose tour was played.
func (c thisComputer) StartTour(ctx context.Context, language string) (address string, err error) {
	s, err := c.openSample(ctx, "", language)
	if err == nil && s.tourWasPlayed(ctx) {
		s, err = c.replaceSample(ctx, s, language)
	}
	if err != nil {
		return "", err
	}
	s.plug().setOnline(false)
	return s.windows[0].address(""), nil
}

func (c sampleComputer) StartTour(ctx context.Context, language string) (address string, err error) {
	return c.origin.StartTour(ctx, language)
}

func (c sampleComputer) WasPlayed(ctx context.Context) bool { return c.sample.tourWasPlayed(ctx) }

// tourWasPlayed reports whether the tour's vote is decided or its request answered, on either member's node.
func (s *runningSample) tourWasPlayed(ctx context.Context) (played bool) {
	tour := s.coop.story.Tour
	for _, p := range s.coop.people[:len(s.windows)] {
		_ = p.node.Read(ctx, func(v *view.View) { // a node that has stopped shows nothing
			poll, _ := view.FindProposal(v.State, tour.Poll)
			request, _ := view.FindPayment(v.State, tour.Request)
			played = played || poll.Status != proposal.StatusOpen || request.Status != ledger.StatusPending
		})
	}
	return played
}

// replaceSample starts a sample of the same kind as old. It does not wait for the removal of old, whose pages may be
// asking.
func (c thisComputer) replaceSample(ctx context.Context, old *runningSample, language string) (*runningSample, error) {
	slot := &c.group.sample
	slot.mu.Lock()
	defer slot.mu.Unlock()
	if slot.current != old && slot.current != nil {
		return slot.current, nil // the button was selected twice
	}
	fresh, err := c.startSample(ctx, old.template, language)
	if err == nil {
		slot.current = fresh
		old.stop()
	}
	return fresh, err
}

// plug returns the port of Bo's node.
func (s *runningSample) plug() *samplePort { return s.coop.people[1].port }

func (c sampleComputer) Tour() (draft, poll, request string) {
	t := c.sample.coop.story.Tour
	return t.Draft, t.Poll, t.Request
}

func (c sampleComputer) Origins() [2]string { return c.sample.origins }

func (c sampleComputer) OpenOther() string { return c.sample.windows[1-c.window].address("") }

func (c sampleComputer) IsOnline() bool { return c.sample.plug().isOnline() }

func (c sampleComputer) SetOnline(ctx context.Context, online bool) {
	c.sample.plug().setOnline(online)
	if online {
		c.sample.coop.awaitSameRecords(ctx)
	}
}

// OpenEmpty returns to the welcome page from which the sample was opened, or else opens another.
func (c sampleComputer) OpenEmpty(ctx context.Context) (address string, err error) {
	if dir := c.origin.dir; dir != "" && IsRunning(dir) && !keys.Taken(dir) {
		return c.origin.open(ctx, dir, "")
	}
	return c.origin.Open(ctx, "", "")
}

// maxSampleSync limits the wait for a sample's nodes to sync.
const maxSampleSync = 3 * time.Second

// awaitSameRecords waits until all nodes have synced, so that the next page shows the merged state.
func (c *sampleCoop) awaitSameRecords(ctx context.Context) {
	for end := time.Now().Add(maxSampleSync); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		frontiers := map[[32]byte]bool{}
		connected := true
		for _, p := range c.people {
			err := p.node.Read(ctx, func(v *view.View) {
				frontiers[v.State.Frontier] = true
				for _, peer := range v.Peers {
					connected = connected && peer.Live
				}
			})
			if err != nil {
				return
			}
		}
		if connected && len(frontiers) == 1 {
			return
		}
	}
}
