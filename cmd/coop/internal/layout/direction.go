package layout

import (
	"io"
	"strings"

	"golang.org/x/text/unicode/bidi"
)

// Right-to-left text between these two characters, FIRST STRONG ISOLATE and POP
// DIRECTIONAL ISOLATE, does not reorder the text around it.
const (
	isolateBegin = "\u2068"
	isolateEnd   = "\u2069"
)

// An Isolator is a writer that keeps a Hebrew or Arabic name in its column, and from
// reordering the amount or command after it. Each write must be whole lines or cells.
type Isolator struct{ io.Writer }

func (w Isolator) Write(p []byte) (int, error) {
	if _, err := io.WriteString(w.Writer, isolate(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}

// isolate wraps each run of right-to-left letters in isolates. A left-to-right letter,
// a column gap or a line break ends a run. Anything else between two such letters
// belongs to it.
func isolate(s string) string {
	var b strings.Builder
	done := 0
	begin := -1
	end := 0
	flush := func() {
		if begin >= 0 {
			b.WriteString(s[done:begin] + isolateBegin + s[begin:end] + isolateEnd)
			done, begin = end, -1
		}
	}
	for at, r := range s {
		props, size := bidi.LookupString(s[at:])
		switch class := props.Class(); {
		case class == bidi.R, class == bidi.AL, class == bidi.AN:
			if begin < 0 {
				begin = at
			}
			end = at + size
		case class == bidi.NSM && end == at && begin >= 0: // a combining mark on such a letter
			end = at + size
		case class == bidi.L, r == '\n', r == '\t', r == ' ' && strings.HasPrefix(s[at:], "  "):
			flush()
		}
	}
	flush()
	return b.String() + s[done:]
}

// StripIsolates removes from arguments the isolates that come along when a name is copied
// from a terminal.
func StripIsolates(args []string) []string {
	marks := strings.NewReplacer(isolateBegin, "", isolateEnd, "")
	clean := make([]string, len(args))
	for i, a := range args {
		clean[i] = marks.Replace(a)
	}
	return clean
}
