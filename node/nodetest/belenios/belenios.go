// Package belenios lets tests recount the export of a secret poll with belenios-tool.
package belenios

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// The errors of the three checks. The last check does not include the other two.
var (
	ErrBallot   = errors.New("belenios-tool rejects a ballot")
	ErrSum      = errors.New("belenios-tool computes another sum")
	ErrElection = errors.New("belenios-tool rejects the election")
)

// Check unpacks an export and runs the checks of docs/protocol/ballot-cryptography.md. It skips the test unless
// version 3 of the tool is installed. It does so in CI too, because Debian 12 has version 2.0, which lacks Ed25519.
func Check(t testing.TB, export []byte) error {
	t.Helper()
	if version, _ := exec.Command("belenios-tool", "--version").Output(); !bytes.HasPrefix(version, []byte("3.")) {
		t.Skip("belenios-tool 3 is not installed; Debian 13 has it")
	}
	dir := t.TempDir()
	unpack := exec.Command("tar", "-xf", "-", "-C", dir)
	unpack.Stdin = bytes.NewReader(export)
	if out, err := unpack.CombinedOutput(); err != nil {
		t.Fatalf("tar: %v: %s", err, out)
	}
	ballots, _ := filepath.Glob(filepath.Join(dir, "ballots", "*.json"))
	sum, err := os.ReadFile(filepath.Join(dir, "sum.json"))
	if len(ballots) == 0 || len(sum) == 0 {
		t.Fatalf("the export has %d ballots and the sum %q (%v)", len(ballots), sum, err)
	}
	for _, ballot := range ballots {
		if _, err := run(dir, "verify-ballot", "--dir", "ballots", "--ballot", ballot); err != nil {
			return errors.Join(ErrBallot, err)
		}
	}
	if out, err := run(dir, "compute-encrypted-tally", "--dir", "election"); err != nil || !bytes.HasPrefix(out, sum) {
		return errors.Join(ErrSum, err)
	}
	if _, err := run(dir, "verify", "--dir", "election"); err != nil {
		return errors.Join(ErrElection, err)
	}
	return nil
}

func run(dir string, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("belenios-tool", append([]string{"election"}, args...)...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, &stderr)
	}
	return out, nil
}
