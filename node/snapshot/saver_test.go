package snapshot_test

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/snapshot"
	"coop/node/snapshot/internal/heaplimit"
	"coop/node/store"
	"coop/node/view"
)

// step is the number of records that the heap may hold in these tests.
const step = 100

func init() { heaplimit.Records = step }

// past is a co-op that spans several cache steps, with a change of tellers near
// its end.
type past struct {
	*nodetest.House // closed
	records         []*record.Record
	want            *coop.State
	erased          *record.Record // the record before it was erased
}

func newHistory(t *testing.T, text string) (p past) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id, _ := ana.Offers("Quinces")
	p.erased = nodetest.Ask(ana, func(v *view.View) *record.Record {
		ref, _ := v.Coop.History().Find(id)
		return v.Load(ref)
	})
	for i := range 5 * step / 2 {
		ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new(fmt.Sprint("Article ", i)), Text: &text}})
		ana.Does(decide.OpenProposal{Title: "Flour"})
	}
	ana.Does(market.Erase{ID: id.String()})
	nodetest.AwaitSame(ana, others[0])
	nodetest.Decide([]string{"tellers:Ana,Bo"}, ana, others[0])
	ana.Does(decide.OpenProposal{Title: "Salt"})
	ana.Await("an anchor", func(v *view.View) bool {
		return len(v.State.Epochs) == 2 && len(ana.DataDir.Secrets().Kept.Anchors) == 1
	})
	others[0].Close()
	ana.Close()
	p.House = ana
	return p.read(t)
}

func (p past) read(t *testing.T) past {
	s, err := store.Open(p.DataDir.StoreDir())
	check(t, err)
	defer s.Close()
	for at := range s.Count() {
		r, err := s.Record(at)
		check(t, err)
		p.records = append(p.records, r)
	}
	c, _, err := coop.Restore(coop.Stored{Load: p.load, Records: len(p.records), Anchors: p.DataDir.Secrets().Kept.Anchors})
	check(t, err)
	p.want = c.State()
	return p
}

func (p past) load(ref history.Ref) *record.Record { return p.records[ref] }

// saver returns a Cacher for a new store that holds the first records.
func (p past) saver(t *testing.T, records int) (s *snapshot.Saver, dir string) {
	dataDir, err := keys.Open(p.DataDir.Dir())
	check(t, err)
	dir = t.TempDir()
	other, err := store.Open(dir)
	check(t, err)
	t.Cleanup(func() { check(t, errors.Join(other.Close(), dataDir.Close())) })
	if records > 0 {
		check(t, other.Append(p.records[:records]))
	}
	return &snapshot.Saver{Store: other, Coop: coop.New(p.load), Log: slog.New(slog.DiscardHandler), DataDir: dataDir, Load: p.load}, dir
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// TestStartKeepsOneStepInHeap checks that a start without caches keeps at most one step in
// the heap, and reaches the same state.
func TestStartKeepsOneStepInHeap(t *testing.T) {
	tier.Long(t)
	p := newHistory(t, "")
	s, _ := p.saver(t, len(p.records))
	ahead, told := 0, 0
	s.Reading = func(done, _ int) { told = done }
	s.Load = func(ref history.Ref) *record.Record { ahead = max(ahead, int(ref)-s.Covers()); return p.load(ref) }
	check(t, s.Restore())
	if ahead >= step || s.Covers() != len(p.records) {
		t.Errorf("it read %d records ahead of its caches, which cover %d of %d", ahead, s.Covers(), len(p.records))
	}
	if s.Coop.State().Digest() != p.want.Digest() || told < s.Covers()-step {
		t.Errorf("another state, or nobody heard how far it is behind %d", told)
	}

	check(t, s.Store.DeleteCache(store.Fold))
	if check(t, s.Restore()); s.Covers() != len(p.records) {
		t.Error("beside a whole graph all was folded at once")
	}
}

// TestInterruptedStartResumes checks that a start resumes from the steps of an interrupted
// one.
func TestInterruptedStartResumes(t *testing.T) {
	tier.Long(t)
	p := newHistory(t, "")
	s, _ := p.saver(t, len(p.records))
	s.Load = func(ref history.Ref) *record.Record {
		if ref > 2*step {
			runtime.Goexit()
		}
		return p.load(ref)
	}
	var cut sync.WaitGroup
	cut.Go(func() { _ = s.Restore() })
	cut.Wait()
	again := 0
	s.Load = func(ref history.Ref) *record.Record {
		if ref < step {
			again++
		}
		return p.load(ref)
	}
	if check(t, s.Restore()); again >= step || s.Coop.State().Digest() != p.want.Digest() {
		t.Errorf("it read %d records of the first step again, or has another state", again)
	}
}

// TestStepsCacheNothingContradictory checks that steps cache nothing that contradicts the data
// directory, and that the start then completes without them.
func TestStepsCacheNothingContradictory(t *testing.T) {
	tier.Long(t)
	for name, change := range map[string]func(*testing.T, past, *snapshot.Saver, string){
		"an anchor that was not stored": func(t *testing.T, _ past, s *snapshot.Saver, _ string) {
			check(t, s.DataDir.Keep(func(k *keys.Kept) { k.Anchors = nil }))
		},
		"an erased body that is still stored": func(t *testing.T, p past, s *snapshot.Saver, _ string) {
			for at, r := range p.records {
				if r.ID == p.erased.ID {
					p.records[at] = p.erased
				}
			}
			t.Cleanup(func() {
				if !s.Coop.BodiesChanged() {
					t.Error("nobody will take the body out of the store")
				}
			})
		},
		"no cache can be written": func(t *testing.T, _ past, _ *snapshot.Saver, dir string) {
			check(t, os.RemoveAll(filepath.Join(dir, "cache")))
			check(t, os.WriteFile(filepath.Join(dir, "cache"), nil, 0o600))
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newHistory(t, "")
			s, dir := p.saver(t, len(p.records))
			change(t, p, s, dir)
			check(t, s.Restore())
			if same := s.Coop.State().Digest() == p.want.Digest(); !same || s.Covers() == len(p.records) {
				t.Errorf("the same state: %v; %d of %d records were cached", same, s.Covers(), len(p.records))
			}
		})
	}
}

