package host

import (
	"context"
	"time"

	"coop/node/desk"
	"coop/node/keys"
)

// This file gives the tour in the pages what it needs of a sample: two windows, and the plug of the second.

// StartTour opens the sample like OpenSample, and unplugs Bo.
func (c computer) StartTour(ctx context.Context, language string) (address string, err error) {
	s, err := c.openSample(ctx, "", language)
	if err != nil {
		return "", err
	}
	s.plug().setOnline(false)
	return s.windows[0].address(""), nil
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
			err := p.node.Read(ctx, func(d *desk.Desk) {
				frontiers[d.State.Frontier] = true
				for _, peer := range d.Peers {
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
