//go:build unix

package cli

import "golang.org/x/sys/unix"

// hideInput turns off a terminal's echo.
func hideInput(fd int) error {
	mode, err := unix.IoctlGetTermios(fd, getTermios)
	if err != nil {
		return err
	}
	mode.Lflag &^= unix.ECHO
	return unix.IoctlSetTermios(fd, setTermios, mode)
}
