package cli

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/mattn/go-isatty"
	"golang.org/x/term"

	"coop/crdt/rules/member"
	"coop/ui/words"
)

// CanPrompt reports whether standard input is a terminal, so the user can be asked.
func (t *Terminal) CanPrompt() bool {
	in, ok := t.In.(*os.File)
	return ok && isatty.IsTerminal(in.Fd())
}

// ReadLine asks the user for a line, without echo if it is secret. Meanwhile Ctrl-C exits
// at once, because the read cannot be cancelled and no work is in progress.
func (t *Terminal) ReadLine(question string, secret bool) (string, error) {
	in := t.In.(*os.File)
	was, err := term.GetState(int(in.Fd()))
	if err != nil {
		return "", err
	}
	abort := func() {
		_ = term.Restore(int(in.Fd()), was) // turns the echo back on
		fmt.Fprintln(t.Err)
		os.Exit(ExitInterrupted)
	}
	t.AbortPrompt.Store(&abort)
	defer t.AbortPrompt.Store(nil)
	if secret {
		// ReadPassword alone would be too late for input that arrives right after the prompt.
		if err := hideInput(int(in.Fd())); err != nil {
			return "", err
		}
		defer term.Restore(int(in.Fd()), was)
	}
	fmt.Fprint(t.Err, t.Label(question))
	if !secret {
		return bufio.NewReader(in).ReadString('\n') // a terminal delivers one line per read
	}
	line, err := term.ReadPassword(int(in.Fd()))
	fmt.Fprintln(t.Err)
	return string(line), err
}

// ReadSecret asks the user for a secret. From a pipe it reads one line, without
// buffering, so the rest of the input stays available.
func (t *Terminal) ReadSecret(question string) (string, error) {
	if t.CanPrompt() {
		return t.ReadLine(question, true)
	}
	var typed []byte
	for b := make([]byte, 1); len(typed) < 2*member.MaxInviteLen; { // no valid secret is longer
		if _, err := io.ReadFull(t.In, b); err != nil || b[0] == '\n' {
			break
		}
		typed = append(typed, b[0])
	}
	return string(typed), nil
}

// errNotConfirmed means that the user answered no.
var errNotConfirmed = Failure(words.Failed, "", "cancelled; nothing was changed")

// Confirm asks the user to confirm. Where no one can be asked, it returns an error that
// gives the reason in otherwise and points to --yes.
func (t *Terminal) Confirm(question, otherwise string, inputIsTaken bool) error {
	if inputIsTaken || t.JSON || t.Quiet || !t.CanPrompt() {
		return WithHint(UsageError("nothing was changed: %s", t.Label(otherwise)),
			"to continue, run the command again with --yes")
	}
	said, err := t.ReadLine(t.Tr("%s [y/N] ", t.Label(question)), false)
	yes := strings.Fields("y yes " + t.Tr("y yes"))
	if err == io.EOF || (err == nil && !slices.Contains(yes, strings.ToLower(strings.TrimSpace(said)))) {
		err = errNotConfirmed
	}
	return err
}
