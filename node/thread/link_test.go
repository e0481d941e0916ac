package thread

import (
	"testing"

	"coop/crdt/record"
)

// FuzzLinkSaysNothingElse checks that a comment which pages leave out has no content besides its link.
func FuzzLinkSaysNothingElse(f *testing.F) {
	item := Item{Vote, record.ID{1, 2, 3}}
	for _, text := range []string{ForwardText(item), BackText(item)} {
		if p, ok := parsePointer(text); !ok || p.to != item {
			f.Errorf("%q is not read as a link to %s", text, item.Path())
		}
		f.Add(text)
		f.Add(text + "\nI object.")
		f.Add("I object. " + text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		p, ok := parsePointer(text)
		want := BackText(p.to)
		if p.forward {
			want = ForwardText(p.to)
		}
		if ok && text != want {
			t.Errorf("%q is read as %q", text, want)
		}
	})
}
