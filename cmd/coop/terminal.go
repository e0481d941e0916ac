package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/mattn/go-isatty"
	"golang.org/x/term"

	"coop/cmd/coop/internal/layout"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/wish"
	"coop/ui/api"
)

// All output follows these rules:
//
//   - Results go to standard output, and everything else to standard error.
//   - On a terminal, lists are aligned tables with relative times. In a pipe they
//     are tab-separated, with full IDs and RFC 3339 times.
//   - On a terminal, right-to-left text is isolated from its neighbours; see
//     [layout.Isolator]. Pipes, JSON and files get text exactly as it was written.
//   - Only a terminal gets the user's language; see [terminal.forPerson].
//   - With --json, every result and every error is the versioned JSON of package api.
//   - An error is one line that says what is wrong, and possibly one that says what
//     to do. The exit status gives its kind.

// A terminal holds the streams, the environment and the common flags of one command.
type terminal struct {
	in       io.Reader
	out, err io.Writer
	getenv   func(string) string
	now      func() time.Time
	tty      bool // whether standard output is a terminal
	width    int  // the width of that terminal, in characters
	colours  bool // whether status marks on standard error are coloured

	home           string  // the data folder given by --home or --coop, or ""
	json           bool    // --json
	quiet          bool    // --quiet
	onBehalfOf     string  // see [terminal.behalfContext]
	idempotencyKey string  // the idempotency key given by --once, or ""
	encoding       string  // the text encoding given by --encoding, or ""
	noBrowser      bool    // --no-browser
	unlisted       bool    // --unlisted
	stagingMiB     int64   // --staging, or 0 for the node's default
	photosMiB      int64   // --photos, or 0 for the node's default
	openedInvite   string  // the invitation that was opened as a link, or ""
	v1             *v1Mode // nil unless COOP_API is 1

	knownPassphrase string // the data folder's passphrase, once it is known
	noPrompt        bool   // whether asking for it is ruled out: a page will ask, or a shell is completing

	abortPrompt atomic.Pointer[func()] // restores the terminal and exits; nil unless a prompt is waiting
	writeErr    error                  // the first error in writing to standard output
}

func newTerminal(in io.Reader, out, errs io.Writer, getenv func(string) string) *terminal {
	t := &terminal{in: in, getenv: getenv, now: time.Now, width: defaultWidth}
	t.out, t.err = checkedOutput{out, t}, errs
	if f, ok := out.(*os.File); ok && isatty.IsTerminal(f.Fd()) {
		t.tty, t.out = getenv("TERM") != "dumb", layout.Isolator{Writer: t.out}
		if width, _, err := term.GetSize(int(f.Fd())); err == nil && width > 0 {
			t.width = width
		}
	}
	if f, ok := errs.(*os.File); ok && isatty.IsTerminal(f.Fd()) {
		t.colours, t.err = getenv("TERM") != "dumb" && getenv("NO_COLOR") == "", layout.Isolator{Writer: errs}
	}
	return t
}

// checkedOutput is standard output. It records the first write error, which fails the command.
type checkedOutput struct {
	io.Writer
	t *terminal
}

func (w checkedOutput) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	if err != nil && w.t.writeErr == nil {
		w.t.writeErr = err
	}
	return n, err
}

// markColours maps status marks to ANSI colours: green, red and yellow.
var markColours = map[string]string{"✓": "32", "✗": "31", "!": "33"}

// colourMark colours the status mark that begins a line, if colours are on.
func (t *terminal) colourMark(said string) string {
	mark, rest, _ := strings.Cut(said, " ")
	if code := markColours[mark]; code != "" && t.colours {
		return "\x1b[" + code + "m" + mark + "\x1b[0m " + rest
	}
	return said
}

// encode writes an object as JSON, with the version first, as the API does.
func (t *terminal) encode(w io.Writer, v any) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		return err
	}
	_, err := fmt.Fprintf(withoutIsolates(w), "%s\n", api.Versioned(bytes.TrimSpace(b.Bytes())))
	return err
}

