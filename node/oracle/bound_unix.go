//go:build unix

package oracle

import (
	"errors"
	"syscall"
)

// memoryMost is what the other process may take, in bytes. The system ends one that wants more.
const memoryMost = 2 << 30

// bound has this process stand behind all others, and take no more memory than it may.
func bound() error {
	return errors.Join(
		syscall.Setpgid(0, 0), // for the system gives a priority to all threads of a group, or else to one
		syscall.Setpriority(syscall.PRIO_PGRP, 0, 19),
		syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: memoryMost, Max: memoryMost}),
	)
}
