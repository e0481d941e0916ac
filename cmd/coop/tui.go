package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	"github.com/mattn/go-isatty"
	"golang.org/x/term"

	"coop/crdt/text"
	"coop/node/wish"
	"coop/ui/api"
)

// The rules of the terminal, all here:
//
//   - What was asked for goes to standard output, everything else to standard
//     error.
//   - On a terminal lists are aligned tables with relative times; in a pipe they
//     are tab-separated with whole ids and RFC 3339 times.
//   - On a terminal letters that run from right to left turn nothing beside them, see
//     isolating; a pipe, JSON and files get what was written, and nothing else.
//   - --json answers every command, and every error, in the versioned JSON of package api.
//   - An error is one line that says what is wrong and, where something can be
//     done, one that says what. The exit status says which kind it is.

const exitCodesText = `0    done
1    failed for a reason of this computer, such as a full disk
2    wrong usage, or what was typed cannot be read
3    there is nothing of that name or id, or more than one thing
4    the node is not running, or this home is locked by another program
5    refused by the rules of the co-op
8    still pending: not admitted yet, or nobody reached in time
130  interrupted
`

// A terminal holds the streams, the environment and the common flags of one command.
type terminal struct {
	in       io.Reader
	out, err io.Writer
	getenv   func(string) string
	now      func() time.Time
	tty      bool // whether standard output is a terminal
	width    int  // the width of that terminal, in characters
	colours  bool // whether status marks on standard error are coloured

	home         string  // the data folder given by --home or --coop, or ""
	json         bool    // --json
	quiet        bool    // --quiet
	once         string  // the idempotency key given by --once, or ""
	noBrowser    bool    // --no-browser
	unlisted     bool    // --unlisted
	stagingMiB   int64   // --staging, or 0 for the node's default
	photosMiB    int64   // --photos, or 0 for the node's default
	openedInvite string  // the invitation that was opened as a link, or ""
	v1           *v1Mode // nil unless COOP_API is 1

	knownPassphrase string // the data folder's passphrase, once it is known
	noPrompt        bool   // whether asking for it is ruled out: a page will ask, or a shell is completing

	abortPrompt atomic.Pointer[func()] // restores the terminal and exits; nil unless a prompt is waiting
	writeErr    error                  // the first error in writing to standard output
}

func newTerminal(in io.Reader, out, errs io.Writer, getenv func(string) string) *terminal {
	t := &terminal{in: in, getenv: getenv, now: time.Now, width: lineMost}
	t.out, t.err = answers{out, t}, errs
	if f, ok := out.(*os.File); ok && isatty.IsTerminal(f.Fd()) {
		t.tty, t.out = getenv("TERM") != "dumb", isolating{t.out}
		if width, _, err := term.GetSize(int(f.Fd())); err == nil && width > 0 {
			t.width = width
		}
	}
	if f, ok := errs.(*os.File); ok && isatty.IsTerminal(f.Fd()) {
		t.colours, t.err = getenv("TERM") != "dumb" && getenv("NO_COLOR") == "", isolating{errs}
	}
	return t
}

// answers is standard output: what does not get there is an error of the whole command.
type answers struct {
	io.Writer
	of *terminal
}

func (w answers) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	if err != nil && w.of.writeErr == nil {
		w.of.writeErr = err
	}
	return n, err
}

// marks begin a line that says how something went, and have its colour: green, red, yellow.
var marks = map[string]string{"✓": "32", "✗": "31", "!": "33"}

// marked is a line of a person's screen. It says the same without its colour.
func (t *terminal) marked(said string) string {
	mark, rest, _ := strings.Cut(said, " ")
	if code := marks[mark]; code != "" && t.colours {
		return "\x1b[" + code + "m" + mark + "\x1b[0m " + rest
	}
	return said
}

// encode writes an answer, which is an object, as the local interface does: with the version
// before its fields.
func (t *terminal) encode(w io.Writer, v any) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		return err
	}
	_, err := fmt.Fprintf(plain(w), "%s\n", api.Versioned(bytes.TrimSpace(b.Bytes())))
	return err
}

// note says something that is not the answer.
func (t *terminal) note(format string, args ...any) {
	if !t.json && !t.quiet {
		fmt.Fprintln(t.err, t.marked(line(t.tr(format, args...))))
	}
}

// answer prints the answer to a command: as JSON, or as show does.
func (t *terminal) answer(v any, show func()) error {
	if t.json && t.v1 != nil {
		return t.v1.answer(v)
	}
	if t.json {
		return t.encode(t.out, v)
	}
	show()
	return nil
}

// shutOut warns after what was written where somebody closed the door on this node.
func (t *terminal) shutOut(why *api.Said) {
	if why != nil {
		t.note("! %s. What is written here may have no effect", why.Text)
	}
}

// make has a wish done, and answers with the id of what came of it.
func (t *terminal) make(ctx context.Context, w wish.Wish, did string, next ...string) error {
	return t.makeSaying(ctx, w, func(api.Made) string { return did }, next...)
}

