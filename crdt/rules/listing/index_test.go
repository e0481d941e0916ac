package listing_test

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/table"
)

// TestIndexAgreesWithMatch checks that a search finds the listings that match, with the fields that filters read.
func TestIndexAgreesWithMatch(t *testing.T) {
	r, sorter := rand.New(rand.NewPCG(1, 2)), listing.NewSorter()
	words := []string{"", "Käse", "kaese", "Brot", "d’olive", "d'olive", "MÖHREN", "moehren", "ßa", "u\u0308b"}
	word := func() string { return words[r.IntN(len(words))] }
	x, all := listing.Index{Table: table.New[record.ID, record.Bytes]()}, []listing.Listing{}
	for i := range 100 {
		l := listing.Listing{ID: record.ID{byte(i)}, Owner: record.ID{byte(i % 3)}, Kind: listing.Need,
			Status: listing.Closed, Title: word(), Text: word() + "\n" + word(), Place: word(), Code: word(),
			Category: word(), List: word(), Tags: []string{word(), word()}, Expires: r.Int64N(listing.MaxExpires),
			Price: listing.Price{Kind: listing.PriceAmount, From: word(), Unit: word(), Per: word()}}
		x.Add(&l, sorter.Places(&l, int64(i)))
		all = append(all, l)
	}
	for range 100 {
		q := listing.NewQuery(word()+" "+word(), word())
		var got, want []listing.Listing
		x.Search(q, func(h *listing.Hit) {
			title, _ := sorter.Place(listing.ByTitle, &all[h.ID[0]], 0)
			made := listing.MadeAt(int64(h.ID[0]))
			if string(h.TitleKey) != string(title.Key) || string(h.TimeKey) != string(made.Key) {
				t.Errorf("listing %d has the wrong sort keys", h.ID[0])
			}
			got = append(got, h.Listing)
		})
		for _, l := range all {
			if q.Match(l) {
				l.Title, l.Text, l.Place, l.Code = "", "", "", ""
				want = append(want, l)
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("%+v finds\n%+v, want\n%+v", q, got, want)
		}
	}
}
