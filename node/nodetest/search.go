package nodetest

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
)

// FilesWith returns the files of the home in which some bytes stand.
func (h *House) FilesWith(b []byte) (paths []string) {
	_ = filepath.WalkDir(h.dir, func(path string, _ fs.DirEntry, _ error) error {
		if all, _ := os.ReadFile(path); bytes.Contains(all, b) { // files of a running node come and go
			paths = append(paths, path)
		}
		return nil
	})
	return paths
}
