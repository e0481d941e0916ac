package cli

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
	"coop/node/command"
	"coop/ui/api"
)

// All output follows these rules:
//
//   - Results go to standard output, and everything else to standard error.
//   - On a terminal, lists are aligned tables with relative times. In a pipe they
//     are tab-separated, with full IDs and RFC 3339 times.
//   - On a terminal, right-to-left text is isolated from its neighbours; see
//     [layout.Isolator]. Pipes, JSON and files get text exactly as it was written.
//   - Only a terminal gets the user's language; see [Terminal.ForPerson].
//   - With --json, every result and every error is the versioned JSON of package api.
//   - An error is one line that says what is wrong, and possibly one that says what
//     to do. The exit status gives its kind.

// A Terminal holds the streams, the environment and the common flags of one command.
type Terminal struct {
	Program Program

	In       io.Reader
	Out, Err io.Writer
	Getenv   func(string) string
	Now      func() time.Time
	TTY      bool // whether standard output is a terminal
	Width    int  // the width of that terminal, in characters
	colours  bool // whether status marks on standard error are coloured

	Home           string   // the data folder given by --home or --coop, or ""
	JSON           bool     // --json
	Quiet          bool     // --quiet
	OnBehalfOf     string   // the person given by --on-behalf-of, or ""
	IdempotencyKey string   // the idempotency key given by --once, or ""
	limit          rowLimit // --limit of a list
	encoding       string   // the text encoding given by --encoding, or ""
	NoBrowser      bool     // --no-browser
	Unlisted       bool     // --unlisted
	StagingMiB     int64    // --staging, or 0 for the node's default
	PhotosMiB      int64    // --photos, or 0 for the node's default
	OpenedInvite   string   // the invitation that was opened as a link, or ""

	KnownPassphrase string // the data folder's passphrase, once it is known
	NoPrompt        bool   // whether asking for it is ruled out: a page will ask, or a shell is completing

	AbortPrompt atomic.Pointer[func()] // restores the terminal and exits; nil unless a prompt is waiting
	WriteErr    error                  // the first error in writing to standard output
}

// NewTerminal returns a terminal on the given streams, and detects which of them a person reads.
func NewTerminal(in io.Reader, out, errs io.Writer, getenv func(string) string) *Terminal {
	t := &Terminal{In: in, Getenv: getenv, Now: time.Now, Width: DefaultWidth}
	t.Out, t.Err = checkedOutput{out, t}, errs
	if f, ok := out.(*os.File); ok && isatty.IsTerminal(f.Fd()) {
		t.TTY, t.Out = getenv("TERM") != "dumb", layout.Isolator{Writer: t.Out}
		if width, _, err := term.GetSize(int(f.Fd())); err == nil && width > 0 {
			t.Width = width
		}
	}
	if f, ok := errs.(*os.File); ok && isatty.IsTerminal(f.Fd()) {
		t.colours, t.Err = getenv("TERM") != "dumb" && getenv("NO_COLOR") == "", layout.Isolator{Writer: errs}
	}
	return t
}

// checkedOutput is standard output. It records the first write error, which fails the command.
type checkedOutput struct {
	io.Writer
	t *Terminal
}

func (w checkedOutput) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	if err != nil && w.t.WriteErr == nil {
		w.t.WriteErr = err
	}
	return n, err
}

// markColours maps status marks to ANSI colours: green, red and yellow.
var markColours = map[string]string{"✓": "32", "✗": "31", "!": "33"}

// ColourMark colours the status mark that begins a line, if colours are on.
func (t *Terminal) ColourMark(said string) string {
	mark, rest, _ := strings.Cut(said, " ")
	if code := markColours[mark]; code != "" && t.colours {
		return "\x1b[" + code + "m" + mark + "\x1b[0m " + rest
	}
	return said
}

// Encode writes an object as JSON, with the version first, as the API does.
func (t *Terminal) Encode(w io.Writer, v any) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		return err
	}
	_, err := fmt.Fprintf(WithoutIsolates(w), "%s\n", api.Versioned(bytes.TrimSpace(b.Bytes())))
	return err
}

// Note translates a remark and writes it to standard error, unless --json or --quiet is set.
func (t *Terminal) Note(format string, args ...any) {
	if !t.JSON && !t.Quiet {
		fmt.Fprintln(t.Err, t.ColourMark(Line(t.Tr(format, args...))))
	}
}

