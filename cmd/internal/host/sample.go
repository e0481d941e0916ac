package host

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/keys"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/web"
)

// The sample co-op is three real nodes in a temporary folder, which sync over a
// [sampleNetwork]. They have no API socket, and lie outside [Host.Root]. So no command
// can find the sample, it never becomes the default co-op, and it does not outlive its group.

// A sample is the running sample co-op.
type sample struct {
	template string
	windows  [2]*webUI          // the pages of Alex, who is the visitor, and of Bo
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
			return s.windows[0].address(""), nil
		}
		s.stop()
		<-s.removed
	}
	if slot.current, err = c.startSample(ctx, cmp.Or(template, defaultSample), language); err != nil {
		return "", err
	}
	return slot.current.windows[0].address(""), nil
}

// startSample builds the sample co-op and serves its two windows.
func (c computer) startSample(ctx context.Context, template, language string) (_ *sample, err error) {
	h := c.group.host
	removeAbandonedSamples()
	dir, err := os.MkdirTemp("", samplePrefix)
	if err != nil {
		return nil, err
	}
	lifetime, stop := context.WithCancel(c.group.ctx)
	s := &sample{template: template, stop: stop, lifetime: lifetime, removed: make(chan struct{})}
	b := h.buildSample(ctx, dir, template, language)
	defer func() {
		context.AfterFunc(lifetime, func() { s.remove(b) })
		if err != nil {
			stop()
			<-s.removed
		}
	}()
	if b.err != nil {
		return nil, fmt.Errorf("creating the sample co-op: %w", b.err)
	}
	for i, p := range b.people[:len(s.windows)] {
		l, err := web.Listen(anyLoopbackPort)
		if err != nil {
			return nil, err
		}
		server := web.NewChoice(h.Log) // its cookies end with the browser
		server.AttachSample(p.node, api.Process{Down: stop, Remove: stop})
		s.windows[i] = newWebUI(l, server, sampleComputer{
			computer: computer{group: c.group, dir: p.home.Dir(), onOpen: c.onOpen},
			origin:   c, sample: s, story: b, user: p, window: i,
		})
	}
	return s, nil
}

// remove stops whatever was started, and deletes the folder.
func (s *sample) remove(b *sampleBuilder) {
	defer close(s.removed)
	for _, ui := range s.windows {
		if ui != nil {
			ui.close()
		}
	}
	if b.stopOthers != nil {
		b.stopOthers()
	}
	b.keepPeople(0)
	if err := os.RemoveAll(b.dir); err != nil {
		b.host.Log.Warn("the sample co-op was not deleted", "error", err)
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
		if home, err := keys.Open(filepath.Join(dir, "0")); err == nil {
			home.Close()
			os.RemoveAll(dir)
		}
	}
}

// sampleComputer is the computer of the sample's own pages. It implements
// [web.Sample] and the tour of syncing, and has no desktop integration.
type sampleComputer struct {
	computer
	origin computer // of the pages from which the sample was opened
	sample *sample
	story  *sampleBuilder
	user   *samplePerson
	window int // the index of these pages among the sample's windows
}

func (c sampleComputer) Tour() (other, draft, poll string) {
	return [...]string{boName, alexName}[c.window], c.story.draft, c.story.poll
}

func (c sampleComputer) OpenOther() string { return c.sample.windows[1-c.window].address("") }

func (c sampleComputer) SetOnline(ctx context.Context, online bool) {
	c.user.port.setOnline(online)
	if online {
		c.user.awaitPeers(ctx)
	}
}

// maxSampleSync limits the wait for the sample's nodes to sync.
const maxSampleSync = 3 * time.Second

// awaitPeers waits until the node has synced, so that the next page shows the merged state.
func (p *samplePerson) awaitPeers(ctx context.Context) {
	for end := time.Now().Add(maxSampleSync); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		waiting := false
		err := p.node.Read(ctx, func(d *desk.Desk) {
			waiting = slices.ContainsFunc(d.Peers, func(p replica.Peer) bool { return !p.Live || !p.Equal })
		})
		if err != nil || !waiting {
			return
		}
	}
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
