package main

import (
	"runtime"
	"time"

	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/marketapi"
	"coop/ui/words"
)

var searching = work{"search", (*bench).search, []string{
	"search for a rare word", "search for a word in every listing", "search with facets", "search heap",
}}

// search measures the first page of a search among 150,000 listings after a start, and the heap that remains.
func (b *bench) search() {
	n := b.size(150000)
	a := b.found()
	b.fill(a, n)
	a.close()
	a, err := openPeer(a.dir)
	check(err)
	defer a.close()
	client := api.Direct(allapi.New(a.node, words.English, api.Process{}))
	rare := marketapi.ListingsRequest{Search: "777"}
	b.print("search for a rare word", n, "ms", timeQuery(b, client, marketapi.ListingsRoute, rare, func() {}), nil)
	b.print("search for a word in every listing", n, "ms",
		timeQuery(b, client, marketapi.ListingsRoute, marketapi.ListingsRequest{Search: "bread"}, func() {}), nil)
	var took []float64
	for range 20 {
		began := time.Now()
		check(a.node.Read(b.ctx, func(v *view.View) {
			_, err := marketapi.PresentStorefront(api.NewPresenter(v,
				words.Speaker{Language: words.English}), marketapi.StorefrontRequest{ListingsRequest: rare})
			check(err)
		}))
		took = append(took, millis(began))
	}
	b.print("search with facets", n, "ms", took, nil)
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	b.print("search heap", n, "MB", []float64{float64(memory.HeapInuse) / 1e6}, nil)
}
