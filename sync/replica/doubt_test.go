package replica_test

import (
	"fmt"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

func TestPeriodStartsWhenTrustReturns(t *testing.T) {
	const day = 24 * time.Hour
	for _, c := range []struct {
		skew    time.Duration
		doubted bool // false stands for the records of a release that kept no doubts
	}{
		{-57 * 365 * day, true}, {-20 * day, true}, {-2 * day, true}, {20 * day, true}, {3650 * day, true},
		{-57 * 365 * day, false}, {-20 * day, false}, {3650 * day, false},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			w := newWorld(t, "Ana", "Bo")
			ana, bo := w.nodes[0], w.nodes[1]
			ana.writeAny("ack", nil)
			w.now = w.now.Add(10 * day)
			b := proposal.OpenBody{Version: []record.ID{}, Title: "Sell the van", Rule: proposal.Ordinary,
				Effects: []proposal.Effect{}, ClosesAt: w.now.Add(14 * day).UnixMilli()}
			poll := bo.write(proposal.KindOpen, must(proposal.Open(bo.coop.People(), bo.member(), b))).ID
			ana.skew = c.skew
			ana.r.DoubtClock(c.doubted)
			ana.readFileOf(bo)
			ack := ana.writeAny("ack", nil)
			want := ana.now() // a doubted clock may be the right one
			if c.doubted && want.Year() == 1970 {
				want = w.now.Add(-10 * day)
			}
			if ack.Time != want.UnixMilli() {
				t.Errorf("the record has the time %v, want %v", time.UnixMilli(ack.Time), want)
			}
			if !c.doubted {
				ana.doubts = nil
			}
			w.now, ana.skew = w.now.Add(day), 0
			trusted, closes := w.now, ana.count(proposal.KindClose)
			for _, later := range []time.Duration{0, 13*day - time.Minute, 2 * time.Minute} {
				wantCloses(t, ana, "before the deadline", closes)
				w.now = w.now.Add(later)
				ana.start()
				if got := ana.r.HeldSince(poll, w.now); !got.Equal(trusted) {
					t.Errorf("the period counts from %v, want %v", got, trusted)
				}
			}
			wantCloses(t, ana, "after the deadline", 1)
		})
	}
}

func TestDoubtLeavesEarlierPeriodsAlone(t *testing.T) {
	w := newWorld(t, "Ana")
	ana, began := w.nodes[0], w.now
	before := ana.writeAny("ack", nil)
	for range 3 {
		w.now = w.now.Add(48 * time.Hour)
		ana.r.DoubtClock(true)
		ana.writeAny("ack", nil)
		ana.r.DoubtClock(false)
		if got := ana.r.HeldSince(before.ID, w.now); !got.Equal(began) {
			t.Errorf("the period counts from %v, want %v", got, began)
		}
	}
}
