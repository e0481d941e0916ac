package files

import (
	"fmt"
	"strings"
	"testing"
)

// FuzzFormat checks that only the canonical first line yields a version.
func FuzzFormat(f *testing.F) {
	for _, seed := range []string{"coop/store 1\n", "coop/store 12\nmore\n", "coop/store 1", "coop/store +1\n",
		"coop/store 0\n", "coop/store 01\n", "coop/home 1\n", "1\n", ""} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, contents string) {
		version, ok := Format{Name: "coop/store", Version: 1}.parse(contents)
		canonical := version > 0 && strings.HasPrefix(contents, fmt.Sprintf("coop/store %d\n", version))
		if ok != canonical {
			t.Errorf("parse(%q) = %d, %v", contents, version, ok)
		}
	})
}
