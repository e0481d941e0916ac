package document_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/internal/lab/tier"
)

// shownNow returns a text as displayed, with conflicts in brackets.
func shownNow(t *testing.T, r *replica, w *world, field string) string {
	t.Helper()
	passages, err := r.lib.Passages(r.records[1].ID, nil, field)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	for _, p := range passages {
		if p.Sides == nil {
			out.WriteString(p.Text)
			continue
		}
		var sides []string
		for _, s := range p.Sides {
			sides = append(sides, s.Text)
		}
		slices.Sort(sides) // the order depends on IDs
		out.WriteString("[" + strings.Join(sides, "|") + "]")
	}
	return out.String()
}

// TestConflictingEditsAppearSideBySide checks the display of concurrent edits. Changes to the same words appear side by
// side, changes to different words merge, and identical changes appear once.
func TestConflictingEditsAppearSideBySide(t *testing.T) {
	for _, test := range []struct{ name, base, ana, bo, want string }{
		{"a fee", "The fee is 12 euro. Trial members pay 100 euro.", "The fee is 15 euro. Trial members pay 150 euro.",
			"The fee is 18 euro. Trial members pay 120 euro.", "The fee is [15|18] euro. Trial members pay [120|150] euro."},
		{"alike", "we open at ten on mondays", "We open at ten on Mondays", "We open at ten on Mondays", "We open at ten on Mondays"},
		{"other words", "apples and pears", "plums and pears", "apples and quinces", "plums and quinces"},
		{"a date", "We meet on 2024-05-01.", "We meet on 2024-06-01.", "We meet on 2024-05-15.", "We meet on [2024-05-15|2024-06-01]."},
		{"a written date", "We meet on 3 May.", "We meet on 4 May.", "We meet on 3 June.", "We meet on [3 June|4 May]."},
		{"hours", "Open 10:00–12:00 daily.", "Open 9:00–12:00 daily.", "Open 10:00–13:00 daily.", "Open [10:00–13:00|9:00–12:00] daily."},
		{"a price and its unit", "Eggs: 3.50 euro", "Eggs: 4.50 euro", "Eggs: 3.50 hours", "Eggs: [3.50 hours|4.50 euro]"},
		{"thousands", "It costs 1,250.00 euro.", "It costs 1,350.00 euro.", "It costs 1,250.50 euro.", "It costs [1,250.50|1,350.00] euro."},
		{"thousands with a space", "It costs 1 250 euro.", "It costs 2 250 euro.", "It costs 1 300 euro.", "It costs [1 300|2 250] euro."},
		{"a name", "Ask Ana Maria.", "Ask Ana-Lena.", "Ask Eva Maria.", "Ask [Ana-Lena|Eva Maria]."},
		{"items of a list", "- apples\n- pears\n", "- apples\n- plums\n- pears\n", "- apples\n- pears\n- quinces\n", "- apples\n- plums\n- pears\n- quinces\n"},
		{"an item of a list", "- apples 3\n- pears 4\n", "- apples 5\n- pears 4\n", "- apples 6\n- pears 7\n", "- apples [5|6]\n- pears 7\n"},
		{"a cell of a table", "| Fee | 12 |\n| Day | Monday |\n", "| Fee | 15 |\n| Day | Monday |\n", "| Fee | 18 |\n| Day | Sunday |\n",
			"| Fee | [15|18] |\n| Day | Sunday |\n"},
		{"Chinese", "会费十二元，周五关门。", "会费十五元，周五关门。", "会费十八元，周六关门。", "[会费十五元|会费十八元]，周六关门。"},
		{"Thai", "ราคาสิบสองบาท ต่อเดือน", "ราคาสิบห้าบาท ต่อเดือน", "ราคาสิบแปดบาท ต่อปี", "[ราคาสิบห้าบาท ต่อเดือน|ราคาสิบแปดบาท ต่อปี]"},
		{"an emoji of several", "Family 👨‍👩‍👧 day", "Family 👨‍👩‍👦 day", "Family 👩‍👩‍👧 day", "Family [👨‍👩‍👦|👩‍👩‍👧] day"},
		{"an accent", "cafe\u0301 bar", "caffe\u0301 bar", "cafe\u0302 bar", "[cafe\u0302|caffe\u0301] bar"},
		{"Hebrew", "המחיר 12 שקל ליום.", "המחיר 15 שקל ליום.", "המחיר 18 שקל לשבוע.", "המחיר [15|18] שקל לשבוע."},
		{"Arabic", "السعر ١٢ يورو، نعم", "السعر ١٥ يورو، نعم", "السعر ١٨ يورو، لا", "السعر [١٥|١٨] يورو، لا"},
		{"one takes out the sentence", "Be kind. Trial members pay 100 euro. Sweep.", "Be kind. Sweep.",
			"Be kind. Trial members pay 120 euro. Sweep.", "Be kind. [Sweep|Trial members pay 120 euro. Sweep]."},
		{"one writes into what another takes out", "Pay the very old fee now.", "Pay now.", "Pay the very, very old fee now.",
			"Pay [|the very, very old fee ]now."},
		{"both write at the end", "Be kind.", "Be kind.\n\nSweep.", "Be kind.\n\nCook.", "Be kind.\n\nSweep.\n\nCook.~Be kind.\n\nCook.\n\nSweep."},
		{"both add the same", "Be kind.", "Be kind.\n\nSweep.", "Be kind.\n\nSweep.", "Be kind.\n\nSweep."},
		{"from nothing", "", "Mine.", "Yours.", "[Mine.|Yours.]"},
		{"punctuation", "Really, yes", "Really; yes", "Really: yes", "Really[:|;] yes"},
		{"a minus", "It is -5 now", "It is 5 now", "It is -6 now", "It is [-6|5] now"},
		{"an address", "See https://a.org/x/1 soon", "See https://b.org/x/1 soon", "See https://a.org/x/2 soon", "See [https://a.org/x/2|https://b.org/x/1] soon"},
	} {
		w := newWorld(t, 3)
		doc := w.create(0, document.Diff("notes", "", test.base)...)
		w.sync()
		for n, says := range []string{test.ana, test.bo} {
			w.mustEdit(n, doc, document.Diff("notes", test.base, says)...)
		}
		w.sync()
		got := shownNow(t, w.nodes[0], w, "notes")
		if !slices.Contains(strings.Split(test.want, "~"), got) {
			t.Errorf("%s: got %q, want %q; merged: %q", test.name, got, test.want, w.value(0, doc).Text("notes"))
		}
		if other := shownNow(t, w.nodes[1], w, "notes"); other != got {
			t.Errorf("%s: another node shows %q, not %q", test.name, other, got)
		}
	}
}