// PrintResult prints a command's result: v with --json, and otherwise whatever show prints.
func (t *Terminal) PrintResult(v any, show func()) error {
	if t.JSON {
		return t.Encode(t.Out, Limited(t, v))
	}
	show()
	return nil
}

// WarnIfRejected warns, after a write, that a peer has rejected this node. It ignores nil.
func (t *Terminal) WarnIfRejected(why *api.Localized) {
	if why != nil {
		t.Note("! %s. Changes made on this computer may have no effect", why.Text)
	}
}

// Sign executes a command and prints the result. See [Terminal.PrintSigned].
func (t *Terminal) Sign(ctx context.Context, cmd command.Command, did string, next ...string) error {
	return t.SignAndDescribe(ctx, cmd, func(api.CommandResult) string { return did }, next...)
}

// SignAndDescribe is like [Terminal.Sign], with a confirmation that depends on the result.
func (t *Terminal) SignAndDescribe(
	ctx context.Context, cmd command.Command, did func(api.CommandResult) string, next ...string,
) error {
	m, err := t.Do(ctx, cmd)
	if err != nil {
		return err
	}
	return t.PrintSigned(m, did(m), next...)
}

// PrintSigned prints the ID of a new record, a confirmation and the next steps. In a step,
// " ID" stands for the record's ID.
func (t *Terminal) PrintSigned(m api.CommandResult, done string, next ...string) error {
	return t.PrintResult(m, func() {
		if t.Quiet || !t.TTY {
			fmt.Fprintln(t.Out, m.ID)
		}
		if t.Quiet {
			t.printWarnings(m)
			return
		}
		done = t.Label(done)
		if t.TTY {
			done += " " + m.ID.Short()
		}
		if m.Waits != nil {
			done = t.Tr("%s (pending: %s)", done, m.Waits.Text)
		}
		fmt.Fprintln(t.Err, t.ColourMark("✓ "+Line(done)))
		t.printWarnings(m)
		t.PrintNextStepsFor(m.ID, next...)
		t.WarnIfRejected(m.ShutOut)
	})
}

// printWarnings writes the warnings of a command to standard error, even with --quiet.
func (t *Terminal) printWarnings(m api.CommandResult) {
	for _, w := range m.Warnings {
		fmt.Fprintln(t.Err, t.ColourMark("! "+Line(w.Text)))
		if w.Hint != "" {
			fmt.Fprintln(t.Err, "  "+Line(w.Hint))
		}
	}
}

// FormatMessage returns a message and its hint on one line, or "" for nil.
func FormatMessage(s *api.Localized) string {
	switch {
	case s == nil:
		return ""
	case s.Hint == "":
		return s.Text
	}
	return s.Text + ": " + s.Hint
}

// Warn prints a message as a warning, with its hint on the next line. It ignores nil.
func (t *Terminal) Warn(s *api.Localized) {
	if s == nil {
		return
	}
	t.Note("! %s", s.Text)
	if s.Hint != "" {
		t.Note("  next: %s", s.Hint)
	}
}

// NameOf returns a person's name, or "" for nil.
func NameOf(who *api.Who) string {
	if who == nil {
		return ""
	}
	return Line(who.Name)
}

// JoinNames returns the names of people, separated by commas.
func JoinNames(all []api.Who) string {
	out := make([]string, len(all))
	for i, who := range all {
		out[i] = who.Name
	}
	return Line(strings.Join(out, ", "))
}

// PrintNextSteps prints the steps that the user can take now, with placeholders replaced.
func (t *Terminal) PrintNextSteps(names *strings.Replacer, steps []string) {
	for _, s := range steps {
		t.Note("  next: %s", names.Replace(t.Label(s)))
	}
}

// ID shortens an ID on a terminal.
func (t *Terminal) ID(full string) string {
	if t.TTY && !t.Quiet && len(full) > 8 {
		return full[:8]
	}
	return full
}

// Line makes a member's text safe to print on one line: it cannot move the cursor or
// reverse the text next to it.
func Line(s string) string { return text.Show(s) }

// PrintNextStepsFor is like [Terminal.PrintNextSteps] for steps in which " ID" stands for id.
func (t *Terminal) PrintNextStepsFor(id record.ID, steps ...string) {
	t.PrintNextSteps(strings.NewReplacer(" ID", " "+id.Short()), steps)
}

// WithoutIsolates returns w without isolation, for output that programs read.
func WithoutIsolates(w io.Writer) io.Writer {
	if i, ok := w.(layout.Isolator); ok {
		return i.Writer
	}
	return w
}
