//go:build !linux

package hosting

import "syscall"

// asUser is never called, because [Service.Check] fails on these systems.
func asUser(int, int) *syscall.SysProcAttr { return nil }