// note translates a remark and writes it to standard error, unless --json or --quiet is set.
func (t *terminal) note(format string, args ...any) {
	if !t.json && !t.quiet {
		fmt.Fprintln(t.err, t.colourMark(line(t.tr(format, args...))))
	}
}

// printResult prints a command's result: v with --json, and otherwise whatever show prints.
func (t *terminal) printResult(v any, show func()) error {
	if t.json && t.v1 != nil {
		return t.v1.answer(v)
	}
	if t.json {
		return t.encode(t.out, v)
	}
	show()
	return nil
}

// warnIfRejected warns, after a write, that a peer has rejected this node. It ignores nil.
func (t *terminal) warnIfRejected(why *api.Said) {
	if why != nil {
		t.note("! %s. Changes made on this computer may have no effect", why.Text)
	}
}

// sign executes a command and prints the result. See [terminal.printSigned].
func (t *terminal) sign(ctx context.Context, w wish.Wish, did string, next ...string) error {
	return t.signAndDescribe(ctx, w, func(api.Made) string { return did }, next...)
}

// signAndDescribe is like [terminal.sign], with a confirmation that depends on the result.
func (t *terminal) signAndDescribe(
	ctx context.Context, w wish.Wish, did func(api.Made) string, next ...string,
) error {
	m, err := t.do(ctx, w)
	if err != nil {
		return err
	}
	return t.printSigned(m, did(m), next...)
}

// printSigned prints the ID of a new record, a confirmation and the next steps. In a step,
// " ID" stands for the record's ID.
func (t *terminal) printSigned(m api.Made, done string, next ...string) error {
	return t.printResult(m, func() {
		if t.quiet || !t.tty {
			fmt.Fprintln(t.out, m.ID)
		}
		if t.quiet {
			return
		}
		done = t.label(done)
		if t.tty {
			done += " " + m.ID.Short()
		}
		if m.Waits != nil {
			done = t.tr("%s (pending: %s)", done, m.Waits.Text)
		}
		fmt.Fprintln(t.err, t.colourMark("✓ "+line(done)))
		t.printNextStepsFor(m.ID, next...)
		t.warnIfRejected(m.ShutOut)
	})
}

// formatMessage returns a message and its hint on one line, or "" for nil.
func formatMessage(s *api.Said) string {
	switch {
	case s == nil:
		return ""
	case s.Hint == "":
		return s.Text
	}
	return s.Text + ": " + s.Hint
}

// warn prints a message as a warning, with its hint on the next line. It ignores nil.
func (t *terminal) warn(s *api.Said) {
	if s == nil {
		return
	}
	t.note("! %s", s.Text)
	if s.Hint != "" {
		t.note("  next: %s", s.Hint)
	}
}

// nameOf returns a person's name, or "" for nil.
func nameOf(who *api.Who) string {
	if who == nil {
		return ""
	}
	return line(who.Name)
}

// joinNames returns the names of people, separated by commas.
func joinNames(all []api.Who) string {
	out := make([]string, len(all))
	for i, who := range all {
		out[i] = who.Name
	}
	return line(strings.Join(out, ", "))
}

// printNextSteps prints the steps that the user can take now, with placeholders replaced.
func (t *terminal) printNextSteps(names *strings.Replacer, steps []string) {
	for _, s := range steps {
		t.note("  next: %s", names.Replace(t.label(s)))
	}
}

// id shortens an ID on a terminal.
func (t *terminal) id(full string) string {
	if t.tty && !t.quiet && len(full) > 8 {
		return full[:8]
	}
	return full
}

// line makes a member's text safe to print on one line: it cannot move the cursor or
// reverse the text next to it.
func line(s string) string { return text.Show(s) }

// printNextStepsFor is like [terminal.printNextSteps] for steps in which " ID" stands for id.
func (t *terminal) printNextStepsFor(id record.ID, steps ...string) {
	t.printNextSteps(strings.NewReplacer(" ID", " "+id.Short()), steps)
}

// withoutIsolates returns w without isolation, for output that programs read.
func withoutIsolates(w io.Writer) io.Writer {
	if i, ok := w.(layout.Isolator); ok {
		return i.Writer
	}
	return w
}
