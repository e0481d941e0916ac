package computer

import (
	"os"
	"os/exec"
	"strings"
)

// hideLink does nothing: on Windows, other users cannot read a command line.
func hideLink(string) error { return nil }

// continueAs runs a program with the same arguments, and an invitation, if there is one, on standard input. Windows
// cannot replace a process, so this one exits when the other does. It returns only if the program does not start.
func continueAs(program, invite string) error {
	c := exec.Command(program, os.Args[1:]...)
	c.Stdin = strings.NewReader(invite)
	c.Stdout = os.Stdout
	c.Stderr = os.Stderr
	if err := c.Start(); err != nil {
		return err
	}
	_ = c.Wait() // the program has reported its own error
	os.Exit(c.ProcessState.ExitCode())
	return nil
}
