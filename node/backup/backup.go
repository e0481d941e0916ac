// Package backup writes the irreplaceable contents of a data directory to an
// encrypted file ([Maker]), and reads such a file ([Open], [Read]).
//
// A backup is an age file (age-encryption.org) encrypted to the user's root key.
// Making one therefore needs no password and no user, and the recovery phrase
// opens it. The plaintext is a version line followed by length-prefixed parts:
//
//	home        the owner, the time, and the node state that is not in records
//	setting     a small value of the store with preferences, or the bank importer's memory
//	records     a batch of records, in this node's order of admission
//	photo       the bytes of one rendition
//	file        one blob of an attached file; since version 2
//	photo-list  the IDs of renditions that are stored beside the backup; since version 3
//	file-list   the same for blobs of attached files
//	end         the device's signature over everything before it
//
// A single backup contains its photos and attached files. Automatic backups only
// list them, and share one copy of each in their directory:
//
//	coop-DATE-TIME.backup  a backup
//	files/N/NAME           one blob, in an age file of its own; see [blobName]
//	index.json             what the node needs to delete old files; see [index]
//
// A backup contains no signing key. Restoring it creates a new device, so
// records that the old device signed after the backup cause no conflict.
package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash"
	"io"

	"coop/crdt/record"
	"coop/node/keys"
	"coop/sync/bundle"
)

// The first line of the plaintext is versionPrefix followed by the version.
const (
	versionPrefix = "coop/backup "
	oldVersion    = "1" // only read; it has no file parts and no large settings
	singleVersion = "2" // of a single backup, which release 0.10 can read too
	listVersion   = "3" // of an automatic backup
)

// BankMemory is the name of the one setting that must be restored with the store's SetLarge.
const BankMemory = "bank-memory"

// Kinds of part.
const (
	partHeader    = "home"
	partSetting   = "setting"
	partRecords   = "records"
	partPhoto     = "photo"
	partFile      = "file"
	partPhotoList = "photo-list"
	partFileList  = "file-list"
	partEnd       = "end"
)

const (
	maxPartBytes    = 32 << 20  // the largest part is the bank importer's memory
	maxBatchBytes   = 256 << 10 // ends a records part, which bounds memory use
	maxBatchRecords = 1024      // records in one part
	maxListedBlobs  = 4096      // blobs in one list part
)

// Header is the first part of a backup.
type Header struct {
	_ struct{} `cbor:",toarray"`

	Coop     record.ID
	CoopName string
	Person   string     // the user's name
	Computer string     // the name of the device that made the backup
	Device   record.Key // that device's key, which signs the end
	Time     int64      // in Unix milliseconds
	Records  uint64     // the number of records in the backup

	Network      [32]byte    // the co-op's network secret
	Anchors      []record.ID // see keys.Kept
	ForcedChange []byte      // see keys.Kept
	Peers        []keys.Met  // where other devices were last seen
	Addresses    [][]byte    // see keys.DataDir.Addresses
}

// A part is the unit that follows each length prefix.
type part struct {
	_     struct{} `cbor:",toarray"`
	Kind  string
	Value []byte
}

// setting is the value of a setting part.
type setting struct {
	_     struct{} `cbor:",toarray"`
	Name  string
	Value []byte
}

// photo is the value of a photo or file part.
type photo struct {
	_     struct{} `cbor:",toarray"`
	Own   bool     // whether the device that made the backup kept it for good
	Bytes []byte
}

// A listedBlob is an element of the value of a list part.
type listedBlob struct {
	_   struct{} `cbor:",toarray"`
	ID  record.ID
	Own bool // as in [photo]
}

// A writer writes the parts of a backup.
type writer struct {
	to  io.WriteCloser // encrypts
	sum hash.Hash      // hashes the plaintext written so far
}

// newWriter starts a backup that is encrypted to root.
func newWriter(to io.Writer, root record.Key, version string) (*writer, error) {
	encrypted, err := bundle.Seal(to, []record.Key{root})
	if err != nil {
		return nil, err
	}
	w := &writer{to: encrypted, sum: sha256.New()}
	return w, w.write([]byte(versionPrefix + version + "\n"))
}

func (w *writer) write(b []byte) error {
	w.sum.Write(b)
	_, err := w.to.Write(b)
	return err
}

func (w *writer) part(kind string, value []byte) error {
	b := record.Marshal(part{Kind: kind, Value: value})
	if len(b) > maxPartBytes { // nothing could restore it
		return fmt.Errorf("backup: a %s part of %d bytes is too large", kind, len(b))
	}
	return w.write(append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...))
}

// end signs everything written so far and completes the file.
func (w *writer) end(device *record.Private) error {
	sig := device.Sign(record.DomainBackup, w.sum.Sum(nil))
	if err := w.part(partEnd, sig[:]); err != nil {
		return err
	}
	return w.to.Close()
}

// A reader reads the parts of a backup.
type reader struct {
	from io.Reader // decrypts
	sum  hash.Hash // hashes everything before the end part
}

// next returns the next part, and adds it to the hash unless it is the end.
func (r *reader) next() (p part, err error) {
	head := make([]byte, 4)
	if _, err := io.ReadFull(r.from, head); err != nil {
		return p, err
	}
	size := binary.BigEndian.Uint32(head)
	if size > maxPartBytes {
		return p, io.ErrUnexpectedEOF
	}
	b := make([]byte, size)
	if _, err := io.ReadFull(r.from, b); err != nil {
		return p, err
	}
	if err := record.Unmarshal(b, &p); err != nil {
		return p, err
	}
	if p.Kind != partEnd {
		r.sum.Write(bytes.Join([][]byte{head, b}, nil))
	}
	return p, nil
}
