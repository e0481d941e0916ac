package site

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
)

func TestCharacterTablesAreReadAsInMemory(t *testing.T) {
	const source = `package legacy
const flag = 1
var wide = [...]uint32{1: 0x0102, 300: 3}
var narrow = [...]uint16{700 - 700: flag<<14 | 5, 1300 - 700: 6}
var short = [...]uint16{0: 1}
var ranges = [...][2]uint16{{1, 2}}
`
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "tables.go"), []byte(source), 0o644); err != nil {
		t.Fatal(err)
	}
	wide := make([]byte, 301*4)
	copy(wide[4:], "\x02\x01")
	wide[300*4] = 3
	narrow := make([]byte, 601*2)
	copy(narrow, "\x05\x40")
	narrow[600*2] = 6

	tables, err := readCharacterTables(dir)
	if err != nil || len(tables) != 2 {
		t.Fatalf("got %d tables, want 2 (%v)", len(tables), err)
	}
	if !bytes.Equal(tables[0], wide) || !bytes.Equal(tables[1], narrow) {
		t.Errorf("the tables are % x and % x", tables[0], tables[1])
	}
}
