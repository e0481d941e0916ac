package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/node/files"
	"coop/node/format/sheet"
)

func TestOversizeTableIsRefusedUnread(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "slips.csv"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := f.Truncate(2 * sheet.MaxBytes); err != nil {
		t.Fatal(err)
	}
	var terminal cli.Terminal
	terminal.In = f
	_, err = terminal.ReadTable("-")
	if read := 2*sheet.MaxBytes - files.Remaining(f); !reason.Is(err, "table/large") || read > 64<<10 {
		t.Errorf("got %v after %d bytes", err, read)
	}
}
