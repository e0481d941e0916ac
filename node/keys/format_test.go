package keys_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/tier"
	"coop/node/keys"
)

// format0Secrets is a secrets file as the release of format 0 writes it.
var format0Secrets = fmt.Sprintf(`{
	"coop": "%s",
	"device": "%s",
	"transport": "%s",
	"network": "%s",
	"words": "",
	"invite": "",
	"card": null,
	"device_invites": null,
	"port": 0
}
`, secrets().Coop, strings.Repeat("02", 32), strings.Repeat("03", 32), strings.Repeat("04", 32))

// snapshot returns the mode, modification time and contents of everything in dir.
func snapshot(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err == nil {
			b, _ := os.ReadFile(path) // empty for a directory
			all[path] = fmt.Sprint(info.Mode(), info.ModTime(), b)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// TestOtherFormatsAreUntouched checks that Open names each format that it cannot
// read, and that it neither creates nor changes anything in the directory.
func TestOtherFormatsAreUntouched(t *testing.T) {
	for name, c := range map[string]struct{ format, secrets, want string }{
		"format 0":             {"", format0Secrets, keys.OldFormat},
		"format 2":             {"coop/secrets 2\n", "\x00not JSON", keys.OtherVersion},
		"an unknown field":     {"", string(sealed([]byte(`{"device": 5, "version": 2}`))), keys.OtherVersion},
		"a nested one":         {"", string(sealed([]byte(`{"kept": {"more": 1}}`))), keys.OtherVersion},
		"one beside the guard": {"", string(sealed([]byte(`{"guard": "passphrase", "kdf": 2}`))), keys.OtherVersion},
		"a damaged format":     {"coop/sec", format0Secrets, "format/damaged"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			put(t, dir, "secrets", []byte(c.secrets))
			put(t, dir, ".secrets-1", nil) // Open would delete it
			if c.format != "" {
				put(t, dir, "format", []byte(c.format))
			}
			if err := os.Chmod(dir, 0o755); err != nil { // Open would tighten it
				t.Fatal(err)
			}
			before := snapshot(t, dir)
			if _, err := keys.Open(dir); !reason.Is(err, c.want) || !strings.Contains(err.Error(), dir) {
				t.Errorf("Open: %v, want %s with the directory", err, c.want)
			}
			if after := snapshot(t, dir); !maps.Equal(before, after) {
				t.Errorf("Open changed the directory from %v to %v", before, after)
			}
		})
	}
}

// TestDamageIsNotAnotherFormat cuts secrets of both formats at every byte, and
// checks that the remainder is never taken for an older or newer format.
func TestDamageIsNotAnotherFormat(t *testing.T) {
	tier.Long(t)
	dir := filled(t)
	format1, err := os.ReadFile(filepath.Join(dir, "secrets"))
	if err != nil {
		t.Fatal(err)
	}
	damaged := [][]byte{[]byte(strings.ReplaceAll(format0Secrets, "02", "00"))}
	for _, whole := range [][]byte{format1, []byte(format0Secrets)} {
		for n := range len(bytes.TrimSpace(whole)) {
			damaged = append(damaged, whole[:n])
		}
	}
	for _, b := range damaged {
		put(t, dir, "secrets", b)
		if _, err := keys.Open(dir); !reason.Is(err, keys.Damaged) {
			t.Fatalf("Open: %v, want Damaged for %q", err, b)
		}
	}
}

// TestFormatIsRecorded checks that new and existing directories get a format file.
func TestFormatIsRecorded(t *testing.T) {
	dir := filled(t)
	path := filepath.Join(dir, "format")
	for _, when := range []string{"Create", "Open"} {
		if b, err := os.ReadFile(path); string(b) != "coop/secrets 1\n" {
			t.Fatalf("after %s the format file holds %q, %v", when, b, err)
		}
		os.Remove(path)
		open(t, dir).Close()
	}
}
