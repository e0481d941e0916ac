package text_test

import (
	"testing"

	"coop/crdt/text"
)

// TestBriefCutsAtWordBoundary checks that long text is cut at a word boundary, and never within a user-perceived
// character.
func TestBriefCutsAtWordBoundary(t *testing.T) {
	const family, flag = "👩\u200d👩\u200d👧", "🇩🇪"
	for _, test := range []struct {
		s          string
		most       int
		begin, end string
	}{
		{"Close the door.", 15, "Close the door.", "Close the door."},
		{"Close the door.", 14, "Close the…", "…the door."},
		{"Close the door.", 9, "Close the…", "…the door."},
		{"Close\nthe door.", 7, "Close…", "…door."},
		{"", 5, "", ""},
		{"Donaudampfschiff", 5, "Donau…", "…chiff"},
		{"会费十二元周五关门", 4, "会费十二…", "…周五关门"},
		{"n\u0303n\u0303n\u0303", 3, "n\u0303…", "…n\u0303n\u0303"},
		{family + family, 7, family + "…", family + family},
		{flag + flag + flag, 3, flag + "…", "…" + flag + flag},
	} {
		if got := text.Begin(test.s, test.most); got != test.begin {
			t.Errorf("%q begins %q, want %q", test.s, got, test.begin)
		}
		if got := text.End(test.s, test.most); got != test.end {
			t.Errorf("%q ends %q, want %q", test.s, got, test.end)
		}
	}
}
