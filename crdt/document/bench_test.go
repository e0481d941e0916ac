package document_test

import (
	"bytes"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/internal/lab/usage"
)

func listingOps() []document.Op {
	return []document.Op{
		document.Put("title", "Apples"), document.PutInt("price", 450), document.PutBool("open", true),
		document.Put("place", "Willow Street 5"), document.ListInsert("tags", 0, "fruit"), document.ListInsert("tags", 1, "autumn"),
		document.Splice("notes", 0, 0, strings.Repeat("Fresh from the garden. ", 12)),
	}
}

// timed admits records first, so that it times only the library.
func timed(b *testing.B, w *world, records []*record.Record, look bool) {
	b.Helper()
	took := time.Duration(0)
	for b.Loop() {
		b.StopTimer()
		r := &replica{t: b, h: history.New(rules(w.keys)), errs: map[record.ID]string{}}
		r.lib = document.NewLibrary(r.h, r.body, []document.Schema{page})
		var refs []history.Ref
		for _, rec := range records {
			ref, _, err := r.h.Admit(rec)
			if err != nil {
				b.Fatal(err)
			}
			r.records = append(r.records, rec)
			if document.IsContent(rec.Kind) {
				refs = append(refs, ref)
			}
		}
		before := usage.CPU()
		b.StartTimer()
		for _, ref := range refs {
			doc, err := r.lib.Add(ref)
			if err != nil {
				b.Fatal(err)
			}
			if look {
				r.lib.Value(doc)
			}
		}
		took += usage.CPU() - before
	}
	b.ReportMetric(float64(took.Microseconds())/float64(b.N)/float64(len(records)-1), "cpu-µs/record")
	b.ReportMetric(float64(took.Milliseconds())/float64(b.N), "cpu-ms/op")
}

// BenchmarkCreate applies 10,000 listings that are never edited.
func BenchmarkCreate(b *testing.B) {
	w := newWorld(b, 1)
	for range 10_000 {
		w.create(0, listingOps()...)
	}
	timed(b, w, w.nodes[0].records, true)
}

// BenchmarkSequential applies 2,000 sequential edits to one document.
func BenchmarkSequential(b *testing.B) {
	w := newWorld(b, 2)
	doc := w.create(0, listingOps()...)
	for i := range 2_000 {
		w.mustEdit(0, doc, document.PutInt("price", int64(i)), document.Splice("notes", i%100, 1, "word"))
	}
	timed(b, w, w.nodes[0].records, true)
}

// BenchmarkConcurrent applies 1,000 concurrent edits from each of two devices, in their order of
// arrival.
func BenchmarkConcurrent(b *testing.B) { concurrent(b, 2, 1_000, true) }

// BenchmarkConcurrentUnread is BenchmarkConcurrent without reading the document.
func BenchmarkConcurrentUnread(b *testing.B) { concurrent(b, 2, 1_000, false) }

// BenchmarkConcurrentEight is BenchmarkConcurrent with eight devices.
func BenchmarkConcurrentEight(b *testing.B) { concurrent(b, 8, 250, true) }

func concurrent(b *testing.B, devices, edits int, look bool) {
	w := newWorld(b, devices)
	doc := w.create(0, listingOps()...)
	w.sync()
	records := w.nodes[0].records
	for i := range edits {
		for n := range devices {
			w.mustEdit(n, doc, document.PutInt("price", int64(i)), document.Splice("notes", i%100, 1, "word"))
			records = append(records, w.nodes[n].records[len(w.nodes[n].records)-1])
		}
	}
	timed(b, w, records, look)
}

// BenchmarkHandbook applies 50,000 edits to a text of 100,000 characters, by eight people who sync
// weekly.
func BenchmarkHandbook(b *testing.B) {
	records, w := handbook(b, 8, 50_000, 625)
	timed(b, w, records, false)
}

// BenchmarkOldHead applies 10,000 edits that one device makes on an old version while another
// continues.
func BenchmarkOldHead(b *testing.B) {
	records, w := handbook(b, 2, 20_000, 10_000)
	timed(b, w, records, false)
}

