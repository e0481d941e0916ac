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

// sumLine begins the last line of a sealed file, which has the SHA-256 of all
// before it.
const sumLine = "sha256 "

// seal adds the checksum to what a file shall hold.
func seal(b []byte) []byte {
	sum := sha256.Sum256(b)
	return append(b, sumLine+hex.EncodeToString(sum[:])+"\n"...)
}

// unseal returns what a sealed file holds.
func unseal(b []byte) ([]byte, error) {
	at := bytes.LastIndex(b, []byte(sumLine))
	if at < 0 {
		return nil, reason.New("file/no-end")
	}
	if string(seal(bytes.Clone(b[:at]))) != strings.TrimRight(string(b), "\n")+"\n" {
		return nil, reason.New("file/changed")
	}
	return b[:at], nil
}

// replace writes a sealed file anew. The new one grows up in the home: the system's
// folder for temporary files is no place for secrets.
func (h *Home) replace(name string, b []byte) error {
	err := files.Replace(h.path(name), 0o600, func(to io.Writer) error {
		_, err := to.Write(seal(b))
		return err
	})
	if err != nil {
		return err
	}
	return files.SyncDir(h.dir)
}
