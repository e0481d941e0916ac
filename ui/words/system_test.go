package words_test

import (
	"errors"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/ui/words"
)

func TestUnusablePathsAreExplained(t *testing.T) {
	for system, want := range map[string]string{
		"mkdir notes: not a directory":   "a part of the path is a file",
		"mkdir long: file name too long": "the name is too long",
	} {
		said := words.Speaker{Language: words.English}.Say(*reason.New("file/unwritten", "notes", errors.New(system)))
		if !strings.Contains(said.Text, want) || said.Hint == "" {
			t.Errorf("%q is worded as %+v", system, said)
		}
	}
}