// stream adds all records without a pause, and returns the state after each
// switch to new caches.
func (p past) stream(t *testing.T, s *snapshot.Saver) (states []*coop.State) {
	for _, r := range p.records {
		_, _, err := s.Coop.Add(r)
		check(t, errors.Join(err, s.Store.Append([]*record.Record{r})))
		s.Came()
		if left, owed := s.Due(); owed && left <= 0 {
			graph, folded := s.Coop.History(), s.Coop.State()
			if check(t, s.SeeTo()); s.Coop.History() == graph || s.Covers() != graph.Len() {
				t.Fatalf("it does not go on from caches of %d records, but of %d", graph.Len(), s.Covers())
			}
			if s.Coop.State().Digest() != folded.Digest() {
				t.Fatal("it is not as it was")
			}
			states = append(states, s.Coop.State())
		}
	}
	return states
}

// TestBusyNodeStillFreesEachStep checks that a node that is never idle still frees each step. Its
// data directory knows an anchor that arrives late, as after the loss of the
// store.
func TestBusyNodeStillFreesEachStep(t *testing.T) {
	tier.Long(t)
	p := newHistory(t, "")
	s, _ := p.saver(t, 0)
	if got, want := len(p.stream(t, s)), len(p.records)/step; got != want {
		t.Errorf("it went on %d times, want %d", got, want)
	}
	if s.Coop.State().Digest() != p.want.Digest() {
		t.Error("another state")
	}
}

// TestReplacedCacheStaysMappedWhileUsed checks that a replaced cache stays mapped exactly as long as a
// state refers to it.
func TestReplacedCacheStaysMappedWhileUsed(t *testing.T) {
	tier.Long(t)
	if runtime.GOOS != "linux" {
		t.Skip("it reads /proc")
	}
	p := newHistory(t, strings.Repeat("ß", 9000)) // large enough for the caches to be memory-mapped
	s, dir := p.saver(t, 0)
	awaitMapped := func(want int) {
		t.Helper()
		for end := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
			runtime.GC()
			maps, _ := os.ReadFile("/proc/self/maps")
			got := strings.Count(string(maps), filepath.Join(dir, "cache", store.Fold))
			if got == want {
				return
			} else if got < want || time.Now().After(end) {
				t.Fatalf("%d folds are mapped, want %d", got, want)
			}
		}
	}
	first := p.stream(t, s)[1].Listings // the first with a MiB
	awaitMapped(2)
	for _, l := range first.All() {
		if l.Title == "" {
			t.Fatal("a listing has lost its title")
		}
	}
	awaitMapped(1)
}

func TestLimitOnOperationsGrowsWithTheCoop(t *testing.T) {
	tier.Long(t)
	p := newHistory(t, "")
	defer func(usual int) { heaplimit.Acts = usual }(heaplimit.Acts)
	heaplimit.Acts = 5
	s, _ := p.saver(t, 0)
	check(t, s.Restore())
	states := p.stream(t, s)
	first, last := states[0].Records, states[len(states)-1].Records-states[len(states)-2].Records
	if first > step/4 || last != step {
		t.Errorf("the first switch came after %d records, and the last after %d more", first, last)
	}
}
