package sharedfolder

import (
	"path/filepath"

	"golang.org/x/sys/windows"
)

// mountOf returns the root of the volume that the path names. An unplugged drive leaves no folder behind.
func mountOf(dir string) string { return filepath.VolumeName(dir) + `\` }

func inodeOf(string) uint64 { return 0 }

// isRemovable reports whether Windows calls the drive of dir removable.
func isRemovable(dir string) bool {
	root, err := windows.UTF16PtrFromString(mountOf(dir))
	return err == nil && windows.GetDriveType(root) == windows.DRIVE_REMOVABLE
}

// removableRoots returns the roots of the removable drives. A and B are for floppy disks.
func removableRoots() (all []string) {
	for letter := 'C'; letter <= 'Z'; letter++ {
		if root := string(letter) + `:\`; isRemovable(root) {
			all = append(all, root)
		}
	}
	return all
}
