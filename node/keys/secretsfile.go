package keys

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
)

// readSecrets loads the secrets file. If it is absent, the directory is empty.
func (d *DataDir) readSecrets(passphrase string) error {
	path := d.path(secretsFile)
	f, err := openOwn(path, os.O_RDONLY)
	if errors.Is(err, fs.ErrNotExist) {
		d.empty = true
		return d.checkNeverUsed()
	}
	if err != nil {
		return readError(path, err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return readError(path, err)
	}
	if files.Exposed(info) {
		return reason.New(Exposed, path, modeText(info.Mode().Perm()))
	}
	b, err := files.ReadAll(f, maxOwnFileBytes)
	if err != nil {
		return readError(path, err)
	}
	switch err := d.decodeSecrets(b, passphrase); {
	case isGuardError(err):
		return err
	case errors.Is(err, errNewerSecrets):
		return reason.New(OtherVersion, path)
	case err != nil:
		return reason.New(Damaged, path, err)
	}
	d.device = record.NewPrivate(d.secrets.Device)
	_ = os.Remove(d.path(refillFile)) // left over if a crash interrupted the last step of Refill
	_ = format.Record(d.dir)          // the disk may be read-only, and a directory without the file is in this format
	return nil
}

// checkNeverUsed returns an error if a directory without secrets has a marker,
// which shows that it once had them.
func (d *DataDir) checkNeverUsed() error {
	if _, err := os.Lstat(d.path(markerFile)); err == nil {
		return Missing(d.dir)
	}
	return nil
}

// Missing returns the error for a data directory that has data but no secrets:
// [Unfinished] or [NoSecrets].
func Missing(dir string) error {
	if refilling(dir) {
		return reason.New(Unfinished, dir)
	}
	return reason.New(NoSecrets, dir)
}

// errNewerSecrets reports that a later version of the program wrote the secrets.
var errNewerSecrets = errors.New("unknown fields")

// decodeSecrets verifies, decrypts and parses the contents of the secrets file.
func (d *DataDir) decodeSecrets(b []byte, passphrase string) error {
	s := &d.secrets
	b, err := verifyChecksum(b)
	if err == nil {
		d.wrapping, b, err = unwrap(b, passphrase)
	}
	if err != nil {
		return err
	}
	if hasUnknownFields(b) {
		return errNewerSecrets
	}
	if err = json.Unmarshal(b, s); err != nil {
		return err
	}
	if !s.hasKeys() {
		return reason.New("file/no-key")
	}
	return nil
}

// updateSecrets applies change to the secrets and saves them. Concurrent updates
// are serialized.
func (d *DataDir) updateSecrets(change func(*Secrets)) error {
	d.changing.Lock()
	defer d.changing.Unlock()
	s := d.Secrets()
	change(&s)
	return d.writeSecrets(s, d.currentWrapping())
}

// writeSecrets replaces the secrets atomically: a crash leaves the old file or
// the new one.
func (d *DataDir) writeSecrets(s Secrets, w wrapping) error {
	b, err := json.MarshalIndent(s, "", "\t")
	if err == nil {
		b, err = w.wrap(b)
	}
	if err != nil {
		return err
	}
	if err := d.replaceFile(secretsFile, append(b, '\n')); err != nil {
		return writeError(d.path(secretsFile), err)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.secrets, d.device, d.empty, d.wrapping = s, record.NewPrivate(s.Device), false, w
	return nil
}

func (d *DataDir) currentWrapping() wrapping {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.wrapping
}

// removeTempSecrets deletes temporary copies of the secrets that a crash left
// behind. They would stay in plain text when the user turns on encryption.
func (d *DataDir) removeTempSecrets() {
	left, _ := fs.Glob(os.DirFS(d.dir), files.Unfinished(secretsFile)+"*")
	for _, name := range left {
		_ = os.Remove(d.path(name)) // the disk may be read-only
	}
}
