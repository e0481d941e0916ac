package keys

import (
	"errors"
	"os"

	"coop/node/files"
)

// ofHome is all that a home consists of, in the order in which it is removed: a crash in between leaves a home
// that can be opened and removed again.
var ofHome = []string{
	storeFolder, photosFolder, pastFolder, addrsFile, peersFile, windowFile, socketFile, markerFile, secretsFile,
	refillFile, files.FormatFile, lockFile,
}

// RemoveOnClose has Close take the home off this computer, with its keys. What else somebody put into the
// folder stays. The caller has told the person what that means.
func (h *Home) RemoveOnClose() { h.removed.Store(true) }

// remove takes away what a home consists of. It follows no link.
func (h *Home) remove() error {
	for _, name := range ofHome {
		err := os.RemoveAll(h.path(name))
		if err != nil && name == lockFile { // Windows removes no file that is open
			err = errors.Join(h.lock.Unlock(), os.Remove(h.path(name)))
		}
		if err != nil {
			return unwritten(h.path(name), err)
		}
	}
	_ = os.Remove(h.dir) // it is not empty where somebody put something into it
	return nil
}
