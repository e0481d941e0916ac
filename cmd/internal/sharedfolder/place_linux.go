package sharedfolder

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// isRemovable reports whether dir is on a block device that is attached by USB, or on a memory card.
func isRemovable(dir string) bool {
	var info unix.Stat_t
	if unix.Stat(dir, &info) != nil {
		return false
	}
	device := uint64(info.Dev) // it has fewer bits on some processors
	path, _ := os.Readlink(fmt.Sprintf("/sys/dev/block/%d:%d", unix.Major(device), unix.Minor(device)))
	return strings.Contains(path, "/usb") || strings.Contains(path, "/mmc_host/")
}