var number = regexp.MustCompile(`[0-9]+([.,][0-9]+)*`)

// TestNumbersStayWhole checks that after concurrent edits by three people, every displayed number
// occurred in one of their versions.
func TestNumbersStayWhole(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(1000) {
		rng := rand.New(rand.NewPCG(seed, 5))
		w := newWorld(t, 4)
		typed := func(n int) string {
			var b strings.Builder
			for range n {
				b.WriteByte("0123456789   a.\n"[rng.IntN(16)])
			}
			return b.String()
		}
		doc := w.create(0, document.Splice("notes", 0, 0, typed(20)+"x"))
		w.sync()
		stood := map[string]bool{}
		remember := func(text string) {
			for _, word := range number.FindAllString(text, -1) {
				stood[word] = true
			}
		}
		remember(w.value(0, doc).Text("notes"))
		for n := range 3 {
			for range 1 + rng.IntN(3) {
				was := w.value(n, doc).Text("notes")
				at := rng.IntN(len(was))
				is := was[:at] + typed(1+rng.IntN(4)) + was[at+rng.IntN(min(5, len(was)-at)):]
				if ops := document.Diff("notes", was, is); ops != nil {
					w.mustEdit(n, doc, ops...)
				}
				remember(is)
			}
		}
		w.sync()
		passages, err := w.nodes[0].lib.Passages(doc, nil, "notes")
		if err != nil {
			t.Fatal(err)
		}
		for side := range 3 {
			var shown strings.Builder
			for _, p := range passages {
				if p.Text != "" {
					shown.WriteString(p.Text)
				} else {
					shown.WriteString(p.Sides[side%len(p.Sides)].Text)
				}
			}
			for _, word := range number.FindAllString(shown.String(), -1) {
				if !stood[word] {
					t.Fatalf("seed %d: %q is shown, which nobody had: %q of %q", seed, word, passages, w.value(0, doc).Text("notes"))
				}
			}
		}
	}
}

