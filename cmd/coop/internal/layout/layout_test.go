package layout

import (
	"slices"
	"strings"
	"testing"
)

func TestIsolateWrapsRightToLeftRuns(t *testing.T) {
	for given, want := range map[string]string{
		"Ana  2.50 hour":            "Ana  2.50 hour",
		"דנה  2.50 hour":            "<דנה>  2.50 hour",
		"paid דנה 2.50":             "paid <דנה> 2.50",
		"vote שלום 5 לכל!   coop":   "vote <שלום 5 לכל>!   coop",
		"דנה (Dana) ליאור":          "<דנה> (Dana) <ליאור>",
		"دُكّان\tدنه\n123 دكان":     "<دُكّان>\t<دنه>\n123 <دكان>",
		"עברית":                     "<עברית>",
		"\xff\u05d0\xfe no letters": "\xff<\u05d0>\xfe no letters",
	} {
		want = strings.NewReplacer("<", "\u2068", ">", "\u2069").Replace(want)
		if got := isolate(given); got != want {
			t.Errorf("%q is shown as %q, want %q", given, got, want)
		}
		if got := strings.Join(StripIsolates([]string{want}), ""); got != given {
			t.Errorf("%q is read as %q, want %q", want, got, given)
		}
	}
}

func TestWidthCountsTerminalCells(t *testing.T) {
	for s, want := range map[string]int{
		"": 0, "Ana": 3, "Dächer": 6, "Da\u0308cher": 6, "田中": 4, "ＡＢ": 4, "ｱｲ": 2, "한글": 4,
		"\u1112\u1161\u11ab": 2, "🍞": 2, "\u304b\u3099": 2, "a\u200cb": 2, "a\u00adb": 3, "…": 1, "\xff": 1,
		"👨\u200d👩\u200d👧": 2, "🇩🇪": 2,
	} {
		if got := Width(s); got != want {
			t.Errorf("Width(%q) = %d, want %d", s, got, want)
		}
	}
}

func TestTableWithWideCharactersIsAligned(t *testing.T) {
	rows := [][]string{{"NAME", "SUM"}, {"田中太郎の八百屋", "1"}, {"Zoe\u0308", "22"}}
	for maxWidth, want := range map[int][]string{
		21: {"NAME              SUM", "田中太郎の八百屋  1", "Zoe\u0308               22"},
		14: {"NAME       SUM", "田中太郎…  1", "Zoe\u0308        22"},
		1:  {"NAME      SUM", "田中太…   1", "Zoe\u0308       22"},
	} {
		if got := Table(rows, maxWidth); !slices.Equal(got, want) {
			t.Errorf("in %d columns the table is\n%q, want\n%q", maxWidth, got, want)
		}
	}
}
