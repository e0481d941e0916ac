package kit

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node"
	"coop/ui/api"
)

// maxPhotoFormBytes bounds the size of a form with pictures.
const maxPhotoFormBytes = MaxFormBytes + listing.MaxPhotos*(node.MaxPictureBytes+1<<10)

// readParts reads a multipart form. It stores each photo or attachment, one at a time, and puts its reference into
// PostForm. If a file is unreadable it returns that error, and PostForm still holds all other fields.
//
// If the Content-Length exceeds the limit, it skips the files. It does not close the connection, because a browser
// that is still sending would show a network error and lose the user's text.
func (r *Request) readParts() error {
	long, takesLong := r.Server.Site.merged.StreamedFields[r.URL.Path]
	body := &countedBody{r.Body, r.ContentLength}
	r.Body = body
	oversize := !takesLong && r.ContentLength > maxPhotoFormBytes
	if !takesLong && !oversize {
		r.Body = http.MaxBytesReader(r.Writer, r.Body, maxPhotoFormBytes)
	}
	parts, err := r.MultipartReader()
	if err != nil {
		return api.UnreadableRequest(err)
	}
	r.PostForm = url.Values{}
	var wrong error
	for left := MaxFormBytes; ; {
		part, err := parts.NextPart()
		if err == io.EOF && oversize {
			return api.UnreadableRequest(&http.MaxBytesError{Limit: maxPhotoFormBytes})
		}
		if err == io.EOF {
			return wrong
		}
		if err != nil {
			return api.UnreadableRequest(err)
		}
		if (takesLong && part.FormName() == long) || part.FormName() == TableField {
			r.Files = Uploads{part, parts, body}
			return wrong
		}
		if part.FileName() != "" {
			if oversize {
				continue
			}
			name, err := r.addUpload(part, body.unread)
			if err != nil {
				wrong = errors.Join(wrong, err)
				continue
			}
			r.PostForm.Add(part.FormName(), name)
			continue
		}
		b, err := io.ReadAll(io.LimitReader(part, int64(left)+1))
		if err == nil && len(b) > left {
			err = &http.MaxBytesError{Limit: MaxFormBytes}
		}
		if err != nil {
			return api.UnreadableRequest(err)
		}
		left -= len(b) + len(part.FormName()) + 1 // empty fields take memory too
		r.PostForm.Add(part.FormName(), string(b))
	}
}

// addUpload stores an uploaded attachment or photo, and returns the value that stands for it in the form. The
// request has unread bytes left.
func (r *Request) addUpload(part *multipart.Part, unread int64) (string, error) {
	if part.FormName() != AttachmentField || r.Backend == nil {
		return r.addPhoto(part, unread)
	}
	f, err := r.Backend.Node.AddAttachment(part.FileName(), part)
	return f.String(), err
}

// addPhoto stores an uploaded picture as a photo and returns its name. A QR code or a logo is not stored, but kept
// in r.picture for the page that asked for it.
func (r *Request) addPhoto(part *multipart.Part, unread int64) (string, error) {
	file, raw := io.Reader(part), slices.Contains(r.Server.Site.merged.RawPictures, r.URL.Path)
	if raw { // only text can follow it
		file = node.SizedUpload(part, unread-MaxFormBytes)
	}
	b, err := node.ReadPicture(file)
	if reason.Is(err, "photo/long") {
		return "", reason.New("photo/wrong", part.FileName(), err)
	}
	if err != nil {
		return "", api.UnreadableRequest(err)
	}
	if r.Backend == nil || raw {
		r.Picture = b
		return "", nil
	}
	p, err := r.Backend.Node.AddPhoto(b)
	if err != nil {
		return "", reason.New("photo/wrong", part.FileName(), err)
	}
	return p.String(), nil
}

// photo serves a photo that this computer encoded or validated. The address is a hash of the content, so browsers may
// cache it indefinitely.
func (s *Server) photo(w http.ResponseWriter, r *http.Request) {
	in := s.NewRequest(w, r).Backend
	id, err := record.ParseID(r.PathValue("id"))
	if err != nil || in == nil {
		http.NotFound(w, r)
		return
	}
	b, err := in.Node.Photo(id)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "image/jpeg")
	w.Header().Set("Cache-Control", "private, max-age=31536000, immutable")
	_, _ = w.Write(b) // fails only if the browser disconnected
}

// AttachmentField is the form field for files. [Request.readParts] replaces each upload with its reference.
const AttachmentField = "attachment"

// TableField is the form field for a table. It is a file in the first step, and base64 text in later ones,
// because the server keeps nothing between the steps of an import.
const TableField = "table"
