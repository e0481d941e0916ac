package store

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store/kv"
	"coop/node/store/kvfs"
)

func mustKV(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// reopenKV opens the store as a new start of the browser would.
func reopenKV(t *testing.T, host *kv.Memory) *kvStore {
	t.Helper()
	files, err := kvfs.Open(host)
	mustKV(t, err)
	s, err := openKV(files, nil, "/store")
	mustKV(t, err)
	return s
}

// kvRecords returns distinct records. Some have an empty body, and some none.
func kvRecords(n, padding int) (rs []*record.Record) {
	for i := range n {
		r := &record.Record{Raw: fmt.Appendf(nil, "header %d", i), Sig: record.Sig{byte(i)}}
		switch i % 7 {
		case 3:
			r.HeaderOnly = true
		case 5:
			r.Body = []byte{}
		default:
			r.Body = append(fmt.Appendf(nil, "body %d.", i), make([]byte, padding)...)
		}
		rs = append(rs, r)
	}
	return rs
}

func expectKV(t *testing.T, s *kvStore, want []*record.Record) {
	t.Helper()
	if s.Count() != len(want) {
		t.Fatalf("the store has %d records, want %d", s.Count(), len(want))
	}
	mustKV(t, s.Read(span(0, len(want)), func(pos int, r Raw) error {
		if !bytes.Equal(r.Encode(), want[pos].Encode()) || r.HeaderOnly != (r.Body == nil) {
			return fmt.Errorf("the record at %d differs", pos)
		}
		return nil
	}))
}

// crashAfter makes all but the next steps writes of host fail.
func crashAfter(host *kv.Memory, steps int) {
	host.Before = func() error {
		if steps--; steps < 0 {
			return errors.New("crashed")
		}
		return nil
	}
}

func TestKVAppendSurvivesCrashes(t *testing.T) {
	rs := kvRecords(300, 8<<10)
	for steps, crashed := 0, true; crashed; steps++ {
		host := &kv.Memory{}
		s, acknowledged := reopenKV(t, host), 0
		crashAfter(host, steps)
		for _, to := range []int{1, 63, 64, 65, 299, 300} { // one of these takes two transactions
			if crashed = s.Append(rs[acknowledged:to], Small{"last", fmt.Append(nil, to)}) != nil; crashed {
				break
			}
			acknowledged = to
		}
		if host.Before = nil; crashed && !reason.Is(s.Append(rs[:1]), "store/stopped") {
			t.Fatal("the store appends after a write whose outcome is unknown")
		}
		s = reopenKV(t, host)
		expectKV(t, s, rs[:max(acknowledged, s.Count())])
		if last, _ := s.Small("last"); acknowledged > 0 && string(last) != fmt.Sprint(acknowledged) {
			t.Fatalf("the small value is %q after %d acknowledged records", last, acknowledged)
		}
		mustKV(t, s.Append(rs[s.Count():]))
		expectKV(t, reopenKV(t, host), rs)
	}
}

func TestKVEraseSurvivesCrashes(t *testing.T) {
	rs := kvRecords(100, 0)
	secret, erased := rs[70].Body, slices.Clone(rs)
	erased[70] = &record.Record{Raw: rs[70].Raw, Sig: rs[70].Sig, HeaderOnly: true}
	for steps, crashed := 0, true; crashed; steps++ {
		host := &kv.Memory{}
		s := reopenKV(t, host)
		mustKV(t, s.Append(rs))
		for _, name := range []string{Graph, Fold} {
			mustKV(t, s.PutCache(name, func(w io.Writer) { w.Write(secret) }))
		}
		mustKV(t, s.Replace([]int{70}, erased[70:71]))
		if expectKV(t, s, erased); s.Cache(Graph) != nil || !host.Retains(secret) {
			t.Fatal("the graph is still cached, or the host has dropped the body by itself")
		}
		crashAfter(host, steps)
		crashed, host.Before = s.Scrub() != nil, nil
		if s = reopenKV(t, host); s.Unscrubbed() != crashed {
			t.Fatalf("step %d: Unscrubbed reports %v", steps, !crashed)
		}
		mustKV(t, s.Scrub())
		if expectKV(t, reopenKV(t, host), erased); host.Retains(secret) {
			t.Fatalf("step %d: the erased body remains", steps)
		}
	}
}

func TestKVFullQuotaIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		host, rs := &kv.Memory{Quota: reserveBytes + 200<<10}, kvRecords(100, 8<<10)
		s := reopenKV(t, host)
		mustKV(t, s.PutCache(Fold, func(w io.Writer) { io.WriteString(w, "small") }))
		err := s.PutCache(Fold, func(w io.Writer) { w.Write(make([]byte, 300<<10)) })
		if !reason.Is(err, "storage/full") || s.Room() != nil || string(s.Cache(Fold)) != "small" {
			t.Fatalf("a large cache yields %v, takes the reserve, or replaces the old one", err)
		}
		for s.Room() == nil { // as the node does
			mustKV(t, s.Append(rs[s.Count():s.Count()+10]))
		}
		held := s.Count()
		host.Quota = host.Used()
		if s = reopenKV(t, host); !reason.Is(s.Room(), "storage/full") {
			t.Fatalf("Room returns %v", s.Room())
		}
		if err := s.Append(rs[held:]); !reason.Is(err, "storage/full") {
			t.Fatalf("Append returns %v", err)
		}
		expectKV(t, s, rs[:held])

		host.Quota = 0
		time.Sleep(reserveEvery)
		mustKV(t, errors.Join(s.Room(), s.Append(rs[held:])))
		expectKV(t, reopenKV(t, host), rs)
	})
}

