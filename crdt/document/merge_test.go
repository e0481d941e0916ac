package document_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coop/crdt/document"
	"coop/internal/lab/tier"
)

// TestMergeKeepsBothSidesChanges checks that a three-way merge contains both sides' changes.
func TestMergeKeepsBothSidesChanges(t *testing.T) {
	for _, test := range []struct{ name, base, mine, theirs, want string }{
		{"nobody", "One two.", "One two.", "One two.", "One two."},
		{"apart", "One two three.", "One TWO three.", "One two three four.", "One TWO three four."},
		{"other lines", "a\nb\nc\n", "a\nB\nc\n", "a\nb\nc\nd\n", "a\nB\nc\nd\n"},
		{"the same", "Teh light.", "The light.", "The light.", "The light."},
		{"one word", "The light is on.", "The sight is on.", "The fight is on.", "The fight sight is on."},
		{"both at the end", "Para A", "Para A\n\nMine.", "Para A\n\nTheirs.", "Para A\n\nTheirs.\n\nMine."},
		{"from nothing", "", "Mine.", "Theirs.", "Theirs. Mine."},
		{"one takes out what the other changed", "a b c d", "a d", "a b X c d", "a b X c d"},
		{"both take out", "a b c d", "a d", "a c d", "a c d"},
	} {
		if got := document.Merge(test.base, test.mine, test.theirs); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

// TestMergeLosesNothing checks that a merge keeps every new word, and every word that neither side
// deleted.
func TestMergeLosesNothing(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 1))
		text := func(words []string) string {
			var b strings.Builder
			for _, w := range words {
				b.WriteString(w + []string{" ", "\n", "\n\n", " "}[len(w)%4])
			}
			return strings.TrimSpace(b.String())
		}
		var words []string
		for i := range r.IntN(12) {
			words = append(words, fmt.Sprint("w", strings.Repeat("o", r.IntN(3)), i))
		}
		change := func(by string) []string {
			out := slices.Clone(words)
			for i := range r.IntN(5) {
				at := r.IntN(len(out) + 1)
				out = slices.Replace(out, at, min(at+r.IntN(3), len(out)), fmt.Sprint(by, i))
			}
			return out
		}
		mine, theirs := change("mine"), change("theirs")
		merged := document.Merge(text(words), text(mine), text(theirs))
		got := strings.Fields(merged)
		for _, w := range slices.Concat(mine, theirs) {
			if kept := slices.Contains(mine, w) && slices.Contains(theirs, w); (kept || !slices.Contains(words, w)) &&
				!slices.Contains(got, w) {
				t.Fatalf("seed %d: %q is lost of %q and %q: %q", seed, w, text(mine), text(theirs), merged)
			}
		}
		for _, alone := range []string{text(mine), text(theirs)} {
			if got := document.Merge(text(words), alone, text(words)); got != alone {
				t.Fatalf("seed %d: nobody else wrote, and %q becomes %q", seed, alone, got)
			}
			if got := document.Merge(text(words), text(words), alone); got != alone {
				t.Fatalf("seed %d: only the others wrote, and %q becomes %q", seed, alone, got)
			}
		}
	}
}

// TestBetweenReportsDifferencesInContext checks that differences are reported with their context.
func TestBetweenReportsDifferencesInContext(t *testing.T) {
	got := document.Between("The light is on.\nI think.", "The light is always on.\nI know.")
	want := []document.Difference{
		{Field: "text", Is: "always ", Before: "The light is ", After: "on.\nI think."},
		{Field: "text", Was: "think", Is: "know", Before: "The light is always on.\nI ", After: "."},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
