package compat

import (
	"bytes"
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/node/store"
)

// TestKeptCachesEqualReplay restores every data folder of every release from its caches. If this program keeps them,
// it must then have the same digest and write the same bytes as after a replay. It must keep those of the last release.
func TestKeptCachesEqualReplay(t *testing.T) {
	tier.Long(t)
	tier.Versions(t)
	forEachFixture(t, func(t *testing.T, l *lab, _ manifest) {
		commit := path.Base(t.Name())
		homes := l.homesWithCaches()
		if len(homes) == 0 {
			t.Fatal("the fixture has no caches")
		}
		for _, home := range homes {
			got := compareCachesWithReplay(t, l.path(home))
			if got.hasBranches && got.sameDigest {
				// What a cache holds of an abandoned branch depends on when its records arrived, in every release.
				l.program = only(released(t, commit))
				check(t, os.RemoveAll(l.path(home+"/store/cache")))
				l.do(home, "member", "list")
				got = compareCachesWithReplay(t, l.path(home))
			}
			switch {
			case !got.isKept && commit == lastRelease(t):
				t.Errorf("the caches of %s were discarded; see earlierFormats in crdt/coop", home)
			case got.isKept && !(got.sameDigest && got.sameGraph && got.sameFold):
				t.Errorf("the kept caches of %s differ from a replay: %+v", home, got)
			}
		}
	})
}

func (l *lab) homesWithCaches() (homes []string) {
	check(l.t, fs.WalkDir(os.DirFS(l.dir), ".", func(name string, _ fs.DirEntry, err error) error {
		if home, ok := strings.CutSuffix(name, "/store/cache"); ok {
			homes = append(homes, home)
		}
		return err
	}))
	return homes
}

// A cacheComparison says how a co-op that was restored from its caches relates to a replay. It is zero if they were
// discarded.
type cacheComparison struct {
	isKept                          bool
	hasBranches                     bool // whether the co-op has had a forced change of tellers
	sameDigest, sameGraph, sameFold bool
}

func compareCachesWithReplay(t *testing.T, home string) cacheComparison {
	s, err := store.Open(keys.StoreDir(home))
	check(t, err)
	defer s.Close()
	load := func(ref history.Ref) *record.Record {
		r, err := s.Record(int(ref))
		check(t, err)
		return r
	}
	kept, covered, err := coop.Restore(coop.Stored{
		Load: load, Records: s.Count(), Graph: s.Cache(store.Graph), Fold: s.Cache(store.Fold),
	})
	check(t, err)
	if covered == 0 {
		return cacheComparison{}
	}
	keptGraph, keptFold := cachesOf(kept)
	replayed, _, err := coop.Restore(coop.Stored{Load: load, Records: s.Count(), Anchors: kept.Log().Anchors()})
	check(t, err)
	graph, fold := cachesOf(replayed)
	return cacheComparison{
		isKept:      true,
		hasBranches: len(kept.History().OfKind(member.KindForcedChange)) > 0,
		sameDigest:  kept.State().Digest() == replayed.State().Digest(),
		sameGraph:   bytes.Equal(keptGraph, graph),
		sameFold:    bytes.Equal(keptFold, fold),
	}
}

func cachesOf(c *coop.Coop) (graph, fold []byte) {
	var graphFile, foldFile bytes.Buffer
	c.SaveGraph(&graphFile)
	c.SaveFold(&foldFile)
	return graphFile.Bytes(), foldFile.Bytes()
}
