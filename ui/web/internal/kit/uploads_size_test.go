package kit

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"testing"

	"coop/crdt/reason"
)

// postFile returns a visit that uploads a file and a note, with a Content-Length that is too high by extra.
func postFile(field string, size int, extra int64) *Request {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, _ := form.CreateFormFile(field, "file") // a buffer never fails
	_, _ = file.Write(make([]byte, size))
	_ = form.WriteField("note", "typed")
	_ = form.Close()
	r := httptest.NewRequest(http.MethodPost, "/", &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	r.ContentLength += extra
	return &Request{Request: r, Writer: httptest.NewRecorder(), Server: &Server{Site: &Site{}}}
}

func TestOversizeFileIsRefusedByContentLength(t *testing.T) {
	const limit = 1 << 20
	for _, c := range []struct {
		size    int
		extra   int64
		refused bool
	}{{limit, 0, false}, {limit + 1, 0, true}, {limit / 2, limit, true}, {limit / 2, maxPhotoFormBytes, true}} {
		r := postFile(TableField, c.size, c.extra)
		if err := r.readParts(); err != nil {
			t.Fatal(err)
		}
		data, err := r.Files.ReadOne(func([]byte) (int64, error) { return limit, reason.New("table/large", 1) })
		if reason.Is(err, "table/large") != c.refused || !c.refused && len(data) != c.size {
			t.Errorf("%+v: got %d bytes and %v", c, len(data), err)
		}
		if left, _ := io.Copy(io.Discard, r.Body); left > 0 {
			t.Errorf("%+v: the browser still has %d bytes to send", c, left)
		}
	}
}

func TestOversizeFormKeepsItsTextAndNoFile(t *testing.T) {
	r := postFile("photo", 100, maxPhotoFormBytes)
	err := r.readParts()
	if !reason.Is(err, "request/unreadable") || r.Picture != nil || r.PostForm.Get("note") != "typed" {
		t.Errorf("got %v, a picture of %d bytes and the fields %v", err, len(r.Picture), r.PostForm)
	}
}
