package pricelist_test

import "testing"

func TestUnitsAreReadOrPointedOut(t *testing.T) {
	supplier{}.expect(t, map[string]string{
		"Artikel;EH;Preis\nHonig;500 g;6,00":      "Honig 1×500 g 600+0 0%",
		"name;price;Yksikkö\nJam;2;kpl\nRye;3;kg": "Jam 1× 200+0 0%; Rye 1× 300+0 0%; table/unread-text(unit, [3: Yksikkö])",
		"code;name;price\n4.0E+12;Jam;2":          "Jam 1× 200+0 0%; import/rounded-codes(4.0E+12, 2)",
	})
}