// TestRewriteChangesOnlyAffectedWords checks that typing into the latest or an older version changes only the affected
// words, and resolves the conflicts that it touches.
func TestRewriteChangesOnlyAffectedWords(t *testing.T) {
	w := newWorld(t, 3)
	const begins = "The fee is 12 euro. Pay on Monday. Bring a bag."
	doc := w.create(0, document.Diff("notes", "", begins)...)
	w.sync()
	old := w.nodes[0].lib.Version(doc)
	types := func(n int, base []record.ID, typed string) {
		t.Helper()
		e, err := w.nodes[n].lib.Rewrite(w.keys[n].Public(), doc, base, "notes", typed)
		if err != nil {
			t.Fatal(err)
		}
		if err := w.editOn(n, doc, e.Base, e.Ops...); err != nil {
			t.Fatal(err)
		}
	}
	reads := func(n int) string {
		t.Helper()
		passages, err := w.nodes[n].lib.Passages(doc, nil, "notes")
		if err != nil {
			t.Fatal(err)
		}
		return document.Flat(passages)
	}
	types(0, nil, strings.Replace(begins, "12", "15", 1))
	w.sync()
	types(1, old, strings.Replace(begins, "12", "18", 1)) // in a tab that has been open since that version
	w.sync()
	apart := reads(2)
	if one, other := "is 15 / 18 euro.", "is 18 / 15 euro."; !strings.Contains(apart, one) && !strings.Contains(apart, other) {
		t.Fatalf("it reads %q", apart)
	}
	types(2, nil, strings.Replace(apart, "Monday", "Friday", 1)) // an edit elsewhere does not resolve the conflict
	w.sync()
	if got, want := reads(0), strings.Replace(apart, "Monday", "Friday", 1); got != want {
		t.Errorf("it reads %q, want %q", got, want)
	}
	types(2, nil, "The fee is 18 euro. Pay on Friday. Bring a bag.")
	w.sync()
	if got, want := w.value(1, doc).Text("notes"), "The fee is 18 euro. Pay on Friday. Bring a bag."; got != want || reads(1) != want {
		t.Errorf("settled it says %q, and reads %q", got, reads(1))
	}
	types(0, old, begins+" Or two.") // from a second tab of someone who has edited since
	types(0, old, "Hello. "+begins)
	w.sync()
	if got, want := reads(1), "Hello. The fee is 18 euro. Pay on Friday. Bring a bag. Or two."; got != want {
		t.Errorf("it reads %q, want %q", got, want)
	}
	written, err := w.nodes[1].lib.Written(doc, nil, "notes")
	var by []string
	for _, part := range written {
		by = append(by, part.Text)
	}
	if got := strings.Join(by, "|"); err != nil || got != "Hello. |The fee is |18| euro. Pay on |Friday|. Bring a bag.| Or two." {
		t.Errorf("written by turns was %q, %v", got, err)
	}
}

