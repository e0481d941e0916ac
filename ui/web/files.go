package web

import (
	"mime/multipart"
	"net/http"
)

// longFiles are the fields for files that are as long as they are, by the path of their page. Each is the last of its
// form: its act reads the files as they come, so none is held in memory.
var longFiles = map[string]string{"/restore": "backup", stickPath: "bundle", pastPath: "evidence"}

// uploads are long files that are being posted. The zero value has none.
type uploads struct {
	first *multipart.Part
	rest  *multipart.Reader
}

// all yields the files. It passes over what was not read of one: a browser that is still sending hears no answer.
func (u uploads) all(yield func(*multipart.Part) bool) {
	wanted := true
	for file := u.first; file != nil; file, _ = u.rest.NextPart() { // who read a file that broke off has said so
		if wanted && file.FileName() != "" {
			wanted = yield(file)
		}
	}
}

// download is a file that begins with its first byte: until then a page can still say what is wrong.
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

// ended is where an act goes on that wrote the file, or failed to.
func (d *download) ended(err error) (string, error) {
	if err != nil && d.begun {
		panic(http.ErrAbortHandler) // or the browser would take half a file for a whole one
	}
	return gone, err
}