// makeSaying is make where what was done is said by what came of it.
func (t *terminal) makeSaying(
	ctx context.Context, w wish.Wish, did func(api.Made) string, next ...string,
) error {
	m, err := t.do(ctx, w)
	if err != nil {
		return err
	}
	return t.made(m, did(m), next...)
}

// made answers a command that made something.
func (t *terminal) made(m api.Made, done string, next ...string) error {
	return t.answer(m, func() {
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
		fmt.Fprintln(t.err, t.marked("✓ "+line(done)))
		t.next(strings.NewReplacer(" ID", " "+m.ID.Short()), next)
		t.shutOut(m.ShutOut)
	})
}

// said writes a reason on one line, with what to do behind it; "" for none.
func said(s *api.Said) string {
	switch {
	case s == nil:
		return ""
	case s.Hint == "":
		return s.Text
	}
	return s.Text + ": " + s.Hint
}

// warn says a reason that nobody asked for, and what to do on a line of its own.
func (t *terminal) warn(s *api.Said) {
	if s == nil {
		return
	}
	t.note("! %s", s.Text)
	if s.Hint != "" {
		t.note("  next: %s", s.Hint)
	}
}

// nameOf is somebody's name; "" where it is nobody's of the co-op.
func nameOf(who *api.Who) string {
	if who == nil {
		return ""
	}
	return line(who.Name)
}

// names writes people for people.
func names(all []api.Who) string {
	out := make([]string, len(all))
	for i, who := range all {
		out[i] = who.Name
	}
	return line(strings.Join(out, ", "))
}

// next says what can be done now.
func (t *terminal) next(names *strings.Replacer, steps []string) {
	for _, s := range steps {
		t.note("  next: %s", names.Replace(t.label(s)))
	}
}

// table prints rows under a heading. Quietly it prints their first column alone:
// ids, or the names of what has none.
func (t *terminal) table(head []string, rows [][]string) {
	if t.quiet {
		for _, r := range rows {
			fmt.Fprintln(t.out, r[0])
		}
		return
	}
	if !t.tty {
		for _, r := range rows {
			fmt.Fprintln(t.out, t.pipedRow(r))
		}
		return
	}
	head = slices.Clone(head)
	for i, heading := range head {
		head[i] = t.label(heading)
	}
	w := tabwriter.NewWriter(t.out, 0, 0, 2, ' ', 0)
	for _, r := range fitted(forPeople(append([][]string{head}, rows...)), t.width) {
		fmt.Fprintln(w, strings.Join(r, "\t"))
	}
	w.Flush()
}

// forPrograms heads a column that a line on a terminal has no room for.
const forPrograms = "-"

// forPeople leaves out the columns that are for programs.
func forPeople(rows [][]string) [][]string {
	out := make([][]string, len(rows))
	for i, r := range rows {
		for at, cell := range r {
			if rows[0][at] != forPrograms {
				out[i] = append(out[i], cell)
			}
		}
	}
	return out
}

// lineMost is how long a line of a list is on a terminal that does not say how wide it is.
const lineMost = 80

// cellLeast is what is left of a cell at least: an id stays whole.
const cellLeast = 8

// fitted cuts the widest cells so that each row fits a line. What is cut there stands whole in
// a pipe, and where one thing is shown.
func fitted(rows [][]string, width int) [][]string {
	most := make([]int, len(rows[0]))
	total := -2 // between two columns are two spaces
	for at := range most {
		for _, r := range rows {
			most[at] = max(most[at], utf8.RuneCountInString(r[at]))
		}
		total += most[at] + 2
	}
	for ; total > width && slices.Max(most) > cellLeast; total-- {
		most[slices.Index(most, slices.Max(most))]--
	}
	for _, r := range rows {
		for at, cell := range r {
			if letters := []rune(cell); len(letters) > most[at] {
				r[at] = string(letters[:most[at]-1]) + "…"
			}
		}
	}
	return rows
}

// tabbed is a row for programs: cells between tabs, in quotation marks where they
// have one, as spreadsheets and hledger read it.
func tabbed(row []string) string {
	cells := slices.Clone(row)
	for i, c := range cells {
		if strings.ContainsAny(c, "\"\t") {
			cells[i] = `"` + strings.ReplaceAll(c, `"`, `""`) + `"`
		}
	}
	return strings.Join(cells, "\t")
}

// id shortens an id for people.
func (t *terminal) id(full string) string {
	if t.tty && !t.quiet && len(full) > 8 {
		return full[:8]
	}
	return full
}

// count writes how many there are of something.
func count(n int, of string) string {
	return fmt.Sprintf("%d %s", n, oneOr(n, of, of+"s"))
}

// line makes one line of what a member wrote: it must not move the cursor, nor turn
// what stands beside it. JSON has it as it was written.
func line(s string) string { return text.Show(s) }
