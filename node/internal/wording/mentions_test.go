package wording

import (
	"strings"
	"testing"

	"coop/crdt/record"
)

var mentionNames = map[record.ID]string{{1}: "Bo", {2}: "Bo Berg", {3}: "Zoë", {4}: "Al", {5}: "AL"}

func TestMentionsAreStoredAsIDs(t *testing.T) {
	ids := strings.NewReplacer("<1>", record.ID{1}.String(), "<2>", record.ID{2}.String(), "<3>", record.ID{3}.String())
	for typed, want := range map[string]string{
		"@Bo": "@<1>", "ask @bo, (@Zoë)": "ask @<1>, (@<3>)", "@Bo Berg!": "@<2>!", "@Bo Bergman": "@<1> Bergman",
		"@Bob": "@Bob", "info@bo.example": "info@bo.example", "https://a.example/@Bo": "https://a.example/@Bo",
		"@Al": "@Al", "3 @ 2 @": "3 @ 2 @",
	} {
		if got := StoreMentions(typed, mentionNames); got != ids.Replace(want) {
			t.Errorf("%q became %q, want %q", typed, got, want)
		}
	}
}

// FuzzMentions checks that storing mentions changes nothing but the names.
func FuzzMentions(f *testing.F) {
	f.Add("@Bo@Zoë @Bo Berg@ \xff@")
	f.Fuzz(func(t *testing.T, typed string) {
		if len(Mentioned(typed)) > 0 {
			t.Skip("already stored")
		}
		shown := StoreMentions(typed, mentionNames)
		for _, id := range Mentioned(shown) {
			shown = strings.ReplaceAll(shown, id.String(), mentionNames[id])
		}
		if !strings.EqualFold(shown, typed) {
			t.Errorf("%q came back as %q", typed, shown)
		}
	})
}
