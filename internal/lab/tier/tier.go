// Package tier lets a test declare when it runs.
//
// A test without a mark is ordinary, and "go test" runs it. A test that calls [Long] or [Repetition] runs only if the
// -run flag selects it, so naming a test always runs it. "make sweep" finds the marks in the source, so a mark must be
// in the test function itself and not in a helper.
package tier

import (
	"flag"
	"os"
	"testing"
)

// NoRepetitions is the environment variable that, if not empty, skips repetitions even though -run selects them.
// "make check" sets it to run a long test without the subtests that repeat it.
const NoRepetitions = "COOP_TEST_NO_REPETITIONS"

// Long marks a test that takes more than about a second. "make check" and "make sweep" run it.
// The call must be the test's first statement.
func Long(t testing.TB) {
	t.Helper()
	if !selected() {
		t.Skip(`long test: name it with -run, or use "make sweep"`)
	}
}

// Repetition marks a test that repeats another with further languages, widths, seeds or older releases. "make sweep"
// runs it, and "make check" does not. The call must be the test's first statement, or be in a subtest of a long test.
func Repetition(t testing.TB) {
	t.Helper()
	if !Repeats() {
		t.Skip(`repetition: name it with -run, or use "make sweep"`)
	}
}

// Repeats reports whether this run may include a [Repetition]. The flags must have been parsed.
func Repeats() bool { return selected() && os.Getenv(NoRepetitions) == "" }

// Race marks a test that "make sweep" repeats under the race detector, in a package that is too slow to run there as
// a whole. It does not change the test's tier.
func Race(testing.TB) {}

// selected reports whether -run was given, in which case it matches every test that has started.
func selected() bool {
	return flag.Lookup("test.run").Value.String() != ""
}
