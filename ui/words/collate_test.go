package words

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

func TestOrderIsAlphabeticalAndNumeric(t *testing.T) {
	want := []string{"apfel 9", "Apfel 9", "Äpfel 9", "Apfel 10", "Birne", "ñandú", "nube", "oso", "Zwiebel", "яблоко"}
	got := slices.Clone(want)
	slices.Reverse(got)
	slices.SortFunc(got, Order())
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

// TestOrderIsTheCollators: no short cut changes an order.
func TestOrderIsTheCollators(t *testing.T) {
	order, c, rng := Order(), collate.New(language.Und, collate.Numeric), rand.New(rand.NewPCG(1, 1))
	signs := []rune("aAbzZ0119 -@[äß٣")
	title := func() (s string) {
		for range rng.IntN(5) {
			s += string(signs[rng.IntN(len(signs))])
		}
		return s
	}
	for range 100_000 {
		a, b := title(), title()
		if got, want := order(a, b), cmp.Or(c.CompareString(a, b), cmp.Compare(a, b)); cmp.Compare(got, 0) != want {
			t.Fatalf("%q and %q: %d, not %d", a, b, got, want)
		}
	}
}
