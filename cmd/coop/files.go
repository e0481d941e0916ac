package main

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"unicode/utf8"

	"coop/crdt/listing"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/node/files"
)

// maxSmallFileBytes limits a file that holds a passphrase or a teller replacement.
const maxSmallFileBytes = 1 << 20

// readAtMost reads a file that the user named, unless it has more than maxBytes.
func readAtMost(path string, maxBytes int64) ([]byte, error) {
	b, err := files.Read(path, maxBytes)
	if reason.Is(err, files.TooLarge) {
		return nil, usage("%s is too large for this command (the limit is %d KiB). Check the file name",
			path, maxBytes>>10)
	}
	if err != nil {
		return nil, usage("%v", err)
	}
	return b, nil
}

// readTextBytes reads a text from standard input. It refuses one that is too long for any use, and leaves the exact
// limits to the node.
func (t *terminal) readTextBytes() ([]byte, error) {
	b, err := files.ReadAll(t.in, 2*utf8.UTFMax*proposal.MaxTextLen)
	if reason.Is(err, files.TooLarge) {
		return nil, usage(
			"the text is too long. The limit is %d characters for a proposal, and %d for a listing or comment",
			proposal.MaxTextLen, listing.MaxTextLen)
	}
	return b, err
}

// writeNew writes b to a new file. It never overwrites an existing one.
func writeNew(path string, b []byte) error {
	return streamNew(path, func(to io.Writer) error {
		_, err := to.Write(b)
		return err
	})
}

// streamNew is like [writeNew] for streamed content. It removes the file if writing fails.
func streamNew(path string, write func(io.Writer) error) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return errExists(path)
	}
	if err != nil {
		return err
	}
	if err = write(f); err == nil {
		err = f.Sync() // the user may unplug the drive as soon as the command ends
	}
	if closed := f.Close(); err == nil {
		err = closed
	}
	if err != nil {
		os.Remove(path)
	}
	return err
}

// errExists returns the error for a path that would be overwritten.
func errExists(path string) error { return usage("%s already exists. Choose another name", path) }

// replaceAtomically replaces a file atomically, so that an unplugged drive holds either the old or the new version. It
// calls write only if the file can be created.
func replaceAtomically(path string, write func(io.Writer) error) error {
	begun := false
	err := files.Replace(path, 0o644, func(to io.Writer) error { // must be readable by other users
		begun = true
		return write(to)
	})
	if !begun {
		return usage("cannot write %s: %v", path, err)
	}
	_ = files.SyncDir(filepath.Dir(path)) // unsupported on some drives, which may then keep the old version
	return err
}
