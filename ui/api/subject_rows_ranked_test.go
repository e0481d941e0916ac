package api

import (
	"slices"
	"testing"

	"coop/crdt/record"
)

func TestOfferRankedReadsLittleMoreThanAPage(t *testing.T) {
	var sorted, want, got []RankedID
	for i := range 200 {
		sorted = append(sorted, RankedID{int64(-i / 3), record.ID{byte(i)}})
		if i%2 == 0 {
			want = append(want, sorted[i])
		}
	}
	q := Page{Limit: 5}
	for range len(want) / q.Limit {
		page, err := NewPager(q, RankedID.Compare, ParseRankedID)
		if err != nil {
			t.Fatal(err)
		}
		read := 0
		OfferRanked(page, sorted, func(id record.ID) bool { read++; return id[0]%2 == 0 })
		rows, more := page.Result()
		if got = append(got, rows...); read > 12 || more != (len(got) < len(want)) {
			t.Fatalf("up to row %d: read %d rows, more = %v", len(got), read, more)
		}
		q.After = rows[len(rows)-1].String()
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
