//go:build unix

package sharedfolder

import (
	"path/filepath"

	"golang.org/x/sys/unix"
)

// mountOf returns the root of the file system that holds dir, or "" if dir is missing.
func mountOf(dir string) string {
	dir = resolve(dir)
	var own, above unix.Stat_t
	if unix.Stat(dir, &own) != nil {
		return ""
	}
	for parent := filepath.Dir(dir); parent != dir; parent = filepath.Dir(dir) {
		if unix.Stat(parent, &above) != nil || above.Dev != own.Dev {
			break
		}
		dir = parent
	}
	return dir
}

func inodeOf(dir string) uint64 {
	var info unix.Stat_t
	if unix.Stat(dir, &info) != nil {
		return 0
	}
	return info.Ino
}

// removableRoots returns nil, because drives have no letters here.
func removableRoots() []string { return nil }
