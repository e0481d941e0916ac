package movein

import (
	"bytes"
	"testing"

	"coop/node/format/sheet"
)

func TestEachSourceNamesItsOwnLimit(t *testing.T) {
	for _, c := range []struct {
		source Source
		data   []byte
		want   string
	}{
		{TimeOverflow, make([]byte, sheet.MaxBytes+1), "movein/large-table(4)"},
		{TimeOverflow, make([]byte, MaxBytes+1), "movein/large-table(4)"},
		{Komunitin, bytes.Repeat([]byte("a,b\n"), sheet.MaxRows+1), "movein/many-rows(50000)"},
		{Loomio, make([]byte, MaxBytes+1), "movein/large(15)"},
		{Loomio, bytes.Repeat([]byte("x\n"), maxLoomioLines+1), "movein/many-lines(100000)"},
	} {
		if _, err := Read(c.data, Options{Source: c.source}, sheet.Layout{}); err == nil || err.Error() != c.want {
			t.Errorf("%d bytes from %s: got %v, want %s", len(c.data), c.source, err, c.want)
		}
	}
}
