package machine

import (
	"os/exec"
	"testing"
)

// Chromium returns the path of a browser for tests of pages. It prefers Chromium's headless shell, which has the same
// engine and needs half the processor time, because it draws no tabs or toolbars.
func Chromium(t testing.TB) string {
	t.Helper()
	for _, name := range []string{"chromium-headless-shell", "chromium"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	Lacks(t, "there is no chromium: install chromium-headless-shell or chromium")
	return ""
}
