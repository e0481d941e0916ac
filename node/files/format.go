package files

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"coop/crdt/reason"
)

// FormatFile is the name of the file that records the format of a directory.
const FormatFile = "format"

// maxFormatBytes bounds how much of a format file is read.
const maxFormatBytes = 256

// A Format is the version of a directory's layout. It is recorded in the
// directory's [FormatFile], whose first line is the name, a space, and the
// version in decimal. Readers ignore any further lines. This syntax never
// changes, so every program can recognize data that a later one wrote.
type Format struct {
	Name    string // such as "coop/store"
	Version int    // the version that this program reads and writes
}

// IsNewer reports whether dir is in a later version of the format. It changes
// nothing. A directory without a format file is not newer, and a malformed
// file yields the reason "format/damaged".
func (f Format) IsNewer(dir string) (bool, error) {
	path := filepath.Join(dir, FormatFile)
	file, err := os.OpenFile(path, os.O_RDONLY|NoFollow, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	defer file.Close()
	b, err := io.ReadAll(io.LimitReader(file, maxFormatBytes))
	if err != nil {
		return false, err
	}
	version, ok := f.parse(string(b))
	if !ok {
		return false, reason.New("format/damaged", path)
	}
	return version > f.Version, nil
}

// parse returns the version in the contents of a format file.
func (f Format) parse(contents string) (version int, ok bool) {
	line, _, complete := strings.Cut(contents, "\n")
	digits, named := strings.CutPrefix(line, f.Name+" ")
	version, err := strconv.Atoi(digits)
	return version, complete && named && err == nil && version > 0 && digits == strconv.Itoa(version)
}

// Record writes the format file of dir unless it exists. The caller must hold
// the directory's lock and must have checked [Format.IsNewer].
func (f Format) Record(dir string) error {
	path := filepath.Join(dir, FormatFile)
	if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return Write(path, fmt.Appendf(nil, "%s %d\n", f.Name, f.Version))
}
