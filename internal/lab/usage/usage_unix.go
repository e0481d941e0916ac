//go:build unix

package usage

import (
	"io/fs"
	"syscall"
	"time"
)

// CPU returns the processor time of this process, which is more reliable than wall time on a busy machine.
func CPU() time.Duration {
	var use syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &use) // fails only for invalid arguments
	return time.Duration(use.Utime.Nano() + use.Stime.Nano())
}

// Disk returns the bytes that a file occupies.
func Disk(info fs.FileInfo) int64 { return info.Sys().(*syscall.Stat_t).Blocks * 512 }
