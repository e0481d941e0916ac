package host

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"

	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/api"
	"coop/ui/web"
)

// The sample co-op is three real nodes in a temporary folder, which sync over a
// [sampleNetwork]. They have no API socket, and lie outside [Host.Root]. So no command
// can find the sample, it never becomes the default co-op, and it does not outlive its group.

// A runningSample is the sample co-op with its pages.
type runningSample struct {
	template string
	coop     *sampleCoop
	windows  [2]*webUI          // the pages of Alex, who is the visitor, and of Bo
	origins  [2]string          // those of windows
	stop     context.CancelFunc // starts to remove it, without waiting
	lifetime context.Context    // ends when stop is called
	removed  chan struct{}      // closed when its folder is gone
}

// A sampleSlot holds the one sample that a group may have.
type sampleSlot struct {
	mu      sync.Mutex
	current *runningSample // nil if there is none; guarded by mu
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
func (c thisComputer) OpenSample(ctx context.Context, language string) (address string, err error) {
	return c.OpenSampleOf(ctx, "", language)
}

// OpenSampleOf implements [web.TemplateSampler].
func (c thisComputer) OpenSampleOf(ctx context.Context, template, language string) (address string, err error) {
	s, err := c.openSample(ctx, template, language)
	if err != nil {
		return "", err
	}
	return s.windows[0].address(""), nil
}

// openSample returns the group's sample if it is of the given kind, and otherwise replaces it. "" accepts any kind.
func (c thisComputer) openSample(ctx context.Context, template, language string) (_ *runningSample, err error) {
	if template != "" && sampleStories[template] == nil {
		return nil, reason.New("founding/no-template", template, slices.Sorted(maps.Keys(sampleStories)))
	}
	slot := &c.group.sample
	slot.mu.Lock()
	defer slot.mu.Unlock()
	if s := slot.current; s != nil {
		if s.lifetime.Err() == nil && (template == "" || template == s.template) {
			return s, nil
		}
		s.stop()
		<-s.removed
	}
	slot.current, err = c.startSample(ctx, cmp.Or(template, defaultSample), language)
	return slot.current, err
}

// startSample builds the sample co-op and serves its two windows.
func (c thisComputer) startSample(ctx context.Context, template, language string) (_ *runningSample, err error) {
	removeAbandonedSamples()
	dir, err := os.MkdirTemp("", samplePrefix)
	if err != nil {
		return nil, err
	}
	lifetime, stop := context.WithCancel(c.group.ctx)
	s := &runningSample{template: template, stop: stop, lifetime: lifetime, removed: make(chan struct{})}
	s.coop, err = c.group.host.buildSample(ctx, dir, template, language)
	if err == nil {
		err = c.serveSample(s)
	}
	context.AfterFunc(lifetime, s.remove)
	if err != nil {
		stop()
		<-s.removed
		return nil, fmt.Errorf("creating the sample co-op: %w", err)
	}
	return s, nil
}

// serveSample starts the windows. Each must know the origins of both, so they listen first.
func (c thisComputer) serveSample(s *runningSample) error {
	var listeners []net.Listener
	for i := range s.windows {
		l, err := web.Listen(anyLoopbackPort)
		if err != nil {
			for _, l := range listeners {
				l.Close()
			}
			return err
		}
		listeners = append(listeners, l)
		s.origins[i] = "http://" + l.Addr().String()
	}
	for i, l := range listeners {
		p := s.coop.people[i]
		server := web.NewChoice(c.group.host.Log) // its cookies end with the browser
		server.AttachSample(p.node, api.Process{Down: s.stop, Remove: s.stop})
		s.windows[i] = newWebUI(l, server, sampleComputer{
			thisComputer: thisComputer{group: c.group, dir: p.dataDir.Dir(), onOpen: c.onOpen},
			origin:       c, sample: s, window: i,
		})
	}
	return nil
}

// remove stops whatever was started, and deletes the folder.
func (s *runningSample) remove() {
	defer close(s.removed)
	for _, ui := range s.windows {
		if ui != nil {
			ui.close()
		}
	}
	s.coop.close()
	if err := os.RemoveAll(s.coop.dir); err != nil {
		s.coop.host.Log.Warn("the sample co-op was not deleted", "error", err)
	}
}

const samplePrefix = "coop-sample-"

// removeAbandonedSamples deletes the user's samples whose process was killed. From the time that a sample has a second
// data folder, its process holds the lock of the first.
func removeAbandonedSamples() {
	seconds, _ := filepath.Glob(filepath.Join(os.TempDir(), samplePrefix+"*", "1"))
	for _, second := range seconds {
		dir := filepath.Dir(second)
		if info, err := os.Lstat(dir); err != nil || (runtime.GOOS != "windows" && info.Mode() != os.ModeDir|0o700) {
			continue // a link, or a folder that another user could have made
		}
		if dataDir, err := keys.Open(filepath.Join(dir, "0")); err == nil {
			dataDir.Close()
			os.RemoveAll(dir)
		}
	}
}

// sampleComputer is the computer of the sample's own pages. It implements
// [web.Sample] and the tour, and has no desktop integration.
type sampleComputer struct {
	thisComputer
	origin thisComputer // of the pages from which the sample was opened
	sample *runningSample
	window int // the index of these pages among the sample's windows
}

func (c sampleComputer) RemoveSample(ctx context.Context) (address string, err error) {
	if c.origin.dir != "" && IsRunning(c.origin.dir) {
		address, err = c.origin.open(ctx, c.origin.dir, "")
	} else {
		address, err = c.origin.Open(ctx, "", "")
	}
	if err == nil {
		c.sample.stop()
	}
	return address, err
}

func (sampleComputer) Habits() web.Habits { return web.Habits{NoMenu: true} }

func (sampleComputer) Take(context.Context, web.Habits) error {
	return reason.New("sample/unavailable")
}
