//go:build unix

package oracle

import (
	"errors"
	"syscall"
)

// maxMemoryBytes limits the child process. The system ends it if it needs more.
const maxMemoryBytes = 2 << 30

// bound gives this process the lowest priority and limits its memory.
func bound() error {
	return errors.Join(
		syscall.Setpgid(0, 0), // a priority applies to one thread or to a whole process group
		syscall.Setpriority(syscall.PRIO_PGRP, 0, 19),
		syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: maxMemoryBytes, Max: maxMemoryBytes}),
	)
}
