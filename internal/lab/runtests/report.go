package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
)

// The report ends with at most maxSlowTests tests that took at least slowSeconds.
const (
	maxSlowTests = 15
	slowSeconds  = 10
)

// maxErrorLength limits the characters of an error that the end of the report repeats.
const maxErrorLength = 300

// An event is one line from "go test -json". See "go doc test2json".
type event struct {
	Action, Package, Test string
	Output, OutputType    string
	Elapsed               float64 // in seconds
}

// A report prints the output of failed tests, and one line for each package that passes.
type report struct {
	w            io.Writer
	pending      map[string][]event // by package, the output of tests that have not ended
	slow, failed []event
}

// printEvents reports the events as they arrive, and then lists the slowest tests and the failures. Each failure comes
// with its first error, because the end of a log may be all that is kept of it.
func printEvents(w io.Writer, events io.Reader) {
	r := report{w: w, pending: map[string][]event{}}
	for lines := bufio.NewReader(events); ; {
		line, err := lines.ReadBytes('\n')
		var e event
		if json.Unmarshal(line, &e) == nil {
			r.add(e)
		} else {
			fmt.Fprintf(w, "%s", line)
		}
		if err != nil {
			break
		}
	}
	slices.SortFunc(r.slow, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	for _, e := range r.slow[:min(len(r.slow), maxSlowTests)] {
		fmt.Fprintf(w, "slow\t%s %s\t%.0fs\n", e.Package, e.Test, e.Elapsed)
	}
	for _, e := range r.failed {
		fmt.Fprintf(w, "FAIL\t%s %s\t%.*s\n", e.Package, e.Test, maxErrorLength, e.Output)
	}
}

func (r *report) add(e event) {
	switch e.Action {
	case "build-output":
		fmt.Fprint(r.w, e.Output)
	case "output":
		if !strings.HasPrefix(e.Output, "=== ") {
			r.pending[e.Package] = append(r.pending[e.Package], e)
		}
	case "skip":
		r.takeOutput(e)
	case "pass":
		if output := r.takeOutput(e); e.Test == "" && len(output) > 0 {
			fmt.Fprint(r.w, output[len(output)-1])
		} else if e.Elapsed >= slowSeconds {
			r.slow = append(r.slow, e)
		}
	case "fail":
		e.Output = r.firstError(e)
		fmt.Fprintf(r.w, "# %s %s\n%s", e.Package, e.Test, strings.Join(r.takeOutput(e), ""))
		r.failed = append(r.failed, e)
	}
}

// firstError returns the first line of the first error of the test that has ended, or "".
func (r *report) firstError(end event) string {
	for _, e := range r.pending[end.Package] {
		line := strings.TrimSpace(e.Output)
		isScriptError := strings.HasPrefix(line, "FAIL: ") // testscript logs its error, and fails without one
		if e.Test == end.Test && (e.OutputType == "error" || isScriptError) {
			return line
		}
	}
	return ""
}

// takeOutput removes and returns the output of the test that has ended. The end of a package takes all that is left,
// which includes the output of tests that a crash or a timeout cut short.
func (r *report) takeOutput(end event) (output []string) {
	var rest []event
	for _, e := range r.pending[end.Package] {
		if end.Test == "" || e.Test == end.Test {
			output = append(output, e.Output)
		} else {
			rest = append(rest, e)
		}
	}
	r.pending[end.Package] = rest
	return output
}
