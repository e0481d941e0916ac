// Package tier lets a test declare when it runs.
//
// A test without a mark is ordinary, and "go test" runs it. A test that calls [Long] or [Repetition] runs only if the
// -run flag selects it, so naming a test always runs it. The Makefile finds the marks in the source, so a mark must be
// in the test function itself and not in a helper.
//
// A long test that is costly, and that few changes can break, also has the mark of a part, such as [Pages].
// "make check" runs a part only if its files have changed; see tools/check.mk.
package tier

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"
)

// Skip is the environment variable that lists, with commas, the marks whose tests are skipped although -run selects
// them. It takes "Repetition" and the marks of parts.
const Skip = "COOP_TEST_SKIP"

// Long marks a test that takes more than about a second. The call must be the test's first statement.
func Long(t testing.TB) {
	t.Helper()
	if !selected() {
		t.Skip(`long test: name it with -run, or use "make sweep"`)
	}
}

// Repetition marks a test that repeats another with further languages, widths, seeds or older releases. "make full"
// runs it, and "make check" does not. The call must be the test's first statement, or be in a subtest of a long test.
func Repetition(t testing.TB) {
	t.Helper()
	if !Repeats() {
		t.Skip(`repetition: name it with -run, or use "make sweep"`)
	}
}

// Repeats reports whether this run may include a [Repetition]. The flags must have been parsed.
func Repeats() bool { return selected() && !isSkipped("Repetition") }

// Explorer marks the test that follows every link and sends every form.
func Explorer(t testing.TB) { part(t, "Explorer") }

// Pages marks the audit of an area's pages in a browser.
func Pages(t testing.TB) { part(t, "Pages") }

// Phone marks the one story that shows that the phone's app builds and works.
func Phone(t testing.TB) { part(t, "Phone") }

// Stories marks the other tests that run the phone's app.
func Stories(t testing.TB) { part(t, "Stories") }

// Versions marks a test or subtest that builds another version of the program, such as the last release.
func Versions(t testing.TB) { part(t, "Versions") }

// Race marks a test that "make full" repeats under the race detector, in a package that is too slow to run there as
// a whole. It does not change the test's tier.
func Race(testing.TB) {}

func part(t testing.TB, mark string) {
	if isSkipped(mark) {
		t.Skipf(`"make check-%s" runs it`, strings.ToLower(mark))
	}
}

func isSkipped(mark string) bool { return slices.Contains(strings.Split(os.Getenv(Skip), ","), mark) }

// selected reports whether -run was given, in which case it matches every test that has started.
func selected() bool {
	return flag.Lookup("test.run").Value.String() != ""
}
