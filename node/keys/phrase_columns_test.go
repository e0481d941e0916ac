package keys_test

import (
	"fmt"
	"strings"
	"testing"

	"coop/node/keys"
)

func TestPhraseInNumberedColumnsIsRead(t *testing.T) {
	want := keys.NewPhrase().String()
	words := strings.Fields(want)
	for _, columns := range []int{1, 2, 3, 4} {
		typed := "My recovery phrase\n"
		for row := range 24 / columns {
			for n := row; n < 24; n += 24 / columns {
				typed += fmt.Sprintf("%2d. %s\t", n+1, words[n])
			}
			typed += "\r\n"
		}
		if got, err := keys.ParsePhrase(typed); err != nil || got.String() != want {
			t.Errorf("%s: got %q, %v", typed, got, err)
		}
	}
}