// TestTextDisplaysAsTyped checks that a text displays exactly as typed, whatever conflicts it had.
func TestTextDisplaysAsTyped(t *testing.T) {
	tier.Long(t)
	words := strings.Fields("one two, 3 4.50 five. six: 7/8 nine; ten\n- twelve 13 euro")
	for seed := range uint64(200) {
		rng := rand.New(rand.NewPCG(seed, 8))
		w := newWorld(t, 4)
		typed := func(was string) string {
			parts := strings.SplitAfter(was, " ")
			for range 1 + rng.IntN(3) {
				at := rng.IntN(len(parts))
				comes := []string{words[rng.IntN(len(words))] + []string{" ", " ", "\n", ""}[rng.IntN(4)]}
				parts = slices.Replace(parts, at, min(len(parts), at+rng.IntN(3)), comes...)
				parts = append(parts, "")
			}
			return strings.Join(parts, "")
		}
		doc := w.create(0, document.Diff("notes", "", strings.Join(words, " "))...)
		w.sync()
		read := func(n int) string {
			passages, err := w.nodes[n].lib.Passages(doc, nil, "notes")
			if err != nil {
				t.Fatal(err)
			}
			return document.Flat(passages)
		}
		write := func(n int, text string) {
			e, err := w.nodes[n].lib.Rewrite(w.keys[n].Public(), doc, nil, "notes", text)
			if err == nil && e.Ops != nil {
				err = w.editOn(n, doc, e.Base, e.Ops...)
			}
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
		}
		for range 3 {
			for n := range 3 {
				if rng.IntN(3) > 0 {
					write(n, typed(read(n)))
				}
			}
			w.sync()
			was := read(3)
			is := typed(was)
			if write(3, is); read(3) != is {
				t.Fatalf("seed %d: of %q somebody made\n%q, and reads\n%q\nmerged: %q", seed, was, is, read(3), w.value(3, doc).Text("notes"))
			}
			w.sync()
		}
	}
}

// TestConflictDisplayTakesBoundedWork checks that a line crafted to exceed the work budget is shown as each author's
// version, without affecting other lines.
func TestConflictDisplayTakesBoundedWork(t *testing.T) {
	tier.Long(t)
	w := newWorld(t, 3)
	const length, fee, kind = 8_000, "The fee is 12 euro.\n", "\nBe kind.\n"
	doc := w.create(0, document.Splice("notes", 0, 0, fee+strings.Repeat("x y ", length/4)+kind+fee))
	w.sync()
	rng := rand.New(rand.NewPCG(1, 1))
	for n, comes := range []string{"15", "18"} {
		for range 20 {
			var ops []document.Op
			for range document.MaxOps {
				ops = append(ops, document.Splice("notes", len(fee)+rng.IntN(length-5), 5, "words"))
			}
			w.mustEdit(n, doc, ops...)
		}
		for _, at := range []int{0, len(fee) + length + len(kind)} {
			w.mustEdit(n, doc, document.Splice("notes", at+11, 2, comes))
		}
	}
	w.sync()
	got := shownNow(t, w.nodes[0], w, "notes")
	if lines := strings.Split(got, "\n"); len(lines) != 5 || lines[0] != "The fee is [15|18] euro." || lines[2] != "Be kind." ||
		lines[3] != lines[0] || len(lines[1]) != 2*length+len("[|]") {
		t.Errorf("it reads %.99q … %q of %d", got, got[len(got)-99:], len(got))
	}
}

// TestUnchangedTextResolvesNoConflict checks that submitting a text unchanged, with a change to another field, resolves
// no conflict.
func TestUnchangedTextResolvesNoConflict(t *testing.T) {
	w := newWorld(t, 3)
	doc := w.create(0, document.Diff("notes", "", "The fee is 12 euro.")...)
	w.sync()
	w.mustEdit(0, doc, document.Diff("notes", "The fee is 12 euro.", "The fee is 15 euro.")...)
	w.mustEdit(1, doc, document.Diff("notes", "The fee is 12 euro.", "The fee is 18 euro.")...)
	w.sync()
	lib, merged := w.nodes[0].lib, w.value(0, doc).Text("notes")
	passages, _ := lib.Passages(doc, nil, "notes")
	read := document.Flat(passages)
	price := document.PutInt("price", 1)
	if ops := lib.Typed(doc, append(document.Diff("notes", merged, read), price)); !slices.Equal(ops, []document.Op{price}) {
		t.Errorf("sent back as it was read it makes %+v", ops)
	}
	w.mustEdit(0, doc, lib.Typed(doc, document.Diff("notes", merged, strings.Replace(read, "euro", "hours", 1)))...)
	if got := shownNow(t, w.nodes[0], w, "notes"); got != "The fee is [15|18] hours." {
		t.Errorf("it reads %q", got)
	}
}

