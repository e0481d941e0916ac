package text_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/text"
)

func TestWordsKeepNumbersAndEmojiWhole(t *testing.T) {
	for _, want := range []string{
		"The· ·fee· ·is· ·12·.", "It· ·is· ·1,250.00· ·euro·,· ·not· ·-5·.", "on· ·2024-05-01· ·at· ·10:30·;· ·12/2024",
		"10–12· ·Uhr", "don’t· ·e-mail· ·ana@example.org·!", "see· ·(·https://example.org/a?b=c·)", "*·*·bold·*·*· ·_·word·_",
		"|· ·a· ·|· ·1· ·|", "-· ·one·\n·\n·-· ·two", "12€· ·€12· ·5%", "a·  ·b·\t·\n·c", ".·.·.·x", "a·.·.·.·.·b", "\xff",
		"会费十二元·，·周五关门·。", "ราคาสิบสองบาท· ·ต่อเดือน", "cafe\u0301· ·n\u0303o", "👩\u200d👩\u200d👧· ·👍🏽· ·🇩🇪",
		"1\ufe0f\u20e3· ·#\ufe0f\u20e3", "המחיר· ·12· ·שקל·.", "السعر· ·١٢٫٥·،· ·نعم",
	} {
		if got := strings.Join(text.Words(strings.ReplaceAll(want, "·", "")), "·"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// FuzzWords checks that the tokens concatenate to the input and that none is empty.
func FuzzWords(f *testing.F) {
	f.Add("a.b. 12,5 é😀 語")
	f.Add("0\x80")
	f.Fuzz(func(t *testing.T, s string) {
		words := text.Words(s)
		if strings.Join(words, "") != s || slices.Contains(words, "") {
			t.Errorf("%q becomes %q", s, words)
		}
	})
}
