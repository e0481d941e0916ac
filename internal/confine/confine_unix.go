//go:build unix

package confine

import (
	"errors"
	"os"
	"runtime"
	"syscall"
	"time"
)

// maxMemoryBytes limits the child process. It is ended if it needs more.
const maxMemoryBytes = 2 << 30

// Memory limits the memory of this process.
func Memory() {
	err := syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: maxMemoryBytes, Max: maxMemoryBytes})
	if err != nil || runtime.GOOS == "darwin" { // macOS may refuse or ignore the limit
		go func() {
			awaitMemoryAbove(maxMemoryBytes)
			os.Exit(1)
		}()
	}
}

// Self gives this process the lowest priority and limits its memory.
func Self() error {
	Memory()
	return errors.Join(
		syscall.Setpgid(0, 0), // a priority applies to one thread or to a whole process group
		syscall.Setpriority(syscall.PRIO_PGRP, 0, 19),
	)
}

// awaitMemoryAbove returns once this process has had more than maxBytes resident.
func awaitMemoryAbove(maxBytes int64) {
	unit := int64(1 << 10)
	if runtime.GOOS == "darwin" {
		unit = 1
	}
	var use syscall.Rusage
	for syscall.Getrusage(syscall.RUSAGE_SELF, &use) != nil || int64(use.Maxrss)*unit <= maxBytes {
		time.Sleep(100 * time.Millisecond)
	}
}
