package document_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/document"
	"coop/crdt/record"
)

// TestRevisionsAreRelativeToWhatAuthorSaw checks that each edit is shown relative to what its author saw, even with
// concurrent edits.
func TestRevisionsAreRelativeToWhatAuthorSaw(t *testing.T) {
	type diff = document.Difference
	w := newWorld(t, 3)
	const begins = "Baked on Friday.\nBring a bag, or ask for one."
	doc := w.create(0, document.Put("title", "Bread"), document.Splice("text", 0, 0, begins))
	w.mustEdit(0, doc, document.Put("title", "Rye"), document.PutInt("price", 3), document.PutBool("open", true))
	w.mustEdit(0, doc, document.ListInsert("tags", 0, "dark"), document.Delete("price"))
	w.sync()
	w.mustEdit(0, doc, document.Splice("text", 9, 6, "Monday"), document.ListDelete("tags", 0))
	w.mustEdit(1, doc, document.Splice("text", 9, 6, "Sunday"), document.Put("place", "the shed"))
	w.sync()
	now := w.value(0, doc).Text("text")
	w.mustEdit(2, doc, document.Splice("text", 0, len(now), ""))
	w.sync()

	const rest = ".\nBring a bag, or ask for one." // 30 characters
	text := func(is string) diff {
		return diff{Field: "text", Was: "Friday", Is: is, Before: "Baked on ", After: rest}
	}
	want := map[record.Key][][]diff{
		w.keys[0].Public(): {
			{{Field: "title", Is: "Bread"}, {Field: "text", Is: begins}},
			{{Field: "title", Was: "Bread", Is: "Rye"}, {Field: "price", Is: "3"}, {Field: "open", Is: "true"}},
			{{Field: "tags", Is: "dark"}, {Field: "price", Was: "3"}},
			{text("Monday"), {Field: "tags", Was: "dark"}},
		},
		w.keys[1].Public(): {{text("Sunday"), {Field: "place", Is: "the shed"}}},
		w.keys[2].Public(): {{{Field: "text", Was: now}}},
	}
	for n, node := range w.nodes {
		all := node.lib.Revisions(doc, 0, 100)
		got := map[record.Key][][]diff{}
		for _, r := range all {
			by := node.h.At(r.Edit).Device
			got[by] = append(got[by], r.Differences)
		}
		for by := range want {
			if !slices.EqualFunc(got[by], want[by], slices.Equal[[]diff]) {
				t.Errorf("device %d shows of %s\n%+v, want\n%+v", n, by.Short(), got[by], want[by])
			}
		}
		for behind := range len(all) + 2 { // a page matches the same part of the full list
			page, want := node.lib.Revisions(doc, behind, 2), all[min(behind, len(all)):min(behind+2, len(all))]
			if !slices.EqualFunc(page, want, func(a, b document.Revision) bool {
				return a.Edit == b.Edit && slices.Equal(a.Differences, b.Differences)
			}) {
				t.Errorf("behind %d edits device %d shows %+v, want %+v", behind, n, page, want)
			}
		}
	}
	if w.nodes[0].lib.Revisions(record.ID{1}, 0, 9) != nil {
		t.Error("there are edits of no document")
	}
}

// TestConcurrentRevisionsAreListedCheaply checks that listing two long concurrent branches does not reread all
// earlier edits for each one.
func TestConcurrentRevisionsAreListedCheaply(t *testing.T) {
	const edits = 100 // of each
	w := newWorld(t, 2)
	doc := w.create(0)
	w.sync()
	for i := range int64(edits) {
		w.mustEdit(0, doc, document.PutInt("price", i))
		w.mustEdit(1, doc, document.PutInt("price", -i))
	}
	w.sync()
	ana := w.nodes[0]
	before := ana.reads
	if n := len(ana.lib.Revisions(doc, edits, edits)); n != edits {
		t.Errorf("a page has %d edits, not %d", n, edits)
	}
	if reads := ana.reads - before; reads > 4*edits {
		t.Errorf("it took %d looks at records", reads)
	}
}

// TestComparePreservesBothTexts checks that both texts can be reconstructed from their diff.
func TestComparePreservesBothTexts(t *testing.T) {
	for _, test := range []struct {
		before, after string
		want          []document.Piece
	}{
		{"", "", nil},
		{"", "Sweep.", []document.Piece{{Is: "Sweep."}}},
		{"Sweep.", "Sweep.", []document.Piece{{Both: "Sweep."}}},
		{"Close the door.\nSweep.", "Close the big door.\nMop.", []document.Piece{
			{Both: "Close the "}, {Is: "big "}, {Both: "door.\n"}, {Was: "Sweep", Is: "Mop"}, {Both: "."}}},
	} {
		got := document.Compare(test.before, test.after)
		if !slices.Equal(got, test.want) {
			t.Errorf("%q and %q: got %q, want %q", test.before, test.after, got, test.want)
		}
	}
}

// TestSinceReportsChangedFields checks that changes outside the text are reported by field and by list item.
func TestSinceReportsChangedFields(t *testing.T) {
	w := newWorld(t, 1)
	doc := w.create(0, document.Put("title", "Bread"), document.ListInsert("tags", 0, "dark"), document.PutInt("price", 3))
	first := w.value(0, doc)
	w.mustEdit(0, doc, document.Put("title", "Rye"), document.ListInsert("tags", 0, "sour"), document.ListDelete("tags", 1),
		document.Delete("price"), document.Splice("text", 0, 0, "Fresh"))
	want := []document.Difference{{Field: "title", Was: "Bread", Is: "Rye"}, {Field: "tags", Was: "dark"}, {Field: "tags", Is: "sour"},
		{Field: "price", Was: "3"}}
	got := w.value(0, doc).Since(first)
	byField := func(a, b document.Difference) int { return strings.Compare(a.Field+a.Is, b.Field+b.Is) }
	slices.SortFunc(got, byField)
	slices.SortFunc(want, byField)
	if !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if got := first.Since(document.Value{}); len(got) != 3 {
		t.Errorf("at first it said %+v", got)
	}
}
