//go:build unix

package computer

import (
	"os"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"

	"coop/cmd/coop/internal/layout"
	"coop/crdt/rules/member"
)

// hideLink re-executes the program with an invitation link on standard input instead of
// the command line, which all users can read for as long as the process runs.
func hideLink(link string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	return continueAs(program, link)
}

// continueAs replaces this process with a program that gets the same arguments, and an invitation, if there is one, on
// standard input. It returns only if that fails.
func continueAs(program, invite string) error {
	args := layout.StripIsolates(os.Args)
	if invite == "" {
		return syscall.Exec(program, args, os.Environ())
	}
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	// This fits any pipe buffer. Exec closes both ends, and leaves only the duplicate open.
	if _, err := w.WriteString(invite[:min(len(invite), 2*member.MaxInviteLen)]); err != nil {
		return err
	}
	if err := unix.Dup2(int(r.Fd()), int(os.Stdin.Fd())); err != nil {
		return err
	}
	if i := slices.Index(args, invite); i >= 0 {
		args[i] = "-"
	}
	return syscall.Exec(program, args, os.Environ())
}
