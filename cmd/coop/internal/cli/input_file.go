package cli

import (
	"bytes"
	"io"
	"os"

	"coop/node/sheet"
)

// ReadInput reads a file, or standard input for "-". It stops one byte past maxBytes, so that the code that owns the
// limit refuses an oversized file, with its own advice.
func (t *Terminal) ReadInput(name string, maxBytes int64) ([]byte, error) {
	in := t.In
	var data bytes.Buffer
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, UsageError("%v", err)
		}
		defer f.Close()
		if info, err := f.Stat(); err == nil {
			data.Grow(int(min(info.Size(), maxBytes+1)) + bytes.MinRead)
		}
		in = f
	}
	if _, err := data.ReadFrom(io.LimitReader(in, maxBytes+1)); err != nil {
		return nil, UsageError("%v", err)
	}
	return data.Bytes(), nil
}

// IsLargeInput reports whether a command should parse a file before it sends it to the node, which would take many
// times its size in memory only to refuse it. No table is this large, so the parser needs nothing from the co-op.
func IsLargeInput(data []byte) bool { return len(data) > sheet.MaxBytes }
