package host

import (
	"cmp"
	"context"
	"maps"
	"os"
	"slices"
	"sync"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/web"
)

// The sample co-op is a real node in a temporary folder. It has no network and no
// API socket, and it lies outside [Host.Root]. So no command can find it, it never
// becomes the default co-op, and it does not outlive its group.

// A sample is the running sample co-op.
type sample struct {
	template string
	ui       *webUI
	stop     context.CancelFunc // starts to remove it, without waiting
	lifetime context.Context    // ends when stop is called
	removed  chan struct{}      // closed when its folder is gone
}

// A sampleSlot holds the one sample that a group may have.
type sampleSlot struct {
	mu      sync.Mutex
	current *sample // nil if there is none; guarded by mu
}

// close removes the sample, if there is one, and waits until it is gone.
func (s *sampleSlot) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != nil {
		s.current.stop()
		<-s.current.removed
	}
}

// inUse reports whether there is a sample that has not been removed.
func (s *sampleSlot) inUse() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current != nil && s.current.lifetime.Err() == nil
}

// OpenSample implements [web.Sampler].
func (c computer) OpenSample(ctx context.Context, language string) (address string, err error) {
	return c.OpenSampleOf(ctx, "", language)
}

// OpenSampleOf implements [web.TemplateSampler].
func (c computer) OpenSampleOf(ctx context.Context, template, language string) (address string, err error) {
	if template != "" && sampleStories[template] == nil {
		return "", reason.New("founding/no-template", template, slices.Sorted(maps.Keys(sampleStories)))
	}
	slot := &c.group.sample
	slot.mu.Lock()
	defer slot.mu.Unlock()
	if s := slot.current; s != nil {
		if s.lifetime.Err() == nil && (template == "" || template == s.template) {
			return s.ui.address(""), nil
		}
		s.stop()
		<-s.removed
	}
	if slot.current, err = c.startSample(ctx, cmp.Or(template, defaultSample), language); err != nil {
		return "", err
	}
	return slot.current.ui.address(""), nil
}

// startSample builds the sample co-op and serves its web UI.
func (c computer) startSample(ctx context.Context, template, language string) (_ *sample, err error) {
	h := c.group.host
	dir, err := os.MkdirTemp("", "coop-sample-")
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			os.RemoveAll(dir)
		}
	}()
	visitor, err := h.buildSample(ctx, dir, template, language)
	if err != nil {
		return nil, err
	}
	l, err := web.Listen(anyLoopbackPort)
	if err != nil {
		visitor.close()
		return nil, err
	}
	lifetime, stop := context.WithCancel(c.group.ctx)
	s := &sample{template: template, stop: stop, lifetime: lifetime, removed: make(chan struct{})}
	server := web.NewChoice(h.Log) // its cookies end with the browser
	server.AttachSample(visitor.node, api.Process{Down: stop, Remove: stop})
	s.ui = newWebUI(l, server, sampleComputer{
		computer: computer{group: c.group, dir: visitor.home.Dir(), onOpen: c.onOpen}, origin: c, stop: stop,
	})
	context.AfterFunc(lifetime, func() {
		defer close(s.removed)
		s.ui.close()
		visitor.close()
		if err := os.RemoveAll(dir); err != nil {
			h.Log.Warn("the sample co-op was not deleted", "error", err)
		}
	})
	return s, nil
}

// sampleComputer is the computer of the sample's own pages. It implements
// [web.Sample], and has no desktop integration.
type sampleComputer struct {
	computer
	origin computer // of the pages from which the sample was opened
	stop   func()
}

func (c sampleComputer) RemoveSample(ctx context.Context) (address string, err error) {
	if c.origin.dir != "" && IsRunning(c.origin.dir) {
		address, err = c.origin.open(ctx, c.origin.dir, "")
	} else {
		address, err = c.origin.Open(ctx, "", "")
	}
	if err == nil {
		c.stop()
	}
	return address, err
}

func (sampleComputer) Habits() web.Habits { return web.Habits{NoMenu: true} }

func (sampleComputer) Take(context.Context, web.Habits) error {
	return reason.New("sample/unavailable")
}
