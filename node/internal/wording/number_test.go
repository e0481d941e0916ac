package wording

import "testing"

func TestWordingStatesAnAmount(t *testing.T) {
	for text, want := range map[string]bool{
		"Spend €1,200 on the roof": true, "1.200,00 €": true, "1\u00a0200": true, "1200": true,
		"Spend €12,000": false, "€11,200": false, "12.00": false, "1,200,000": false, "3,1200": false,
		"Up to 1200.": true, "Fr.1200, at most": true,
	} {
		if got := StatesNumber(text, 1200); got != want {
			t.Errorf("%q: got %v", text, got)
		}
	}
}
