package names

import (
	"fmt"
	"testing"
)

func TestBanksSpellingsOfANameAreRecognized(t *testing.T) {
	for written, name := range map[string]string{
		"T DARCY": "T. D'Arcy", "T D ARCY": "T. D’Arcy", "J NUNEZ": "José Núñez", "MUELLER Z": "Zoë Müller",
		"A MEIERWEISS": "Ana Meier-Weiß",
	} {
		if Compare(written, name) < Loose || Compare(written, "T. D. Jones") >= Shared {
			t.Errorf("%q does not suggest only %q", written, name)
		}
	}
}

func TestVowelSignsTellNamesApart(t *testing.T) {
	for a, b := range map[string]string{"बल": "बेल", "टंक": "टेक", "राम": "रीमा", "कमल": "कमला"} {
		if Compare(a, b) >= Shared || Compare(b+" पुन", "पुन "+b) != Same {
			t.Errorf("%q and %q are not read as two whole names", a, b)
		}
	}
}

func TestFitSaysHowMuchOfANameATextHas(t *testing.T) {
	for _, c := range []struct {
		name, text string
		want       Fit
	}{
		{"North Mill", "NORTHMILL LTD", Same},
		{"Acme", "A.C.M.E. S.L.", Same},
		{"Ana Lima", "TRANSF.LIMA,ANA 0042", Whole},
		{"Ana Lima", "FROM ANA MARIA LIMA", Loose},
		{"José Antonio García", "NOMINA JOSE ANTONIO GARC", Loose},
		{"Dairy", "DAIRY INSURANCE", Lone},
		{"María José Núñez", "NOMINA MARIA NUNEZ", Partial},
		{"María José Núñez", "JOSE LUIS GARCIA", Shared},
		{"Joe Lind", "JO LIND RENT", Shared},
		{"Flat 1", "FLAT 12", Shared},
		{"Ben", "B JONES", Initial},
		{"Ltd", "Ltd", Unrelated},
		{"", "", Unrelated},
	} {
		if got := Compare(c.name, c.text); got != c.want || Compare(c.text, c.name) != got {
			t.Errorf("%q has the fit %d for %q, want %d in both directions", c.text, got, c.name, c.want)
		}
	}
}

func TestIndexPrefersTheNameThatExplainsMore(t *testing.T) {
	var x Index[string]
	for _, name := range []string{
		"Anna Berg", "Anna-Lisa Berg", "Jon Olav Dahl", "Jon Erik Dahl", "José María Gil", "María José Gil", "Eva Paz",
		"Luz Paz",
	} {
		x.Add(name, name)
	}
	for text, want := range map[string]string{
		"FROM BERG ANNA":          "[Anna Berg]",
		"FROM BERG ANNA-LISA":     "[Anna-Lisa Berg]",
		"GIL, JOSE MARIA":         "[José María Gil]",
		"TO MARIA JOSE GIL":       "[María José Gil]",
		"EVA LUZ PAZ":             "[Luz Paz Eva Paz]",
		"JON DAHL":                "[Jon Olav Dahl Jon Erik Dahl]",
		"JON E DAHL":              "[Jon Erik Dahl]",
		"ANNA BERG FOR JON ERIK":  "[Anna Berg Jon Erik Dahl]",
		"BERG HARDWARE, JON ROAD": "[]",
	} {
		var best []string
		for _, m := range x.Find(text) {
			if !m.Outdone {
				best = append(best, m.ID)
			}
		}
		if fmt.Sprint(best) != want {
			t.Errorf("%q names %q, want %s", text, best, want)
		}
	}
}

func TestPayeeLeavesOutWhatChanges(t *testing.T) {
	for text, want := range map[string]string{
		"RECIBO ENDESA S.A.U. PMR601 BBCDKLM":                    "endesa",
		"TRANSFERENCIA A FAVOR DE JULIO GIL CONCEPTO: LOCAL":     "julio gil",
		"BILL PAYMENT VIA FASTER PAYMENT TO A SMITH REF WINDOWS": "a smith",
		"CARD PAYMENT TO SCREWFIX ON 03 FEB":                     "screwfix",
		"GIRO REF 12 OAK HOMES":                                  "giro oak homes",
		"CHECK 1042":                                             "",
	} {
		if got := Payee(text); got != want {
			t.Errorf("%q has the payee %q, want %q", text, got, want)
		}
	}
}

// BenchmarkFind searches among names of which a fiftieth share each word of the text.
func BenchmarkFind(b *testing.B) {
	var x Index[int]
	for i := range 2500 {
		x.Add(i, fmt.Sprintf("Given%d Family%d", i%50, i/50))
	}
	for b.Loop() {
		x.Find("TRANSFERENCIA A FAVOR DE GIVEN7 FAMILY9 CONCEPTO: NOMINA ENERO")
	}
}
