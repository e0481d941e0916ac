package hosting

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// asUser runs a process as a user who may also listen on port 443.
func asUser(uid, gid int) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{
		Credential:  &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)},
		AmbientCaps: []uintptr{unix.CAP_NET_BIND_SERVICE},
	}
}
