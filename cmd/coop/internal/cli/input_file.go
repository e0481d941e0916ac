package cli

import (
	"bytes"
	"io"
	"os"

	"coop/crdt/reason"
	"coop/node/files"
	"coop/node/format/sheet"
)

// ReadInput reads a file, or standard input for "-". It stops one byte past maxBytes, so that the code that owns the
// limit refuses an oversized file, with its own advice.
func (t *Terminal) ReadInput(name string, maxBytes int64) ([]byte, error) {
	return t.ReadInputWith(name, func(in io.Reader) ([]byte, error) {
		var data bytes.Buffer
		data.Grow(int(min(max(files.Remaining(in), 0), maxBytes+1)) + bytes.MinRead)
		_, err := data.ReadFrom(io.LimitReader(in, maxBytes+1))
		return data.Bytes(), err
	})
}

// ReadInputWith is like [Terminal.ReadInput], for a function that refuses an oversize file itself, with a reason.
func (t *Terminal) ReadInputWith(name string, read func(io.Reader) ([]byte, error)) ([]byte, error) {
	in := t.In
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, UsageError("%v", err)
		}
		defer f.Close()
		in = f
	}
	data, err := read(in)
	if _, refused := err.(*reason.Reason); err != nil && !refused {
		err = UsageError("%v", err)
	}
	return data, err
}

// ReadWithin is like [Terminal.ReadInput], but refuses an oversize file by its size, with the error that the node
// would give. tooLarge gets the start of the file, which is all that is read of it.
func (t *Terminal) ReadWithin(name string, maxBytes int64, tooLarge func(head []byte) error) ([]byte, error) {
	return t.ReadInputWith(name, func(in io.Reader) ([]byte, error) {
		return files.ReadWithin(in, func(head []byte) (int64, error) { return maxBytes, tooLarge(head) })
	})
}

// ReadTable is [Terminal.ReadWithin] for a CSV file or a workbook.
func (t *Terminal) ReadTable(name string) ([]byte, error) {
	return t.ReadWithin(name, sheet.MaxBytes, func([]byte) error {
		return reason.New("table/large", sheet.MaxBytes>>20)
	})
}

// ReadPriceList is [Terminal.ReadWithin] for a price list.
func (t *Terminal) ReadPriceList(name string, maxBytes int64) ([]byte, error) {
	return t.ReadWithin(name, maxBytes, func([]byte) error {
		return reason.New("table/bad", []*reason.Reason{reason.New("table/large", maxBytes>>20)})
	})
}

// IsLargeInput reports whether a command should parse a file before it sends it to the node, which would take many
// times its size in memory only to refuse it. No table is this large, so the parser needs nothing from the co-op.
func IsLargeInput(data []byte) bool { return len(data) > sheet.MaxBytes }
