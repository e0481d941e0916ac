package main

import (
	"fmt"
	"time"

	"coop/crdt/record"
	"coop/node/service/market"
	"coop/node/view"
)

// crowd measures 64 newcomers who connect to one node at the same time. They do not learn each other's addresses.
func (b *bench) crowd() {
	n, held := max(b.size(64), 4), b.size(1000)
	hub := b.found()
	b.fill(hub, held)
	hub.online()
	invited, err := hub.node.Invite(b.ctx, n, time.Hour, false)
	check(err)
	peers := []*peer{hub}
	for i := range n {
		p := &peer{dir: b.home(), unlisted: true}
		peers = append(peers, p.joining(invited.Code, fmt.Sprint("Bo ", i)))
	}
	defer closeAll(peers)
	began := time.Now()
	writers(n, func(i int) {
		peers[i+1].online()
		peers[i+1].await(func(v view.View) bool { return v.Me.ID != (record.ID{}) && v.State.Listings.Len() == held })
	})
	b.print("crowd: all have joined", n, "s", []float64{seconds(began)}, nil)
	awaitSame(peers)
	var took []float64
	for i := range b.size(30) {
		took = append(took, spread(peers, i))
	}
	b.print("crowd: all have an item", n, "ms", took, nil)
}

// terms has three members replace the two tellers a hundred times, and measures the effect on later changes and starts.
func (b *bench) terms() {
	n := b.size(100)
	peers := b.group(3)
	b.seat(peers)
	var took []float64
	for i := range n {
		began := time.Now()
		b.decide(peers, fmt.Sprint("tellers:Ana,Bo ", 1+i%2))
		for _, p := range peers {
			p.await(func(v view.View) bool { return len(v.State.Epochs) == i+3 })
		}
		took = append(took, millis(began))
	}
	b.print("change of tellers, the last against the first", n, "ms", took[n-n/4:], took[:n/4])
	peers[0].does(market.AddListing{ListingFields: draft(0)})
	closeAll(peers)
	b.starts("start after changes of tellers", n, peers[0].dir)
}
