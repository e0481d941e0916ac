package names

import "testing"

func TestBanksSpellingsOfANameAreRecognized(t *testing.T) {
	for written, name := range map[string]string{
		"T DARCY": "T. D'Arcy", "T D ARCY": "T. D’Arcy", "J NUNEZ": "José Núñez", "MUELLER Z": "Zoë Müller",
		"A MEIERWEISS": "Ana Meier-Weiß",
	} {
		if !ShareWord(written, name) || ShareWord(written, "T. D. Jones") {
			t.Errorf("%q does not suggest only %q", written, name)
		}
	}
}

func TestVowelSignsTellNamesApart(t *testing.T) {
	for a, b := range map[string]string{"बल": "बेल", "टंक": "टेक", "राम": "रीमा", "कमल": "कमला"} {
		if Same(a, b) || ShareWord(a, b) || !Same(b+" पुन", "पुन "+b) {
			t.Errorf("%q and %q are not read as two whole names", a, b)
		}
	}
}
