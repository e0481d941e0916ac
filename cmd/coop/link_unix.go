//go:build unix

package main

import (
	"os"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"

	"coop/crdt/member"
)

// hideLink has this process run the program anew, with a link on standard input in place of the command line: that
// one all users of the computer can read for as long as the window is there.
func hideLink(link string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	// Any pipe holds that much. Both ends are closed as the program begins, but for the copy.
	if _, err := w.WriteString(link[:min(len(link), 2*member.MaxInviteLen)]); err != nil {
		return err
	}
	if err := unix.Dup2(int(r.Fd()), int(os.Stdin.Fd())); err != nil {
		return err
	}
	args := typed(os.Args)
	args[slices.Index(args, link)] = "-"
	return syscall.Exec(program, args, os.Environ())
}
