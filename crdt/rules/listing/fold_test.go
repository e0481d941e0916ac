package listing

import "testing"

func TestLatinTableAgreesWithNormalization(t *testing.T) {
	for r := range rune(latinEnd + 16) {
		for _, after := range []string{"", "E", "ß", "\u0308", "\u0323\u0301", "’s", "Ω", "\xff"} {
			s := "Aü" + string(r) + after
			if got, want := Fold(s), string(appendDecomposed(nil, s)); got != want {
				t.Errorf("%+q is folded to %+q, want %+q", s, got, want)
			}
			if got, want := string(appendSpelledOut([]byte("x"), s)), "x"+spellOut(s); got != want {
				t.Errorf("%+q is spelled out as %+q, want %+q", s, got, want)
			}
		}
	}
}