// TestScatteredChangesMakeSeparateSplices checks that replacing a name throughout a long text makes separate splices
// over several records. Concurrent edits between them do not conflict, and only the replaced characters count toward
// the limit.
func TestScatteredChangesMakeSeparateSplices(t *testing.T) {
	w := newWorld(t, 2)
	const places = 700
	lines := strings.Repeat("Ask Willow about the keys, the bins and the garden.\n", places)
	doc := w.create(0, document.Splice("notes", 0, 0, lines))
	w.sync()
	w.mustEdit(1, doc, document.Splice("notes", len(lines)/places*300+29, 4, "bikes")) // meanwhile, on another computer
	typed := strings.ReplaceAll(lines, "Willow", "Maria")
	e, err := w.nodes[0].lib.Rewrite(w.keys[0].Public(), doc, nil, "notes", typed)
	if err != nil || len(e.Ops) != places {
		t.Fatalf("%d ops, %v", len(e.Ops), err)
	}
	if err := w.nodes[0].lib.CheckEdit(w.keys[0].Public(), member(0), e); err != nil {
		t.Error(err)
	}
	if parts := e.Parts(); len(parts) != 3 {
		t.Errorf("%d parts", len(parts))
	}
	for _, part := range e.Parts() {
		w.mustEdit(0, doc, part.Ops...)
	}
	if got := w.value(0, doc).Text("notes"); got != typed {
		t.Errorf("it says %.99q … of %d", got, len(got))
	}
	w.sync()
	if got := shownNow(t, w.nodes[0], w, "notes"); len(got) != len(typed)+1 || strings.Contains(got, "|") {
		t.Errorf("it reads %.99q … of %d, not %d", got, len(got), len(typed)+1)
	}
}

// TestLongTextSpansRecords checks that a text too long for one record is written in several.
func TestLongTextSpansRecords(t *testing.T) {
	w := newWorld(t, 1)
	doc := w.create(0, document.Splice("notes", 0, 0, "Begins. Ends."))
	long := strings.Repeat("語", 50_000)
	typed := "Begins " + long + ". And ends " + long + "!"
	e, err := w.nodes[0].lib.Rewrite(w.keys[0].Public(), doc, nil, "notes", typed)
	if err != nil {
		t.Fatal(err)
	}
	parts := e.Parts()
	if len(parts) < 5 {
		t.Errorf("%d parts", len(parts))
	}
	for _, part := range parts { // each is validated before any is signed
		if err := w.nodes[0].lib.CheckEdit(w.keys[0].Public(), member(0), part); err != nil || len(part.Encode()) > record.MaxBodyLen {
			t.Errorf("a part of %d bytes: %v", len(part.Encode()), err)
		}
	}
	for _, part := range parts {
		w.mustEdit(0, doc, part.Ops...)
	}
	if got := w.value(0, doc).Text("notes"); got != typed {
		t.Errorf("it says %.60q … of %d", got, len(got))
	}
}

// TestVersionReadsTheSame checks that later edits never change how a version is displayed, since
// people vote on what they read.
func TestVersionReadsTheSame(t *testing.T) {
	const was = "Bo gets 5kg flour."
	w := newWorld(t, 2)
	doc := w.create(0, document.Splice("notes", 0, 0, was))
	w.sync()
	w.mustEdit(0, doc, document.Diff("notes", was, "Bo gets 50kg flour.")...)
	w.mustEdit(1, doc, document.Diff("notes", was, "Bo gets 5kg saffron.")...)
	w.sync()
	version := w.nodes[0].lib.Version(doc)
	voted := w.reads(0, doc, version)
	for at := range len(was) {
		w.mustEdit(0, doc, document.Splice("notes", at, 0, "x"), document.Splice("notes", at, 1, ""))
	}
	if now := w.reads(0, doc, version); now != voted {
		t.Errorf("it read %q, and now %q", voted, now)
	}
}

// reads returns the notes of a version as a node displays them.
func (w *world) reads(n int, doc record.ID, version []record.ID) string {
	w.t.Helper()
	passages, err := w.nodes[n].lib.Passages(doc, version, "notes")
	if err != nil {
		w.t.Fatal(err)
	}
	return document.Flat(passages)
}

