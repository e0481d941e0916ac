package search_test

import (
	"bytes"
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/table"
	"coop/node/search"
	"coop/node/view"
)

// A bill is a row whose text is its note and its sender's name.
type bill struct {
	Rank   int64
	Note   string
	Sender record.ID
}

// books is a state with an indexed and a related table.
type books struct {
	bills table.Table[record.ID, bill]
	names table.Table[record.ID, string]
}

func newBooks() books { return books{table.New[record.ID, bill](), table.New[record.ID, string]()} }

func (b books) clone() books { return books{table.Clone(b.bills), table.Clone(b.names)} }

// throughCache returns b as a node has it after switching to new caches.
func (b books) throughCache(t *testing.T) books {
	var cache bytes.Buffer
	table.Write(table.Cache{Writer: &cache}, []table.Any{table.Of(&b.bills), table.Of(&b.names)})
	read := newBooks()
	if _, err := table.Read(cache.Bytes(), nil, []table.Any{table.Of(&read.bills), table.Of(&read.names)}); err != nil {
		t.Fatal(err)
	}
	return read
}

func (b books) textOf(row bill) string {
	name, _ := b.names.Get(row.Sender)
	return row.Note + " " + name
}

func (b books) find(v *view.View, version int, word string) (ids []record.ID) {
	source := search.Source[bill]{
		Name: "bills", Table: b.bills, Related: []search.Related{search.ByID(b.names)}, Version: version,
		Describe: func(_ record.ID, row bill) search.Entry {
			return search.Entry{Rank: row.Rank, Text: []byte(b.textOf(row)), Keys: search.KeysOf(row.Sender)}
		},
	}
	for e := range search.Find(v, source, search.Containing(word)) {
		ids = append(ids, e.ID)
	}
	return ids
}

func (b books) scan(word string) (ids []record.ID) {
	ranks := map[record.ID]int64{}
	for id, row := range b.bills.All() {
		if strings.Contains(b.textOf(row), word) {
			ids = append(ids, id)
			ranks[id] = row.Rank
		}
	}
	slices.SortFunc(ids, func(x, y record.ID) int { return cmp.Or(cmp.Compare(ranks[y], ranks[x]), y.Compare(x)) })
	return ids
}

// TestIndexEqualsScan writes and deletes rows, returns to earlier states as a rejection does, and switches caches.
func TestIndexEqualsScan(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	words := []string{"jam", "jar", "rye", "oat", ""}
	anyWord := func() string { return words[random.IntN(len(words))] }
	v := &view.View{Cache: &view.Cache{}}
	states := []books{newBooks()}
	for round := range 1000 {
		b := states[max(0, len(states)-1-random.IntN(3))].clone()
		for range random.IntN(5) {
			id, sender := record.ID{byte(random.IntN(60))}, record.ID{byte(random.IntN(25))}
			switch random.IntN(8) {
			case 0:
				b.bills.Delete(id)
			case 1:
				b.names.Delete(sender)
			case 2, 3:
				if sender != (record.ID{}) {
					b.names.Put(sender, anyWord())
				}
			default:
				b.bills.Put(id, bill{random.Int64N(20), anyWord(), sender})
			}
		}
		if random.IntN(50) == 0 {
			b = b.throughCache(t)
		}
		states = append(states, b)
		word := anyWord()
		if got, want := b.find(v, 0, word), b.scan(word); !slices.Equal(got, want) {
			t.Fatalf("round %d: the index finds %q in %v, and a scan in %v", round, word, got, want)
		}
	}
}

func TestSearchIndexesOnlyWhatChanged(t *testing.T) {
	const bills, senders = 200, 20
	b := newBooks()
	for i := range bills {
		b.bills.Put(record.ID{byte(i)}, bill{int64(i), "jam", record.ID{byte(1 + i%senders)}})
	}
	v := &view.View{Cache: &view.Cache{}}
	version := 0
	for _, step := range []struct {
		name   string
		change func()
		rows   int
	}{
		{"the start", func() {}, bills},
		{"no change", func() {}, 0},
		{"a changed row", func() { b.bills.Put(record.ID{0}, bill{0, "rye", record.ID{1}}) }, 1},
		{"a new related row", func() { b.names.Put(record.ID{1}, "Mill") }, bills / senders},
		{"a row that no entry uses", func() { b.names.Put(record.ID{senders + 1}, "Farm") }, 0},
		{"a new version", func() { version++ }, bills},
		{"new caches", func() { b = b.throughCache(t) }, bills},
		{"a deleted row", func() { b.bills.Delete(record.ID{5}) }, 0},
		{"a new row", func() { b.bills.Put(record.ID{bills}, bill{Note: "oat"}) }, 1},
	} {
		before := search.Work(v)
		step.change()
		b.find(v, version, "jam")
		if got := search.Work(v) - before; got != step.rows {
			t.Errorf("after %s, a search indexed %d rows, want %d", step.name, got, step.rows)
		}
	}
}
