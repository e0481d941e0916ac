package sharedfolder

import "golang.org/x/sys/unix"

// isRemovable reports whether dir is on a volume that macOS marks as removable.
func isRemovable(dir string) bool {
	var volume unix.Statfs_t
	return unix.Statfs(dir, &volume) == nil && volume.Flags&unix.MNT_REMOVABLE != 0
}
