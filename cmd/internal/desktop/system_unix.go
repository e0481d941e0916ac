//go:build unix

package desktop

import "syscall"

// userRegistry returns nil, because only Windows has one.
func userRegistry() registry { return nil }

// detached returns the attributes of a process that outlives this one and its terminal.
func detached() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }
