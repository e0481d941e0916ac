package web

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"

	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/ui/api"
)

// maxPhotoFormBytes bounds the size of a form with pictures.
const maxPhotoFormBytes = maxFormBytes + listing.MaxPhotos*(node.MaxPictureBytes+1<<10)

// readParts reads a multipart form. It stores each photo or attachment, one at a time, and puts its reference into
// PostForm. If a file is unreadable it returns that error, and PostForm still holds all other fields.
func (v *visit) readParts() error {
	long, takesLong := declared.streamedFields[v.URL.Path]
	if !takesLong {
		v.Body = http.MaxBytesReader(v.w, v.Body, maxPhotoFormBytes)
	}
	parts, err := v.MultipartReader()
	if err != nil {
		return api.UnreadableRequest(err)
	}
	v.PostForm = url.Values{}
	var wrong error
	for left := maxFormBytes; ; {
		part, err := parts.NextPart()
		if err == io.EOF {
			return wrong
		}
		if err != nil {
			return api.UnreadableRequest(err)
		}
		if takesLong && part.FormName() == long || part.FormName() == tableField {
			v.files = uploads{part, parts}
			return wrong
		}
		if part.FileName() != "" {
			name, err := v.addUpload(part)
			if err != nil {
				wrong = errors.Join(wrong, err)
				continue
			}
			v.PostForm.Add(part.FormName(), name)
			continue
		}
		b, err := io.ReadAll(io.LimitReader(part, int64(left)+1))
		if err == nil && len(b) > left {
			err = &http.MaxBytesError{Limit: maxFormBytes}
		}
		if err != nil {
			return api.UnreadableRequest(err)
		}
		left -= len(b)
		v.PostForm.Add(part.FormName(), string(b))
	}
}

// addUpload stores an uploaded attachment or photo, and returns the value that stands for it in the form.
func (v *visit) addUpload(part *multipart.Part) (string, error) {
	if part.FormName() != attachmentField || v.backend == nil {
		return v.addPhoto(part)
	}
	f, err := v.backend.node.AddAttachment(part.FileName(), part)
	return f.String(), err
}

// addPhoto stores an uploaded picture as a photo and returns its name. A QR code or a logo is not stored, but kept
// in v.picture for the page that asked for it.
func (v *visit) addPhoto(part *multipart.Part) (string, error) {
	b, err := io.ReadAll(io.LimitReader(part, node.MaxPictureBytes+1)) // the extra byte reveals an oversized file
	if err != nil {
		return "", api.UnreadableRequest(err)
	}
	if v.backend == nil || slices.Contains(declared.rawPictures, v.URL.Path) {
		v.picture = b
		return "", nil
	}
	p, err := v.backend.node.AddPhoto(b)
	if err != nil {
		return "", reason.New("photo/wrong", part.FileName(), err)
	}
	return p.String(), nil
}

// photo serves a photo that this computer encoded or validated. The address is a hash of the content, so browsers may
// cache it indefinitely.
func (s *Server) photo(w http.ResponseWriter, r *http.Request) {
	in := s.newVisit(w, r).backend
	id, err := record.ParseID(r.PathValue("id"))
	if err != nil || in == nil {
		http.NotFound(w, r)
		return
	}
	b, err := in.node.Photo(id)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "image/jpeg")
	w.Header().Set("Cache-Control", "private, max-age=31536000, immutable")
	_, _ = w.Write(b) // fails only if the browser disconnected
}

// submittedPhotos returns the names of the form's existing and newly uploaded photos.
func submittedPhotos(v *visit) (names []string) {
	return slices.DeleteFunc(slices.Clone(v.PostForm["photo"]), func(name string) bool { return name == "" })
}

// photosToKeep returns the submitted photos that were not removed, the main one first. It returns nil if the form has
// no photo field.
func photosToKeep(v *visit) *[]string {
	if v.PostForm["photo"] == nil {
		return nil
	}
	out := func(name string) bool { return slices.Contains(v.PostForm["out"], name) }
	names := slices.DeleteFunc(submittedPhotos(v), out)
	if at := slices.Index(names, v.typed("first")); at > 0 {
		names = slices.Insert(slices.Delete(names, at, at+1), 0, v.typed("first"))
	}
	return &names
}

// photosForForm returns the photos to show in a listing's form: the submitted ones, or else has.
func photosForForm(view *api.View, v *visit, has []api.Photo) (all []api.Photo) {
	if v.PostForm["photo"] == nil {
		return has
	}
	for _, name := range submittedPhotos(v) {
		if p, err := listing.ParsePhoto(name); err == nil {
			all = append(all, view.Photo(p))
		}
	}
	return all
}
