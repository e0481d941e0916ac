package keys

import (
	"os"
	"path/filepath"

	"coop/node/files"
)

// rulesCheckedFile is empty. It is a file of its own so that it can be written while an older program has the
// directory open.
const rulesCheckedFile = "rules-checked"

// RulesChecked reports whether [MarkRulesChecked] was called for the data directory dir.
func RulesChecked(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, rulesCheckedFile))
	return err == nil
}

// MarkRulesChecked records that the co-op in dir has rules under which this program works, or that the user has been
// told that it does not. It needs no lock.
func MarkRulesChecked(dir string) error {
	return files.Write(filepath.Join(dir, rulesCheckedFile), nil)
}
