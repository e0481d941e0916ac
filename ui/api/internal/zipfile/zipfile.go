// Package zipfile writes ZIP archives.
package zipfile

import (
	"archive/zip"
	"cmp"
	"io"
	"time"
)

// Writer writes an archive. After its first error it does nothing more.
type Writer struct {
	zip *zip.Writer
	now time.Time
	err error
}

// NewWriter begins an archive whose files all have the given time.
func NewWriter(to io.Writer, now time.Time) *Writer { return &Writer{zip: zip.NewWriter(to), now: now} }

// Add adds the file that write produces.
func (z *Writer) Add(path string, write func(io.Writer) error) {
	if z.err != nil {
		return
	}
	var w io.Writer
	if w, z.err = z.zip.CreateHeader(&zip.FileHeader{Name: path, Method: zip.Deflate, Modified: z.now}); z.err == nil {
		z.err = write(w)
	}
}

// AddBytes adds a file with the given content.
func (z *Writer) AddBytes(path string, content []byte) {
	z.Add(path, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// Err returns the first error so far.
func (z *Writer) Err() error { return z.err }

// Close ends the archive, and returns its first error.
func (z *Writer) Close() error { return cmp.Or(z.err, z.zip.Close()) }