// BenchmarkFullAllowance applies one device's entire quota for a text, in as many splices as fit,
// concurrently with another device's writing.
func BenchmarkFullAllowance(b *testing.B) {
	w := newWorld(b, 2)
	doc := w.create(0, document.Splice("notes", 0, 0, strings.Repeat("work ", 10_000)))
	w.sync()
	w.mustEdit(1, doc, document.Splice("notes", 0, 0, "apart"))
	rng := rand.New(rand.NewPCG(1, 1))
	for err := error(nil); err == nil; {
		var ops []document.Op
		for range document.MaxOps {
			ops = append(ops, document.Splice("notes", rng.IntN(40_000), 1, "w"))
		}
		err = w.edit(0, doc, ops...)
	}
	records := slices.Concat(w.nodes[0].records[:2], w.nodes[1].records[2:], w.nodes[0].records[2:len(w.nodes[0].records)-1])
	timed(b, w, records, false)
}

// BenchmarkOneMore adds one edit to a handbook and reads the result.
func BenchmarkOneMore(b *testing.B) {
	records, w := handbook(b, 8, 50_000, 625)
	doc, rng := records[1].ID, rand.New(rand.NewPCG(1, 1))
	w.nodes[0].lib.Value(doc)
	took := time.Duration(0)
	for b.Loop() {
		b.StopTimer()
		rec := w.sign(0, document.KindEdit, document.Edit{Doc: doc, Ops: edited(rng, 90_000)}.Encode())
		before := usage.CPU()
		b.StartTimer()
		w.nodes[0].add(rec)
		w.nodes[0].lib.Value(doc)
		took += usage.CPU() - before
	}
	b.ReportMetric(float64(took.Microseconds())/float64(b.N)/1000, "cpu-ms/op")
}

// BenchmarkType types a word into a handbook's displayed text and displays it again.
func BenchmarkType(b *testing.B) {
	records, w := handbook(b, 8, 50_000, 625)
	r, doc := w.nodes[0], records[1].ID
	passages, _ := r.lib.Passages(doc, nil, "notes")
	took := time.Duration(0)
	for b.Loop() {
		before := usage.CPU()
		e, err := r.lib.Rewrite(w.keys[0].Public(), doc, nil, "notes", "More. "+document.Flat(passages))
		if err != nil {
			b.Fatal(err)
		}
		w.mustEdit(0, doc, e.Ops...)
		passages, _ = r.lib.Passages(doc, nil, "notes")
		took += usage.CPU() - before
	}
	b.ReportMetric(float64(took.Microseconds())/float64(b.N)/1000, "cpu-ms/op")
}

// BenchmarkOpen loads a document with 10,000 edits from a cache and reads it.
func BenchmarkOpen(b *testing.B) {
	records, w := handbook(b, 2, 10_000, 625)
	r, doc := w.nodes[0], records[1].ID
	cache := r.cache(doc)
	took := time.Duration(0)
	for b.Loop() {
		before := usage.CPU()
		r.open(cache)
		r.lib.Value(doc)
		r.lib.Passages(doc, nil, "notes")
		took += usage.CPU() - before
	}
	b.ReportMetric(float64(took.Microseconds())/float64(b.N)/1000, "cpu-ms/op")
}

// cache returns the document cache that a node writes on shutdown, after one document was read.
func (r *replica) cache(doc record.ID) []byte {
	r.t.Helper()
	r.lib.Value(doc)
	r.lib.Passages(doc, nil, "notes")
	var b bytes.Buffer
	if _, err := r.lib.WriteTo(&b); err != nil {
		r.t.Fatal(err)
	}
	return b.Bytes()
}

// open starts a new library from such a cache.
func (r *replica) open(cache []byte) {
	r.t.Helper()
	r.lib = document.NewLibrary(r.h, r.body, []document.Schema{page})
	if rest, err := r.lib.Read(cache, nil); err != nil || len(rest) > 0 {
		r.t.Fatalf("%d bytes are left, %v", len(rest), err)
	}
}

