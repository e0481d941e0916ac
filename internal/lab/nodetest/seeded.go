package nodetest

import (
	"errors"
	"testing"
	"testing/cryptotest"
	"time"

	"coop/crdt/record"
	"coop/node/start"
)

// seededTime is when a seeded co-op is founded, and where its house's clock starts.
var seededTime = time.Date(2027, 1, 12, 12, 0, 0, 0, time.UTC)

// FoundSeeded is like [Found], but the keys follow from a seed and the time is fixed, so the co-op's ID is the same in
// every run. Its node does not run until [House.Anything] or [House.Busy] has added records, which are then the same
// too. It replaces the source of crypto/rand for the rest of the test, which must not be parallel. Close other houses
// first: a running node draws from that source at unpredictable times.
func FoundSeeded(t *testing.T, seed uint64, who string, units ...string) *House {
	t.Helper()
	return FoundSeededWith(t, seed, start.FoundAs{Name: "Willow Street", As: who, Device: "laptop", Units: units})
}

// FoundSeededWith is like [FoundSeeded] with all options.
func FoundSeededWith(t *testing.T, seed uint64, as start.FoundAs) *House {
	t.Helper()
	h := house(t, NewStreet(), as.As)
	h.off = time.Until(seededTime)
	h.openHome()
	cryptotest.SetGlobalRandom(t, seed)
	founding := func(r *record.Record) error { return h.Store.Append([]*record.Record{r}) }
	_, err := start.Found(h.DataDir, founding, as, seededTime)
	if err := errors.Join(err, h.Store.Close(), h.DataDir.Close()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(h.Close)
	return h
}
