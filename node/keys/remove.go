package keys

import (
	"errors"
	"os"

	"coop/node/files"
)

// rulesCheckedFile is an empty file that release 0.10 leaves in a data directory. Nothing reads it.
const rulesCheckedFile = "rules-checked"

// homeEntries lists the contents of a data directory in the order of removal. A
// crash at any point leaves a directory that can be opened and removed again.
var homeEntries = []string{
	storeFolder, photosFolder, pastFolder, remindFolder, addrsFile, peersFile, windowFile, socketFile, markerFile,
	customersFolder, mailboxFolder, automergeFolder, trusteeFile, fromHomeFile, rulesCheckedFile, secretsFile,
	refillFile, files.FormatFile, lockFile,
}

// RemoveOnClose makes [DataDir.Close] delete the data directory, including its
// keys. Unrelated files in it are kept. The caller must have warned the user.
func (d *DataDir) RemoveOnClose() { d.removed.Store(true) }

// remove deletes [homeEntries] without following links.
func (d *DataDir) remove() error {
	for _, name := range homeEntries {
		err := os.RemoveAll(d.path(name))
		if err != nil && name == lockFile { // Windows cannot remove an open file
			err = errors.Join(d.lock.Unlock(), os.Remove(d.path(name)))
		}
		if err != nil {
			return writeError(d.path(name), err)
		}
	}
	_ = os.Remove(d.dir) // fails if unrelated files remain
	return nil
}
