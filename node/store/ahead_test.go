package store_test

import (
	"testing"

	"coop/crdt/record"
	"coop/node/store"
)

func TestReadAheadReturnsCurrentRecords(t *testing.T) {
	s, err := store.OpenMemory()
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	all := make([]*record.Record, 200)
	for i := range all {
		all[i], _ = record.New(record.Header{Seq: 1, Depth: 1, Kind: "x"}, []byte{byte(i)}, record.NewPrivate([32]byte{}))
	}
	if err := s.Append(all); err != nil {
		t.Fatal(err)
	}
	a := store.Ahead{Store: s}
	for i := range 2 * len(all) {
		pos := i * (1 + 6*(i/len(all))) % len(all)
		if i == 100 {
			if err := s.Replace([]int{pos}, []*record.Record{all[pos].Erase()}); err != nil {
				t.Fatal(err)
			}
		}
		if r, err := a.Record(pos); err != nil || r.ID != all[pos].ID || r.HeaderOnly != (pos == 100) {
			t.Fatalf("at %d: %+v, %v", pos, r, err)
		}
	}
	if _, err := a.Record(len(all)); err == nil {
		t.Error("there is a record behind the last")
	}
}
