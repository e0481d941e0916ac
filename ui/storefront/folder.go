package storefront

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/files"
)

// manifestFile lists the files that [Site.Write] put into a folder.
const manifestFile = ".coop-storefront"

// Write writes the site into dir, and returns the number of files. It removes what is left of an earlier version, and
// never replaces or removes a file that it did not write.
func (s *Site) Write(dir string) (int, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return 0, err
	}
	if err := s.removeStale(dir); err != nil {
		return 0, err
	}
	names := slices.Sorted(maps.Keys(s.files))
	// The list comes first, so that an interrupted build can be repeated.
	if err := files.Write(filepath.Join(dir, manifestFile), []byte(strings.Join(names, "\n"))); err != nil {
		return 0, err
	}
	for _, name := range names {
		b, err := s.files[name]()
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), b, 0o644)
		}
		if err != nil {
			return 0, err
		}
	}
	return len(names), nil
}

func (s *Site) removeStale(dir string) error {
	manifest, _ := os.ReadFile(filepath.Join(dir, manifestFile)) // without it, no file counts as ours
	written := strings.Fields(string(manifest))
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		_, ours := slices.BinarySearch(written, e.Name())
		switch path, needed := filepath.Join(dir, e.Name()), s.files[e.Name()] != nil; {
		case needed && !ours:
			return reason.New("site/other-file", path)
		case ours && !needed:
			if err := os.Remove(path); err != nil {
				return err
			}
		}
	}
	return err
}
