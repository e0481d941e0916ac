package backup

import (
	"crypto/sha256"
	"io"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/bundle"
)

// Reason codes for a backup that cannot be read.
const (
	None         = "backup/none"          // the file is not a backup
	OtherWords   = "backup/other-words"   // the recovery phrase does not open it
	OtherVersion = "backup/other-version" // another version of the program wrote it
	Damaged      = "backup/damaged"       // it is truncated or corrupt
	Foreign      = "backup/foreign"       // none of the user's devices signed it
)

// Into receives the parts of a backup as they are read. A nil function skips
// those parts.
type Into struct {
	Records func([]*record.Record) error
	Setting func(name string, value []byte) error
	Photo   func(b []byte, own bool) error
	File    func(b []byte, own bool) error // a blob of an attached file
}

// Held summarizes the contents of a backup.
type Held struct {
	Header
	Photos int

	// Incomplete reports whether a blob that belongs beside the backup is missing or damaged.
	Incomplete bool
}

// Read decrypts a backup with the user's root key and passes its parts to into.
// The backup is complete and authentic only if Read returns nil, so the caller
// must not rely on any part before then. A backup that has blobs beside it must
// be passed as a [*File].
func Read(from io.Reader, root *record.Private, into Into) (held Held, err error) {
	r, err := open(from, root)
	if err != nil {
		return held, err
	}
	p, err := r.next()
	if err != nil || p.Kind != partHeader || record.Unmarshal(p.Value, &held.Header) != nil {
		return held, reason.New(Damaged)
	}
	records, theirs := uint64(0), false
	for {
		if p, err = r.next(); err != nil {
			return held, reason.New(Damaged)
		}
		switch p.Kind {
		case partRecords:
			var rs []*record.Record
			if rs, err = decodeRecords(p.Value); err == nil && into.Records != nil {
				err = into.Records(rs)
			}
			records += uint64(len(rs))
			theirs = theirs || slices.ContainsFunc(rs, func(r *record.Record) bool {
				return certifies(r, root.Public(), held.Device)
			})
		case partSetting:
			var s setting
			if err = record.Unmarshal(p.Value, &s); err == nil && into.Setting != nil {
				err = into.Setting(s.Name, s.Value)
			}
		case partPhoto:
			err = readBlob(p.Value, into.Photo)
			held.Photos++
		case partFile:
			err = readBlob(p.Value, into.File)
		case partPhotoList:
			var found int
			found, err = held.readListed(p.Value, from, root, into.Photo)
			held.Photos += found
		case partFileList:
			_, err = held.readListed(p.Value, from, root, into.File)
		case partEnd:
			return held, r.verifyEnd(p, held.Header, records, theirs)
		default:
			err = reason.New(Damaged)
		}
		if err != nil {
			return held, err
		}
	}
}

func readBlob(value []byte, into func(b []byte, own bool) error) error {
	var p photo
	if err := record.Unmarshal(value, &p); err != nil || into == nil {
		return err
	}
	return into(p.Bytes, p.Own)
}

// readListed passes the blobs of a list part to into, and returns how many of them it has found.
func (h *Held) readListed(
	value []byte, from io.Reader, root *record.Private, into func(b []byte, own bool) error,
) (found int, err error) {
	var list []listedBlob
	if err := record.Unmarshal(value, &list); err != nil {
		return 0, reason.New(Damaged)
	}
	file, ok := from.(*File)
	if !ok {
		return 0, reason.New("backup/needs-folder")
	}
	for _, listed := range list {
		b := loadBlob(file.dir, h.Network, listed.ID, root)
		if b == nil {
			h.Incomplete = true
			continue
		}
		found++
		if into == nil {
			continue
		}
		if err := into(b, listed.Own); err != nil {
			return found, err
		}
	}
	return found, nil
}

// open starts decrypting and checks the version line.
func open(from io.Reader, root *record.Private) (*reader, error) {
	decrypted, err := bundle.Open(from, "", root)
	if reason.Is(err, bundle.NotForUs) {
		return nil, reason.New(OtherWords)
	}
	if err != nil {
		return nil, reason.New(None)
	}
	r := &reader{decrypted, sha256.New()}
	line, err := r.line()
	of, ours := strings.CutPrefix(line, versionPrefix)
	switch {
	case err != nil:
		return nil, reason.New(Damaged)
	case !ours:
		return nil, reason.New(None)
	case of != oldVersion && of != singleVersion && of != listVersion:
		return nil, reason.New(OtherVersion)
	}
	return r, nil
}

// maxLineBytes is the longest first line that any version may write.
const maxLineBytes = 64

func (r *reader) line() (string, error) {
	var line []byte
	for b := make([]byte, 1); len(line) < maxLineBytes; line = append(line, b[0]) {
		if _, err := io.ReadFull(r.from, b); err != nil {
			return "", err
		}
		r.sum.Write(b)
		if b[0] == '\n' {
			break
		}
	}
	return string(line), nil
}

// verifyEnd checks the record count, the absence of trailing data, and the
// signature.
func (r *reader) verifyEnd(end part, home Header, records uint64, theirs bool) error {
	if len(end.Value) != len(record.Sig{}) || records != home.Records {
		return reason.New(Damaged)
	}
	if _, err := io.ReadFull(r.from, make([]byte, 1)); err != io.EOF {
		return reason.New(Damaged)
	}
	if !theirs || !home.Device.Verify(record.DomainBackup, r.sum.Sum(nil), record.Sig(end.Value)) {
		return reason.New(Foreign)
	}
	return nil
}

// decodeRecords decodes a records part and verifies the signatures.
func decodeRecords(b []byte) (rs []*record.Record, err error) {
	var all [][]byte
	if err := record.Unmarshal(b, &all); err != nil {
		return nil, reason.New(Damaged)
	}
	for _, one := range all {
		r, err := record.Decode(one)
		if err != nil {
			return nil, reason.New(Damaged)
		}
		rs = append(rs, r)
	}
	if record.VerifyAll(rs) != nil {
		return nil, reason.New(Damaged)
	}
	return rs, nil
}

// certifies reports whether r shows that root authorized device. Every member
// knows the public root key and could encrypt to it, so a backup is authentic
// only if one of the user's devices signed it.
func certifies(r *record.Record, root, device record.Key) bool {
	return slices.ContainsFunc(coop.Introduces(r), func(in history.Introduction) bool {
		return in.Device == device && (in.Root == root || in.SignedBy == root)
	})
}