// TestJoinAndDeleteInventNoNumber covers one edit joining two numbers while a concurrent edit deletes one of
// them.
func TestJoinAndDeleteInventNoNumber(t *testing.T) {
	w := newWorld(t, 2)
	doc := w.create(0, document.Splice("notes", 0, 0, "pay 12 or 34 euro"))
	w.sync()
	w.mustEdit(0, doc, document.Splice("notes", 6, 4, "5"))
	w.mustEdit(1, doc, document.Splice("notes", 10, 2, ""))
	w.sync()
	if got := shownNow(t, w.nodes[0], w, "notes"); got != "pay [12 or |12534] euro" {
		t.Errorf("it reads %q", got)
	}
}

var typists = flag.Uint64("typists", 1000, "how many stories TestOnlyTypedNumbersAreShown plays")

// TestOnlyTypedNumbersAreShown has three people edit the displayed text and sync occasionally, without
// resolving conflicts. No one may ever see a number that nobody typed.
func TestOnlyTypedNumbersAreShown(t *testing.T) {
	tier.Long(t)
	const first = "pay 1,200 or 3.50 now"
	seeds := []uint64{6324, 7842, 10955} // seeds that once failed
	for seed := range *typists {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		rng, w, story := rand.New(rand.NewPCG(seed, 1)), newWorld(t, 3), first
		doc := w.create(0, document.Splice("notes", 0, 0, first))
		w.sync()
		reads := func(n int) string {
			says := w.reads(n, doc, nil)
			for _, shown := range number.FindAllString(says, -1) {
				if !slices.Contains([]string{"1,200", "3.50", "15", "1,8", "70", "5"}, shown) {
					t.Fatalf("seed %d: %s\n%d reads %s", seed, story, n, says)
				}
			}
			return says
		}
		for range 2 + rng.IntN(7) {
			n, word := rng.IntN(3), []string{"15kg", "1,8", "70", "not", "5."}[rng.IntN(5)]
			if rng.IntN(4) == 0 {
				w.nodes[n].pull(w.nodes[rng.IntN(3)])
			}
			words := strings.Split(reads(n), " ")
			at := rng.IntN(len(words))
			typed := strings.Join(slices.Replace(words, at, at+1, [][]string{{word}, {words[at], word}, nil}[rng.IntN(3)]...), " ")
			story += fmt.Sprintf("\n%d makes %q of %q", n, typed, reads(n))
			if e, _ := w.nodes[n].lib.Rewrite(w.keys[n].Public(), doc, nil, "notes", typed); len(e.Ops) > 0 {
				w.mustEdit(n, doc, e.Ops...)
			}
		}
		w.sync()
		reads(0)
		passages, _ := w.nodes[0].lib.Passages(doc, nil, "notes")
		settled := ""
		for _, p := range passages {
			if settled += p.Text; p.Sides != nil {
				settled += p.Sides[len(p.Sides)-1].Text
			}
		}
		if e, _ := w.nodes[0].lib.Rewrite(w.keys[0].Public(), doc, nil, "notes", settled); len(e.Ops) > 0 {
			w.mustEdit(0, doc, e.Ops...)
		}
		for _, shown := range number.FindAllString(w.reads(0, doc, nil), -1) {
			if !slices.Contains(number.FindAllString(settled, -1), shown) {
				t.Fatalf("seed %d: who chooses the last side of each place types %q, and reads %s", seed, settled, shown)
			}
		}
	}
}

// TestPartialEditsInventNoWord covers programs that edit parts of words: "sled" and "leds" must not display as
// "sleds".
func TestPartialEditsInventNoWord(t *testing.T) {
	w := newWorld(t, 2)
	doc := w.create(0, document.Splice("notes", 0, 0, "buy led now"))
	w.sync()
	w.mustEdit(0, doc, document.Splice("notes", 4, 0, "s"))
	w.mustEdit(1, doc, document.Splice("notes", 7, 0, "s"))
	w.sync()
	passages, err := w.nodes[0].lib.Passages(doc, nil, "notes")
	if shown := document.Flat(passages); err != nil || strings.Contains(shown, "sleds") {
		t.Errorf("it reads %q: %v", shown, err)
	}
}