func TestKVDamageIsDetected(t *testing.T) {
	host, rs := &kv.Memory{}, kvRecords(100, 0)
	s := reopenKV(t, host)
	mustKV(t, errors.Join(s.Append(rs), s.PutCache(Fold, func(w io.Writer) { io.WriteString(w, "body 70.") })))
	for _, name := range []string{blockName(1), "cache/fold"} {
		b, _ := s.readFile(name)
		mustKV(t, s.fs.Write(s.set(name, bytes.Replace(b, []byte("body 70."), []byte("body 07."), 1))))
	}
	s = reopenKV(t, host)
	err := s.VerifyFiles(func() bool { return true })
	if !reason.Is(err, Damaged) || !s.damage.unreadable[70] || s.Cache(Fold) != nil || s.Rebuild() == nil {
		t.Fatalf("the damage goes unnoticed: %v", err)
	}
	mustKV(t, errors.Join(s.Repair([]int{70}, rs[70:71]), s.Rebuild()))
	if expectKV(t, reopenKV(t, host), rs); s.damage.found {
		t.Error("the damage is still reported")
	}

	mustKV(t, s.fs.Write(s.remove(kvCountFile)))
	if _, err := openKV(s.fs, nil, s.dir); !reason.Is(err, Damaged) {
		t.Errorf("a store without its count opens with %v", err)
	}
}

func TestKVLargeCacheRoundTrips(t *testing.T) {
	host, want := &kv.Memory{}, bytes.Repeat([]byte("0123456"), cachePartBytes/2)
	mustKV(t, reopenKV(t, host).PutCache(Graph, func(w io.Writer) {
		for part := range slices.Chunk(want, cachePartBytes+1000) {
			w.Write(part)
		}
	}))
	if !bytes.Equal(reopenKV(t, host).Cache(Graph), want) {
		t.Error("the cache differs")
	}
}

func FuzzKVBlock(f *testing.F) {
	var seed block
	for i, r := range kvRecords(8, 0) {
		seed[i] = encodeEntry(i, r)
	}
	f.Add(seed.encode())
	f.Add(seed.encode()[:200])
	f.Add([]byte{255, 255, 255, 255, 255, 255, 255, 255, 255, 1})
	f.Fuzz(func(t *testing.T, b []byte) {
		entries := decodeBlock(b)
		for i, again := range decodeBlock(entries.encode()) {
			if !bytes.Equal(again, entries[i]) {
				t.Fatalf("entry %d changes when its block is rewritten", i)
			}
			_, here := decodeEntry(i, again)
			if _, elsewhere := decodeEntry(i+blockRecords, again); here && elsewhere {
				t.Fatalf("entry %d is valid at two positions", i)
			}
		}
	})
}
