package keys

// fromHomeFile holds the switch and the keys for syncing from home. Earlier releases refuse new fields among the
// secrets. No backup has it, so a restored computer asks its user again.
const fromHomeFile = "from-home"

// FromHome returns what [DataDir.SetFromHome] has saved, or nil if the file is missing or damaged.
func (d *DataDir) FromHome() []byte {
	b, err := readOwn(d.path(fromHomeFile))
	if err == nil {
		b, err = verifyChecksum(b)
	}
	if err != nil {
		return nil
	}
	return b
}

// SetFromHome saves the state of syncing from home, which the caller has encrypted.
func (d *DataDir) SetFromHome(sealed []byte) error {
	if err := d.replaceFile(fromHomeFile, sealed); err != nil {
		return writeError(d.path(fromHomeFile), err)
	}
	return nil
}
