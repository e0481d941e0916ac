// Package belenios lets tests recount the export of a secret poll with belenios-tool. It runs the commands that the
// specification gives to auditors, so those are tested too.
package belenios

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const specification = "docs/protocol/ballot-cryptography.md"

// The errors of the checks, none of which includes another.
var (
	ErrBallot   = errors.New("belenios-tool rejects a ballot")
	ErrSum      = errors.New("belenios-tool computes another sum")
	ErrElection = errors.New("belenios-tool rejects the election")
)

// Check returns the error of the first check that an export fails. It skips the test unless version 3 of the tool is
// installed. It does so in CI too, because Debian 12 has version 2.0, which lacks Ed25519.
func Check(t testing.TB, export []byte) error {
	t.Helper()
	dir, lines := t.TempDir(), commands(t)
	failures := []error{
		errors.New("tar rejects the export"), ErrBallot, ErrBallot, ErrBallot, ErrSum, ErrSum, ErrElection, ErrElection,
	}
	if len(lines) != 1+len(failures) {
		t.Fatalf("%s has the commands %q, want the version and %d more", specification, lines, len(failures))
	}
	run := func(line string) ([]byte, error) {
		cmd := exec.Command("sh", "-c", line)
		cmd.Dir = dir
		return cmd.CombinedOutput()
	}
	if version, _ := run(lines[0]); !bytes.HasPrefix(version, []byte("3.")) {
		t.Skip("belenios-tool 3 is not installed; Debian 13 has it")
	}
	if err := os.WriteFile(filepath.Join(dir, "poll.tar"), export, 0o600); err != nil {
		t.Fatal(err)
	}
	for i, line := range lines[1:] {
		if out, err := run(line); err != nil {
			return fmt.Errorf("%w: %v: %s", failures[i], err, out)
		}
	}
	return nil
}

// commands returns the lines of the specification's shell script, which it looks for above the working directory.
func commands(t testing.TB) []string {
	t.Helper()
	for dir, _ := os.Getwd(); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if page, err := os.ReadFile(filepath.Join(dir, specification)); err == nil {
			_, rest, _ := strings.Cut(string(page), "```sh\n")
			script, _, _ := strings.Cut(rest, "\n```")
			return strings.Split(script, "\n")
		}
	}
	t.Fatalf("%s not found", specification)
	return nil
}
