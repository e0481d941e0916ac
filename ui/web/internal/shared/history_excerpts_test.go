package shared

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/document"
)

// TestExcerptsShowEachChangedSentenceOnce checks that each changed sentence is shown once and whole, from two texts and from an edit's changes.
func TestExcerptsShowEachChangedSentenceOnce(t *testing.T) {
	const long = "Everyone who borrows the cargo bike brings it back to the shed by "
	for _, test := range []struct {
		before, after string
		want          []string
	}{
		{"We work 32 hours.\n\nFridays are free.\n\nOvertime is paid.", "We work 35 hours.\n\nMondays are free.\n\nOvertime is paid.",
			[]string{"We work [32>35] hours.", "[Fridays>Mondays] are free."}},
		{"Hello. We open on Monday from early until ten. Bye.", "Hello. We open on Friday from early until six. Bye.",
			[]string{"We open on [Monday>Friday] from early until [ten>six]."}},
		{"Hello. " + long + "ten at night. Bye.", "Hello. " + long + "six at night. Bye.", []string{long + "[ten>six] at night."}},
		{"It costs 1.50 today.", "It costs 1.50 now.", []string{"It costs 1.50 [today>now]."}},
		{"", "New.", []string{"[>New.]"}},
		{"Same.", "Same.", nil},
	} {
		fromEdit := ExcerptsOf(ChangesOf(document.Between(test.before, test.after)), test.after)
		for _, excerpts := range [][]Excerpt{CompareTexts(test.before, test.after), fromEdit} {
			var got []string
			for _, e := range excerpts {
				var b strings.Builder
				for _, p := range e.Pieces {
					if b.WriteString(p.Both); p.Was+p.Is != "" {
						b.WriteString("[" + p.Was + ">" + p.Is + "]")
					}
				}
				got = append(got, b.String())
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("%q to %q shows %q, want %q", test.before, test.after, got, test.want)
			}
		}
	}
}

// FuzzExcerpts checks that the excerpts of an edit contain all that it removed and added.
func FuzzExcerpts(f *testing.F) {
	f.Add("a b. a b. a b.", "a b. a c. b b…")
	f.Add("…one\ntwo", "…three\ntwo four")
	f.Fuzz(func(t *testing.T, before, after string) {
		after = strings.ToValidUTF8(after, "")
		edit := ChangesOf(document.Between(strings.ToValidUTF8(before, ""), after))
		var want, got string
		for _, c := range edit {
			want += c.Was + c.Is
		}
		for _, e := range ExcerptsOf(edit, after) {
			for _, p := range e.Pieces {
				got += p.Was + p.Is
			}
		}
		if got != want {
			t.Errorf("the excerpts show %q, want %q", got, want)
		}
	})
}
