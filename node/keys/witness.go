package keys

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"coop/crdt/record"
	"coop/node/files"
)

// A witness is a second copy of a device's marker, kept outside the data
// directory and in memory where possible, so that a rollback of the disk does
// not affect it. Its name includes the boot ID, so it is valid for one boot
// only. It records which copy of the directory signed last, which reveals two
// copies in use on one machine.
type witness struct{ file *os.File }

// runDir returns the directory of this user's witnesses, which is memory-backed
// where possible.
func runDir() string {
	if dir := os.Getenv("XDG_RUNTIME_DIR"); dir != "" {
		return filepath.Join(dir, "coop")
	}
	dir := os.TempDir()
	if info, err := os.Stat(memoryDir); err == nil && info.IsDir() {
		dir = memoryDir
	}
	return filepath.Join(dir, fmt.Sprintf("coop-%d", os.Getuid()))
}

// openWitness opens or creates the witness of device.
func openWitness(device record.Key) (*witness, error) {
	boot := bootID()
	if boot == "" {
		return nil, errors.New("this system has no boot ID")
	}
	dir := runDir()
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, os.ErrExist) {
		return nil, err
	}
	info, err := os.Lstat(dir)
	if err != nil {
		return nil, err
	}
	if owner, known := files.Owner(info); !info.IsDir() || (known && owner != os.Geteuid()) || files.Exposed(info) {
		return nil, fmt.Errorf("%s is not private to this user", dir)
	}
	name := sha256.Sum256(append([]byte("coop/witness "+boot), device[:]...))
	f, err := openOwn(filepath.Join(dir, hex.EncodeToString(name[:16])), os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, err
	}
	return &witness{f}, nil
}

// read returns the last marker written since the boot, or false if there is
// none.
func (w *witness) read() (Marker, bool) {
	b := make([]byte, markerLen)
	if w == nil {
		return Marker{}, false
	}
	if _, err := w.file.ReadAt(b, 0); err != nil {
		return Marker{}, false
	}
	return decodeMarker(b)
}

func (w *witness) write(m Marker) error {
	_, err := w.file.WriteAt(m.encode(), 0)
	return err
}

func (w *witness) close() {
	if w != nil {
		w.file.Close()
	}
}
