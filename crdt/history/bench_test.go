package history_test

import (
	"fmt"
	"math/rand"
	"runtime"
	"testing"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/internal/lab/tier"
)

// benchDevices devices write in turn, a few records at a time, and usually see
// each other's.
const benchDevices = 100

// town returns n records by benchDevices devices. They are unsigned, because
// signatures are not what is measured.
func town(n int) []*record.Record {
	w := &writer{}
	var all []intro
	for d := range benchDevices {
		all = append(all, intro{Member: memberOf(d), Device: device(d)})
	}
	out := list(w.found(keyOf(0), all...))
	rng := rand.New(rand.NewSource(1))
	last := make([]*record.Record, benchDevices)
	last[0] = out[0]
	keys := make([]record.Key, benchDevices)
	for d := range keys {
		keys[d] = device(d)
	}
	for len(out) < n {
		d := rng.Intn(benchDevices)
		for range 1 + rng.Intn(4) {
			var parents []*record.Record
			if last[d] == nil || rng.Intn(2) == 0 {
				parents = list(out[max(0, len(out)-1-rng.Intn(20))])
			}
			last[d] = w.unsigned(keys[d], w.header(content, last[d], parents...))
			out = append(out, last[d])
		}
	}
	return out[:n]
}

// unsigned returns a header-only content record that is marked as verified.
func (w *writer) unsigned(device record.Key, h record.Header) *record.Record {
	w.nonce++
	h.Version, h.Device, h.Time = record.Version, device, int64(w.nonce)
	r, err := record.Trusted(record.Marshal(h), record.Sig{}, nil, true)
	if err != nil {
		panic(err)
	}
	return r
}

func admitAll(b testing.TB, h *history.History, rs []*record.Record) {
	for _, r := range rs {
		if _, _, err := h.Admit(r); err != nil {
			b.Fatal(err)
		}
	}
}

// TestCostDoesNotGrowWithHistory checks that admission and ancestry queries do not slow down as the
// history grows. Walking the graph would cost 100 times as much.
func TestCostDoesNotGrowWithHistory(t *testing.T) {
	tier.Long(t)
	w := &writer{}
	first := w.found(keyOf(0), intro{Member: memberOf(0), Device: device(0)}, intro{Member: memberOf(1), Device: device(1)})
	unseen := w.unsigned(device(1), w.header(content, nil, first))
	h := newHistory()
	admitAll(t, h, list(first, unseen))
	tip := first
	more := func(n int) (rs []*record.Record) {
		for range n {
			tip = w.unsigned(device(0), w.header(content, tip))
			rs = append(rs, tip)
		}
		return rs
	}
	const ask = 64
	// measure returns the shortest times for 64 admissions and for 64 queries.
	measure := func() (admit, past time.Duration) {
		admit, past = time.Hour, time.Hour
		for range 10 {
			rs := more(ask)
			start := time.Now()
			admitAll(t, h, rs)
			admit = min(admit, time.Since(start))
			start = time.Now()
			for n := range history.Ref(ask) {
				if h.InPast(1, history.Ref(h.Len()-1)-n) {
					t.Fatal("it is in the past of what never saw it")
				}
			}
			past = min(past, time.Since(start))
		}
		return admit, past
	}
	admitAll(t, h, more(100))
	admitFew, pastFew := measure()
	admitAll(t, h, more(10_000))
	admitMany, pastMany := measure()
	t.Logf("64 admissions %v and %v, questions %v and %v", admitFew, admitMany, pastFew, pastMany)
	const room = 12
	if admitMany > room*admitFew {
		t.Errorf("admission: %v with few records, %v with many", admitFew, admitMany)
	}
	if pastMany > room*pastFew {
		t.Errorf("past: %v with few records, %v with many", pastFew, pastMany)
	}
}

// TestCostDoesNotGrowWithDevices checks that the cost of another device does not depend on the
// number of devices. A guest can invent any number, each writing one record that
// names all the others.
func TestCostDoesNotGrowWithDevices(t *testing.T) {
	const devices, most = 4_000, 2_000 // bytes of memory a device; whole clocks would take 16,000
	w := &writer{}
	rs := list(w.found(keyOf(0), intro{Member: memberOf(0), Device: device(0)}))
	last := func() *record.Record { return rs[len(rs)-1] }
	for d := 0; d < devices; d += 400 { // as many as a body holds
		var some []intro
		for i := range 400 {
			some = append(some, intro{Member: memberOf(0), Device: device(d + i)})
		}
		rs = append(rs, w.act(keyOf(0), last(), nil, some...))
	}
	for d := 1; d < devices; d++ {
		rs = append(rs, w.unsigned(device(d), w.header(content, nil, last())))
	}
	before := heap()
	h := newHistory()
	admitAll(t, h, rs)
	if each := (heap() - before) / devices; each > most {
		t.Errorf("a device that wrote once takes %d bytes, want at most %d", each, most)
	}
	end := history.Ref(h.Len() - 1)
	if !h.InPast(0, end) || !h.InPast(end/2, end) || h.InPast(end, end/2) {
		t.Error("the past is another")
	}
	runtime.KeepAlive(rs)
}

var sizes = []int{1_000, 100_000}

// BenchmarkAdmit measures one admission, excluding the signature check.
func BenchmarkAdmit(b *testing.B) {
	for _, n := range sizes {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			rs := town(n + b.N)
			h := newHistory()
			admitAll(b, h, rs[:n])
			runtime.GC()
			b.ReportAllocs()
			b.ResetTimer()
			admitAll(b, h, rs[n:])
		})
	}
}

func BenchmarkInPast(b *testing.B) {
	for _, n := range sizes {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			h := newHistory()
			admitAll(b, h, town(n))
			rng := rand.New(rand.NewSource(2))
			pairs := make([][2]history.Ref, 4096)
			for i := range pairs {
				pairs[i] = [2]history.Ref{history.Ref(rng.Intn(n)), history.Ref(rng.Intn(n))}
			}
			b.ResetTimer()
			for i := range b.N {
				p := pairs[i%len(pairs)]
				h.InPast(p[0], p[1])
			}
		})
	}
}

// BenchmarkDigest and BenchmarkBeyond measure the queries that every sync makes.
func BenchmarkDigest(b *testing.B) {
	h := newHistory()
	admitAll(b, h, town(100_000))
	for b.Loop() {
		h.Digest()
	}
}

func BenchmarkBeyond(b *testing.B) {
	rs := town(100_000)
	h := newHistory()
	admitAll(b, h, rs[:99_900])
	tips := h.Tips()
	admitAll(b, h, rs[99_900:])
	for b.Loop() {
		if got := len(h.Beyond(tips)); got != 100 {
			b.Fatalf("%d records beyond, want 100", got)
		}
	}
}

// BenchmarkMemory reports the bytes kept for each record.
func BenchmarkMemory(b *testing.B) {
	const n = 100_000
	rs := town(n)
	for b.Loop() {
		before := heap()
		h := newHistory()
		admitAll(b, h, rs)
		b.ReportMetric(float64(heap()-before)/n, "B/record")
		runtime.KeepAlive(h)
	}
	runtime.KeepAlive(rs)
}
