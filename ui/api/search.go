package api

import (
	"iter"

	"coop/crdt/record"
	"coop/node/search"
)

// OfferFound offers the results of [search.Find], from the cursor on, until no later one can be on the page. For each,
// rowOf returns the ID to list it under, or false to leave it out.
func OfferFound(page *Pager[RankedID], found iter.Seq[*search.Entry], rowOf func(record.ID) (record.ID, bool)) {
	offered := 0
	var lastRank int64
	for e := range found {
		if page.After != nil && e.Rank > page.After.Rank {
			continue
		}
		// The page orders the rows of one rank differently, so it needs all of them.
		if offered > page.Size && e.Rank < lastRank {
			return
		}
		id, ok := rowOf(e.ID)
		row := RankedID{Rank: e.Rank, ID: id}
		if ok && (page.After == nil || row.Compare(*page.After) > 0) {
			page.Offer(row)
			offered++
			lastRank = e.Rank
		}
	}
}
