package keys

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"strings"

	"coop/crdt/reason"
	"coop/node/files"
)

// checksumPrefix starts the last line of a checksummed file. The rest of that
// line is the SHA-256 hash, in hexadecimal, of everything before the line.
const checksumPrefix = "sha256 "

// appendChecksum appends the checksum line to b.
func appendChecksum(b []byte) []byte {
	sum := sha256.Sum256(b)
	return append(b, checksumPrefix+hex.EncodeToString(sum[:])+"\n"...)
}

// verifyChecksum checks the checksum line of b and returns the contents before
// it.
func verifyChecksum(b []byte) ([]byte, error) {
	at := bytes.LastIndex(b, []byte(checksumPrefix))
	if at < 0 {
		return nil, reason.New("file/no-end")
	}
	if string(appendChecksum(bytes.Clone(b[:at]))) != strings.TrimRight(string(b), "\n")+"\n" {
		return nil, reason.New("file/changed")
	}
	return b[:at], nil
}

// replaceFile atomically and durably writes b and its checksum to the named
// file. The temporary file is in the data directory, because the system's
// temporary directory is no place for secrets.
func (d *DataDir) replaceFile(name string, b []byte) error {
	err := files.Replace(d.path(name), 0o600, func(to io.Writer) error {
		_, err := to.Write(appendChecksum(b))
		return err
	})
	if err != nil {
		return err
	}
	return files.SyncDir(d.dir)
}
