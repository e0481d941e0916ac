package kit

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"mime/multipart"
	"net/http"
)

// Uploads are large files that are still being posted. The zero value has none.
type Uploads struct {
	First *multipart.Part
	rest  *multipart.Reader
	body  *countedBody
}

// All yields the files. It drains whatever the caller leaves unread, because a browser does not read the response
// while it is still sending.
func (u Uploads) All(yield func(*multipart.Part) bool) {
	wanted := true
	for file := u.First; file != nil; file, _ = u.rest.NextPart() { // the reader of a truncated file reports the error
		if wanted && file.FileName() != "" {
			wanted = yield(file)
		}
	}
}

// DownloadWriter writes a file as the response. It sends the headers only with the first byte, so that an earlier error
// can still be shown as a page.
type DownloadWriter struct {
	*Request
	Name    string
	started bool
}

func (d *DownloadWriter) Write(b []byte) (int, error) {
	if !d.started {
		d.started = true
		d.setDownloadHeaders(d.Name)
	}
	return d.Writer.Write(b)
}

// Finish returns the result of an action that wrote the file or failed to.
func (d *DownloadWriter) Finish(err error) (string, error) {
	if err != nil && d.started {
		panic(http.ErrAbortHandler) // otherwise the browser would take a partial file for a complete one
	}
	return ResponseWritten, err
}

// PackFile compresses a file for a hidden field, which carries it to the next step of an import.
func PackFile(data []byte) string {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestSpeed) // the level is valid, and a buffer cannot fail
	_, _ = w.Write(data)
	_ = w.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}