// TestLongTextTakesBoundedWork bounds the cost of a 100,000-character text with eight authors. It counts operations,
// because timings vary.
func TestLongTextTakesBoundedWork(t *testing.T) {
	tier.Long(t)
	if testing.Short() {
		t.Skip("it signs 50,000 records")
	}
	const edits = 50_000
	records, w := handbook(t, 8, edits, 625)
	r, doc := w.nodes[0], records[1].ID
	created, _ := r.h.Find(doc)
	most := func(what string, got, most int) {
		t.Helper()
		t.Logf("%s: %d", what, got)
		if got > most {
			t.Errorf("%s: %d, at most %d", what, got, most)
		}
	}
	most("parts looked at for each edit", r.lib.Looked(created)/edits, 250)
	r.lib.DropCaches()
	before := live()
	r.lib.Value(doc)
	most("bytes in memory", live()-before, 100<<20)
	passages, _ := r.lib.Passages(doc, nil, "notes")

	looked := r.lib.Looked(created)
	if _, err := r.lib.Rewrite(w.keys[0].Public(), doc, nil, "notes", "More. "+document.Flat(passages)); err != nil {
		t.Fatal(err)
	}
	most("parts looked at to type into what was read", r.lib.Looked(created)-looked, 0)
	w.mustEdit(0, doc, document.Splice("notes", 50_000, 5, "words")) // the first edit that descends from all others
	r.lib.Value(doc)
	looked = r.lib.Looked(created)
	read := r.reads
	w.mustEdit(0, doc, document.Splice("notes", 20_000, 5, "words"))
	r.lib.Value(doc)
	most("parts looked at for one more edit", r.lib.Looked(created)-looked, 1_000)
	most("bodies read for one more edit", r.reads-read, 1)

	cache, says := r.cache(doc), w.value(0, doc).Encode()
	passages, _ = r.lib.Passages(doc, nil, "notes")
	r.open(cache)
	read = r.reads
	opened, _ := r.lib.Passages(doc, nil, "notes")
	if !bytes.Equal(w.value(0, doc).Encode(), says) || document.Flat(opened) != document.Flat(passages) {
		t.Error("opened from the cache it says something else")
	}
	most("bodies read to open it", r.reads-read, 0)
}

// live returns the amount of memory in use.
func live() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

// edited changes a word at some position in a text.
func edited(rng *rand.Rand, length int) []document.Op {
	return []document.Op{document.Splice("notes", rng.IntN(length), 5, "words")}
}

// handbook has several devices edit a long text concurrently and sync at intervals. In short mode
// it makes a hundredth of the edits.
func handbook(b testing.TB, devices, edits, apart int) ([]*record.Record, *world) {
	if testing.Short() {
		edits, apart = edits/100, max(apart/100, 1)
	}
	w := newWorld(b, devices)
	one := w.nodes[0]
	for i := range w.nodes { // the heads determine what each node has seen
		w.nodes[i] = one
	}
	doc := w.create(0, document.Splice("notes", 0, 0, strings.Repeat("work ", 10_000)))
	w.mustEdit(0, doc, document.Splice("notes", 0, 0, strings.Repeat("work ", 10_000)))
	rng := rand.New(rand.NewPCG(1, 1))
	for range edits / devices / apart {
		met := one.h.Heads()
		own := make([][]history.Ref, devices)
		for range apart {
			for n := range devices {
				if own[n] == nil {
					own[n] = met
				}
				rec := w.signOn(n, own[n], document.KindEdit, document.Edit{Doc: doc, Ops: edited(rng, 90_000)}.Encode())
				if _, err := one.add(rec); err != nil {
					b.Fatal(err)
				}
				ref, _ := one.h.Find(rec.ID)
				own[n] = []history.Ref{ref}
			}
		}
	}
	return one.records, w
}
