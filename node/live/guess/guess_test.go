package guess

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// apply returns the result of the guessed splices, and how many characters they delete.
func apply(from, to string) (result string, deleted int) {
	text := []rune(from)
	for _, op := range Splices("text", from, to) {
		text = slices.Replace(text, int(op.At), int(op.At+op.Del), []rune(op.Text)...)
		deleted += int(op.Del)
	}
	return string(text), deleted
}

func TestCharactersInsideAChangedWordAreKept(t *testing.T) {
	for _, test := range []struct {
		from, to string
		deleted  int
	}{
		{"a b c", "a xby c", 0},
		{"a pbq c", "a xby c", 2},
		{"a 🌰b c", "a x🌰y c", 1},
		{"a" + strings.Repeat("b", 2000) + "c", "x" + strings.Repeat("b", 2000) + "y", 2002},
	} {
		if got, deleted := apply(test.from, test.to); got != test.to || deleted != test.deleted {
			t.Errorf("%.9q became %.9q by deleting %d, want %.9q and %d", test.from, got, deleted, test.to, test.deleted)
		}
	}
}

func TestSplicesLeadToTheText(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	alphabet := []rune("abc🌰é  \n")
	text := func() string {
		chars := make([]rune, random.IntN(30))
		for i := range chars {
			chars[i] = alphabet[random.IntN(len(alphabet))]
		}
		return string(chars)
	}
	for range 2000 {
		from, to := text(), text()
		if got, _ := apply(from, to); got != to {
			t.Fatalf("%q became %q, want %q", from, got, to)
		}
	}
}
