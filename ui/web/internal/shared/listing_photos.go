package shared

import (
	"slices"

	"coop/crdt/rules/listing"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// submittedPhotos returns the names of the form's existing and newly uploaded photos.
func submittedPhotos(r *kit.Request) (names []string) {
	return slices.DeleteFunc(slices.Clone(r.PostForm["photo"]), func(name string) bool { return name == "" })
}

// PhotosToKeep returns the submitted photos that were not removed, the main one first. It returns nil if the form has
// no photo field.
func PhotosToKeep(r *kit.Request) *[]string {
	if r.PostForm["photo"] == nil {
		return nil
	}
	out := func(name string) bool { return slices.Contains(r.PostForm["out"], name) }
	names := slices.DeleteFunc(submittedPhotos(r), out)
	if at := slices.Index(names, r.Typed("first")); at > 0 {
		names = slices.Insert(slices.Delete(names, at, at+1), 0, r.Typed("first"))
	}
	return &names
}

// PhotosForForm returns the photos to show in a listing's form: the submitted ones, or else has.
func PhotosForForm(pr *api.Presenter, r *kit.Request, has []api.Photo) (all []api.Photo) {
	if r.PostForm["photo"] == nil {
		return has
	}
	for _, name := range submittedPhotos(r) {
		if p, err := listing.ParsePhoto(name); err == nil {
			all = append(all, pr.Photo(p))
		}
	}
	return all
}
