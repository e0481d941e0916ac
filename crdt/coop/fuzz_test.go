package coop_test

import (
	"runtime"
	"slices"
	"testing"

	"coop/crdt/column"
	"coop/crdt/consensus"
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// FuzzRestore passes arbitrary bytes as the tables of a snapshot. Restore must use
// or discard them without panicking or allocating much. The cached log before them
// is protected only by the store's checksum.
func FuzzRestore(f *testing.F) {
	_, ds := found(f, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	ana.offer("Apples")
	ana.act(member.KindInvite, member.NewInvite(key("code").Public(), 2, 0, false))
	commitAll(ana, ben)
	f.Add([]byte{})
	fold := cached(ana.c).Fold
	tables := fold
	column.Read[byte](&tables)
	_, tables, err := consensus.Open(ana.c.History(), tables, nil)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(tables)
	held := ana.held
	f.Fuzz(func(t *testing.T, rest []byte) {
		snapshot := slices.Concat(fold[:len(fold)-len(tables)], rest)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		c, n, err := coop.Restore(coop.Stored{Load: func(ref history.Ref) *record.Record { return held[ref] }, Records: len(held), Fold: snapshot})
		runtime.ReadMemStats(&after)
		if took := after.TotalAlloc - before.TotalAlloc; took > 64<<20+uint64(256*len(snapshot)) {
			t.Errorf("a snapshot of %d bytes takes %d of memory", len(snapshot), took)
		}
		if err != nil || n > len(held) || c.History().Len() != len(held) {
			t.Errorf("%d of %d records restored: %v", n, len(held), err)
		}
	})
}
