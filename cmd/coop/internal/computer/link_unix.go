//go:build unix

package computer

import (
	"os"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"

	"coop/cmd/coop/internal/layout"
	"coop/crdt/member"
)

// hideLink re-executes the program with an invitation link on standard input instead of
// the command line, which all users can read for as long as the process runs.
func hideLink(link string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	// This fits any pipe buffer. Exec closes both ends, and leaves only the duplicate open.
	if _, err := w.WriteString(link[:min(len(link), 2*member.MaxInviteLen)]); err != nil {
		return err
	}
	if err := unix.Dup2(int(r.Fd()), int(os.Stdin.Fd())); err != nil {
		return err
	}
	args := layout.StripIsolates(os.Args)
	args[slices.Index(args, link)] = "-"
	return syscall.Exec(program, args, os.Environ())
}
