package web

import (
	"mime/multipart"
	"net/http"
)

// longFiles maps the path of a page to its field for files of unlimited size. That field must be the last in its form,
// because the action streams the files and holds none in memory.
var longFiles = map[string]string{
	"/restore": "backup", stickPath: "bundle", pastPath: "evidence", importPath: tableField,
	"/books/bank/import": "statement", "/suppliers/import": tableField,
}

// uploads are large files that are still being posted. The zero value has none.
type uploads struct {
	first *multipart.Part
	rest  *multipart.Reader
}

// all yields the files. It drains whatever the caller leaves unread, because a browser does not read the response
// while it is still sending.
func (u uploads) all(yield func(*multipart.Part) bool) {
	wanted := true
	for file := u.first; file != nil; file, _ = u.rest.NextPart() { // the reader of a truncated file reports the error
		if wanted && file.FileName() != "" {
			wanted = yield(file)
		}
	}
}

// download writes a file as the response. It sends the headers only with the first byte, so that an earlier error can
// still be shown as a page.
type download struct {
	*visit
	name  string
	begun bool
}

func (d *download) Write(b []byte) (int, error) {
	if !d.begun {
		d.begun = true
		d.keeps(d.name)
	}
	return d.w.Write(b)
}

// ended returns the result of an action that wrote the file or failed to.
func (d *download) ended(err error) (string, error) {
	if err != nil && d.begun {
		panic(http.ErrAbortHandler) // otherwise the browser would take a partial file for a complete one
	}
	return gone, err
}
