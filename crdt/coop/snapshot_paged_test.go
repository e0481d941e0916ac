package coop_test

import (
	"bytes"
	"io"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/column"
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
)

// A pagedCache is a cache with a bulk.
type pagedCache struct {
	bytes.Buffer
	bulk bulk
}

func (c *pagedCache) Bulk() column.Bulk { return &c.bulk }

type bulk struct{ bytes.Buffer }

// Page returns a copy, so that a read beyond its end does not find the next page.
func (b *bulk) Page(no int) []byte {
	rest := b.Bytes()[no*column.PageBytes:]
	return slices.Clip(bytes.Clone(rest[:min(len(rest), column.PageBytes)]))
}

func cachedInPages(c *coop.Coop) coop.Stored {
	write := func(save func(io.Writer)) ([]byte, column.Pages) {
		var cache pagedCache
		cache.bulk.Write(make([]byte, column.PageBytes-100)) // so that even short lists span two pages
		save(&cache)
		return cache.Bytes(), &cache.bulk
	}
	var s coop.Stored
	s.Graph, s.GraphPages = write(c.SaveGraph)
	s.Fold, s.FoldPages = write(c.SaveFold)
	return s
}

// TestPagedCachesEqualMappedOnes switches two co-ops to their caches again and again, as a phone and a computer do.
func TestPagedCachesEqualMappedOnes(t *testing.T) {
	defer func(usual int) { column.MinPagedBytes = usual }(column.MinPagedBytes)
	column.MinPagedBytes = 1
	for seed := range uint64(2) {
		_, all := live(t, 100+seed, 120)
		rs := shuffled(all, seed)
		random := rand.New(rand.NewPCG(seed, 4))
		load := func(ref history.Ref) *record.Record { return rs[ref] }
		phone, computer := coop.New(load), coop.New(load)
		for i, r := range rs {
			for _, c := range []*coop.Coop{phone, computer} {
				if _, _, err := c.Add(r); err != nil {
					t.Fatal(err)
				}
			}
			if random.IntN(30) > 0 && i < len(rs)-1 {
				continue
			}
			for c, caches := range map[*coop.Coop]coop.Stored{phone: cachedInPages(phone), computer: cached(computer)} {
				caches.Load = load
				caches.Records = i + 1
				caches.Anchors = c.Log().Anchors()
				covered, err := c.Restore(caches)
				equal(t, "error", err, nil)
				equal(t, "records read from the caches", covered, i+1)
			}
			equal(t, "digest", phone.State().Digest(), computer.State().Digest())
			got, want := cached(phone), cached(computer)
			equal(t, "the graphs are equal", bytes.Equal(got.Graph, want.Graph), true)
			equal(t, "the states are equal", bytes.Equal(got.Fold, want.Fold), true)
		}

		withoutPages := cachedInPages(phone)
		withoutPages.FoldPages = nil
		_, covered := restore(t, rs, withoutPages, phone.Log().Anchors())
		equal(t, "records read from a state without its pages", covered, 0)
	}
}
