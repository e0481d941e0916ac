package keys

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Homes is a directory that holds several data directories, for several people
// or for one person in several co-ops.
type Homes string

// A Neighbour describes a data directory in [Homes], using only what can be read
// while another process has it open.
type Neighbour struct {
	Dir    string
	Empty  bool   // whether it has no co-op yet
	Window Window // its names are empty if its web UI was never opened
}

// All returns the data directories in f, sorted by name. It changes nothing.
func (f Homes) All() (all []Neighbour) {
	entries, _ := os.ReadDir(string(f)) // a missing directory has no entries
	for _, e := range entries {
		dir := filepath.Join(string(f), e.Name())
		if _, err := os.Lstat(filepath.Join(dir, lockFile)); err != nil {
			continue
		}
		all = append(all, Neighbour{dir, !Taken(dir), readWindow(dir)})
	}
	return all
}

// Taken reports whether the data directory dir belongs to a co-op. It needs no
// passphrase.
func Taken(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, secretsFile))
	if err != nil {
		_, err = os.Lstat(filepath.Join(dir, markerFile)) // the secrets may have been lost
	}
	return err == nil
}

// First is the name of the first data directory in [Homes].
const First = "default"

// Free returns the path of a data directory without a co-op: an existing one, or
// a new path for [Open] to create.
func (f Homes) Free() string {
	for _, n := range f.All() {
		if n.Empty {
			return n.Dir
		}
	}
	for n := 1; ; n++ {
		dir := filepath.Join(string(f), fmt.Sprintf("home-%d", n))
		if n == 1 {
			dir = filepath.Join(string(f), First)
		}
		if _, err := os.Lstat(dir); errors.Is(err, fs.ErrNotExist) {
			return dir
		}
	}
}
