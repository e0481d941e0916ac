package keys

import (
	"errors"
	"os"
	"path/filepath"
)

// refillFile exists from the start of a restore until the secrets are written.
const refillFile = "restoring"

func refilling(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, refillFile))
	return err == nil
}

// Refilling reports whether restoring a backup into this directory was
// interrupted.
func (d *DataDir) Refilling() bool { return d.Empty() && refilling(d.dir) }

// Refill restores a backup into an empty directory. The function fill stores the
// records and photos and returns the secrets. These are written last, so the
// directory belongs to no co-op until it is complete. A failed attempt is
// cleaned up at once, or by the next attempt after a crash.
func (d *DataDir) Refill(fill func() (Secrets, error)) error {
	if !d.Empty() {
		return d.Taken()
	}
	if err := d.clearRefill(); err != nil {
		return err
	}
	if err := d.replaceFile(refillFile, nil); err != nil {
		return writeError(d.path(refillFile), err)
	}
	s, err := fill()
	if err == nil {
		err = d.Create(s)
	}
	if err != nil {
		return errors.Join(err, d.clearRefill())
	}
	return os.Remove(d.path(refillFile))
}

// clearRefill deletes the remains of an incomplete [DataDir.Refill].
func (d *DataDir) clearRefill() error {
	for _, name := range []string{storeFolder, photosFolder, refillFile} {
		if err := os.RemoveAll(d.path(name)); err != nil {
			return writeError(d.path(name), err)
		}
	}
	return nil
}
