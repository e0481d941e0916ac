package nodetest

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
)

// FilesWith returns the files in the data directory that contain b.
func (h *House) FilesWith(b []byte) (paths []string) {
	_ = filepath.WalkDir(h.dir, func(path string, _ fs.DirEntry, _ error) error {
		if all, _ := os.ReadFile(path); bytes.Contains(all, b) { // a running node's files can disappear
			paths = append(paths, path)
		}
		return nil
	})
	return paths
}
