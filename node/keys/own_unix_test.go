//go:build unix

package keys

import (
	"os"
	"testing"

	"coop/crdt/reason"
)

func TestDriveWithoutPermissionsGetsNoSecrets(t *testing.T) {
	d, err := Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	defer func() { createProbe = os.CreateTemp }()
	createProbe = func(dir, pattern string) (*os.File, error) {
		f, err := os.CreateTemp(dir, pattern)
		if err == nil {
			err = f.Chmod(0o777)
		}
		return f, err
	}
	before, _ := os.ReadDir(d.dir)
	err = d.Create(Secrets{})
	if after, _ := os.ReadDir(d.dir); !reason.Is(err, "home/no-permissions") || len(after) != len(before) {
		t.Errorf("Create returns %v and leaves %v", err, after)
	}
}
