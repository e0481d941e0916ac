//go:build cgo

package document_test

import (
	"bytes"
	"flag"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/automerge/automerge-go"

	"coop/crdt/document"
	"coop/crdt/record"
)

// sameAsAutomerge checks that a document matches its Automerge file in every version.
func sameAsAutomerge(t testing.TB, r *replica, doc record.ID) (compared int) {
	t.Helper()
	compared, err := r.lib.Compare(doc)
	if err != nil {
		t.Fatal(err)
	}
	v, _ := r.lib.Value(doc)
	steps, err := r.lib.Steps(doc)
	if err != nil {
		t.Fatal(err)
	}
	built, err := steps.Build()
	if d := steps.Mismatches(built); d != nil || err != nil {
		t.Fatalf("Automerge says otherwise: %+v, %v", d, err)
	}
	am, err := automerge.Load(built.File)
	if err != nil {
		t.Fatal(err)
	}
	got := map[string]any{"title": "", "price": int64(0), "open": false, "place": "", "text": "", "notes": "", "tags": []any{}}
	for k, val := range am.Root().Interface().(map[string]any) {
		got[k] = val
	}
	tags := []any{}
	for _, s := range v.List("tags") {
		tags = append(tags, s)
	}
	want := map[string]any{
		"@schema": "page", "title": v.Text("title"), "price": v.Int("price"), "open": v.Bool("open"), "place": v.Text("place"),
		"text": v.Text("text"), "notes": v.Text("notes"), "tags": tags,
	}
	if !equal(got, want) {
		t.Fatalf("the export says\n%q\nthe document\n%q", got, want)
	}
	changes, err := am.Changes()
	if err != nil {
		t.Fatal(err)
	}
	if got, want := len(changes), len(r.lib.History(doc)); got != want {
		t.Fatalf("%d changes of %d edits", got, want)
	}
	for _, c := range changes {
		id, err := record.ParseID(c.Message())
		if err != nil || c.Timestamp().UnixMilli() != 0 || c.ActorSeq() != 1 {
			t.Fatalf("change %q of %d ms, seq %d: %v", c.Message(), c.Timestamp().UnixMilli(), c.ActorSeq(), err)
		}
		if _, ok := r.h.Find(id); !ok {
			t.Fatalf("change names %s, which is no record", id.Short())
		}
	}
	return compared
}

func equal(a, b map[string]any) bool {
	return string(record.Marshal(sorted(a))) == string(record.Marshal(sorted(b)))
}

func sorted(m map[string]any) []any {
	var out []any
	for _, k := range []string{"@schema", "title", "price", "open", "place", "text", "notes", "tags"} {
		out = append(out, m[k])
	}
	return append(out, len(m))
}

var compare = flag.Int("compare", 5_000, "compare so many values and lengths with Automerge")

// TestReplayAgreesWithAutomerge builds the documents of random worlds with both the replay and Automerge, and
// compares every version that was edited. Run it with -compare 1000000 before a release.
func TestReplayAgreesWithAutomerge(t *testing.T) {
	compared, edits := 0, 0
	for seed := uint64(0); compared < *compare; seed++ {
		w, docs := randomWorld(t, rand.New(rand.NewPCG(seed, 4)))
		for _, doc := range docs {
			n, err := w.nodes[0].lib.Compare(doc)
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			compared += n
			edits += len(w.nodes[0].lib.History(doc))
		}
	}
	t.Logf("%d values and lengths of %d edits are the same", compared, edits)
}

// TestMismatchesShowBothValues checks that a disagreement with Automerge is reported with both values.
func TestMismatchesShowBothValues(t *testing.T) {
	w := newWorld(t, 1)
	doc := w.create(0, document.PutInt("price", 1))
	steps, err := w.nodes[0].lib.Steps(doc)
	if err != nil {
		t.Fatal(err)
	}
	steps.Edits[0].Ops = []document.Op{document.PutInt("price", 2)}
	built, err := steps.Build()
	if err != nil {
		t.Fatal(err)
	}
	found := steps.Mismatches(built)
	if len(found) != 1 || found[0].Field != "price" || found[0].Here != "1" || found[0].There != "2" {
		t.Fatalf("found %+v", found)
	}
	long := strings.Repeat("x", 3000)
	steps.Shown, built.Shown = steps.Shown[:1], slices.Clone(steps.Shown[:1])
	steps.Shown[0].Text, built.Shown[0].Text = long+"here"+long, long+"there"+long
	found = steps.Mismatches(built)
	if len(found) != 1 || !strings.Contains(found[0].Here, "xhere") || !strings.Contains(found[0].There, "xthere") ||
		len(found[0].Here) > 2010 {
		t.Errorf("of long texts these are kept: %+v", found)
	}
}

// pageOf returns the ledger page of someone who made n payments.
func pageOf(n int) (p document.Page) {
	status := []document.Puts{{In: []string{"accounts", "hour"}, Ops: []document.Op{document.Put("ana", strconv.Itoa(-n))}}}
	for i := range n {
		in := []string{"payments", fmt.Sprintf("payment%d", i)}
		id := record.ID{byte(i), 1}
		p = append(p, document.Line{Names: id, Actor: document.Actor(id), Puts: []document.Puts{
			{In: in, Ops: []document.Op{document.Put("amount", "1.00"), document.PutInt("time", int64(i))}},
		}})
		status = append(status, document.Puts{In: in, Ops: []document.Op{document.Put("status", "accepted")}})
	}
	return append(p, document.Line{Names: record.ID{byte(n)}, Actor: [16]byte{byte(n)}, Puts: status})
}

// TestPageBuildsDeterministically checks that a page builds to a deterministic Automerge file, and that merging an
// older page into it leaves the newer values.
func TestPageBuildsDeterministically(t *testing.T) {
	var files [][]byte
	for _, n := range []int{2, 5, 5} {
		file, err := pageOf(n).Build()
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	if !bytes.Equal(files[1], files[2]) {
		t.Error("the same page is another file each time")
	}
	older, err := automerge.Load(files[0])
	if err != nil {
		t.Fatal(err)
	}
	newer, err := automerge.Load(files[1])
	if err != nil {
		t.Fatal(err)
	}
	want := newer.Root().Interface()
	payment := want.(map[string]any)["payments"].(map[string]any)["payment4"]
	if !reflect.DeepEqual(payment, map[string]any{"amount": "1.00", "time": int64(4), "status": "accepted"}) {
		t.Errorf("a payment is %v", payment)
	}
	for _, into := range [][2]*automerge.Doc{{newer, older}, {older, newer}} {
		if _, err := into[0].Merge(into[1]); err != nil {
			t.Fatal(err)
		}
		if got := into[0].Root().Interface(); !reflect.DeepEqual(got, want) {
			t.Errorf("merged it says\n%v\nand not\n%v", got, want)
		}
	}
}
