package files

import (
	"io"
	"os"

	"coop/crdt/reason"
)

// TooLarge is the reason code for input beyond the limit of [ReadAll]. Its
// argument is the limit in KiB.
const TooLarge = "file/too-large"

// ReadAll is like [io.ReadAll], but fails with [TooLarge] after maxBytes. A wrong
// or damaged file can be larger than the memory.
func ReadAll(r io.Reader, maxBytes int64) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(r, maxBytes+1))
	if err == nil && int64(len(b)) > maxBytes {
		return nil, reason.New(TooLarge, maxBytes>>10)
	}
	return b, err
}

// Read is like [ReadAll] for the file at path.
func Read(path string, maxBytes int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return ReadAll(f, maxBytes)
}
