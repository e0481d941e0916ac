package keys

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Homes is the folder in which a user has homes beside each other: of several people, or of one person in
// several co-ops.
type Homes string

// Neighbour is one of them, as far as it can be known while another program has it open.
type Neighbour struct {
	Dir    string
	Empty  bool   // it has no co-op yet
	Window Window // "" as its names: its window was never opened
}

// All returns the homes in the folder, sorted by its names for them. Nothing in them is changed.
func (f Homes) All() (all []Neighbour) {
	entries, _ := os.ReadDir(string(f)) // who has no such folder has no homes in it
	for _, e := range entries {
		dir := filepath.Join(string(f), e.Name())
		if _, err := os.Lstat(filepath.Join(dir, lockFile)); err != nil {
			continue
		}
		all = append(all, Neighbour{dir, !Taken(dir), windowIn(dir)})
	}
	return all
}

// Taken reports whether the home in dir has a co-op. No guard is asked.
func Taken(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, secretsFile))
	if err != nil {
		_, err = os.Lstat(filepath.Join(dir, markerFile)) // its secrets are lost
	}
	return err == nil
}

// First is the name of the first home in its folder.
const First = "default"

// Free returns the folder of a home without a co-op: one that is there already, or one that Open would make.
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
