package lookalike

import (
	"testing"

	"go.mau.fi/util/confusable"
)

func TestSkeletonMatchesLibrary(t *testing.T) {
	for r := range rune(0x2200) {
		name := "Zoë" + string(r) + "m"
		if got, want := skeleton(name), confusable.Skeleton(name); got != want {
			t.Errorf("the skeleton of %+q is %+q, want %+q", name, got, want)
		}
	}
}
