package service_test

import (
	"testing"

	"coop/node/view"
)

func TestNearlyEqualNamesAreFound(t *testing.T) {
	for names, want := range map[[2]string]bool{
		{"Tāne Pōtae", "tane  potae"}: true, {"O’Neil", "ONeil"}: true, {"Jon Smithson", "John Smithson"}: true,
		{"Ana", "Ann"}: false, {"Household 11", "Household 12"}: false, {"Maria Lopez", "Marta Lopes"}: false,
	} {
		if got := view.NearlySame(view.PlainName(names[0]), view.PlainName(names[1])); got != want {
			t.Errorf("%q are nearly the same: %t", names, got)
		}
	}
}
