// Package machine handles tests that need something that the machine lacks.
package machine

import (
	"os"
	"testing"
)

// Lacks skips a test that this machine cannot run. In CI, where nothing may be
// skipped, it fails the test instead.
func Lacks(t testing.TB, what string, args ...any) {
	t.Helper()
	if os.Getenv("CI") != "" {
		t.Fatalf(what, args...)
	}
	t.Skipf(what, args...)
}
