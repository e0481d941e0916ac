package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/mattn/go-isatty"
	"golang.org/x/term"

	"coop/crdt/member"
)

// asksPerson reports whether somebody sits at standard input who can be asked.
func (t *terminal) asksPerson() bool {
	in, ok := t.in.(*os.File)
	return ok && isatty.IsTerminal(in.Fd())
}

// hear asks somebody for a line. A secret is not shown while it is typed. Ctrl-C ends the program meanwhile:
// nothing is under way that could end well.
func (t *terminal) hear(question string, secret bool) (string, error) {
	in := t.in.(*os.File)
	was, err := term.GetState(int(in.Fd()))
	if err != nil {
		return "", err
	}
	leave := func() {
		_ = term.Restore(int(in.Fd()), was) // or what is typed next would not be shown
		fmt.Fprintln(t.err)
		os.Exit(exitInterrupted)
	}
	t.abortPrompt.Store(&leave)
	defer t.abortPrompt.Store(nil)
	fmt.Fprint(t.err, t.label(question))
	if !secret {
		return bufio.NewReader(in).ReadString('\n') // a terminal gives a line at a time
	}
	line, err := term.ReadPassword(int(in.Fd()))
	fmt.Fprintln(t.err)
	return string(line), err
}

// secretLine asks a person for a line, or returns the next one of standard input, of which the rest is left to others.
func (t *terminal) secretLine(question string) (string, error) {
	if t.asksPerson() {
		return t.hear(question, true)
	}
	var typed []byte
	for b := make([]byte, 1); len(typed) < 2*member.MaxInviteLen; { // what is longer is none of what is asked for
		if _, err := io.ReadFull(t.in, b); err != nil || b[0] == '\n' {
			break
		}
		typed = append(typed, b[0])
	}
	return string(typed), nil
}

// errNotAgreed says that a person did not want what was asked.
var errNotAgreed = fmt.Errorf("nothing was done")

// agree asks a person at a terminal; elsewhere --yes must have said it, or what would happen is refused.
func (t *terminal) agree(question, otherwise string, inputIsTaken bool) error {
	if inputIsTaken || t.json || t.quiet || !t.asksPerson() {
		return hinted(usage("nothing was done: %s", t.label(otherwise)),
			"to continue, run the command again with --yes")
	}
	said, err := t.hear(t.tr("%s [y/N] ", t.label(question)), false)
	yes := strings.Fields("y yes " + t.tr("y yes"))
	if err == nil && !slices.Contains(yes, strings.ToLower(strings.TrimSpace(said))) {
		err = errNotAgreed
	}
	return err
}
