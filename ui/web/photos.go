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

// picturesMost bounds what a form may carry with pictures, in bytes.
const picturesMost = formMost + listing.MaxPhotos*(node.PictureMost+1<<10)

var errTooLong = errors.New("the form is too long")

// readParts reads a form with pictures. Each becomes a photo, one after the other, and its name stands in the field in
// place of the picture. One that cannot be read is the error; all else that was typed is there.
func (v *visit) readParts() error {
	long, takesLong := longFiles[v.URL.Path]
	if !takesLong {
		v.Body = http.MaxBytesReader(v.w, v.Body, picturesMost)
	}
	parts, err := v.MultipartReader()
	if err != nil {
		return reason.New("request/unreadable", err)
	}
	v.PostForm = url.Values{}
	var wrong error
	for left := formMost; ; {
		part, err := parts.NextPart()
		if err == io.EOF {
			return wrong
		}
		if err != nil {
			return reason.New("request/unreadable", err)
		}
		if takesLong && part.FormName() == long {
			v.files = uploads{part, parts}
			return wrong
		}
		if part.FileName() != "" {
			name, err := v.addPhoto(part)
			if err != nil {
				wrong = errors.Join(wrong, err)
				continue
			}
			v.PostForm.Add(part.FormName(), name)
			continue
		}
		b, err := io.ReadAll(io.LimitReader(part, int64(left)+1))
		if err == nil && len(b) > left {
			err = errTooLong
		}
		if err != nil {
			return reason.New("request/unreadable", err)
		}
		left -= len(b)
		v.PostForm.Add(part.FormName(), string(b))
	}
}

// addPhoto makes a photo of a picture that was posted, and returns its name. That of a code becomes no photo: it
// is kept for the page that asked for it.
func (v *visit) addPhoto(part *multipart.Part) (string, error) {
	b, err := io.ReadAll(io.LimitReader(part, node.PictureMost+1)) // one more is too large
	if err != nil {
		return "", reason.New("request/unreadable", err)
	}
	if v.inside == nil || v.URL.Path == picturesPath {
		v.picture = b
		return "", nil
	}
	p, err := v.inside.node.AddPhoto(b)
	if err != nil {
		return "", reason.New("photo/wrong", part.FileName(), err)
	}
	return p.String(), nil
}

// photo serves a photo. It was drawn or looked at on this computer, and its address names what is in it: so browsers
// may keep it for ever.
func (s *Server) photo(w http.ResponseWriter, r *http.Request) {
	in := s.visited(w, r).inside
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
	_, _ = w.Write(b) // a reader that went away is no error of this node
}

// photosTyped are those that a form has: those that were there and those that were just chosen.
func photosTyped(v *visit) (names []string) {
	return slices.DeleteFunc(slices.Clone(v.PostForm["photo"]), func(name string) bool { return name == "" })
}

// photosOf are those of a form that are to stay, in their order; nil where the form has none to choose.
func photosOf(v *visit) *[]string {
	if v.PostForm["photo"] == nil {
		return nil
	}
	out := func(name string) bool { return slices.Contains(v.PostForm["out"], name) }
	names := slices.DeleteFunc(photosTyped(v), out)
	if at := slices.Index(names, v.typed("first")); at > 0 {
		names = slices.Insert(slices.Delete(names, at, at+1), 0, v.typed("first"))
	}
	return &names
}

// photosShown are those that stand in the form of an offer: those that were posted, else those it has.
func photosShown(view *api.View, v *visit, has []api.Photo) (all []api.Photo) {
	if v.PostForm["photo"] == nil {
		return has
	}
	for _, name := range photosTyped(v) {
		if p, err := listing.ParsePhoto(name); err == nil {
			all = append(all, view.Photo(p))
		}
	}
	return all
}
