//go:build !js

package keys

import (
	"github.com/gofrs/flock"

	"coop/node/files"
)

// newLock returns a lock on the file at path, which it opens with flags.
func newLock(path string, flags int) fileLock {
	return flock.New(path, flock.SetFlag(flags|files.NoFollow), flock.SetPermissions(0o600))
}
