package shared

import (
	"slices"

	"coop/crdt/rules/listing"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// submittedPhotos returns the names of the form's existing and newly uploaded photos.
func submittedPhotos(v *kit.Request) (names []string) {
	return slices.DeleteFunc(slices.Clone(v.PostForm["photo"]), func(name string) bool { return name == "" })
}

// PhotosToKeep returns the submitted photos that were not removed, the main one first. It returns nil if the form has
// no photo field.
func PhotosToKeep(v *kit.Request) *[]string {
	if v.PostForm["photo"] == nil {
		return nil
	}
	out := func(name string) bool { return slices.Contains(v.PostForm["out"], name) }
	names := slices.DeleteFunc(submittedPhotos(v), out)
	if at := slices.Index(names, v.Typed("first")); at > 0 {
		names = slices.Insert(slices.Delete(names, at, at+1), 0, v.Typed("first"))
	}
	return &names
}

// PhotosForForm returns the photos to show in a listing's form: the submitted ones, or else has.
func PhotosForForm(pr *api.Presenter, v *kit.Request, has []api.Photo) (all []api.Photo) {
	if v.PostForm["photo"] == nil {
		return has
	}
	for _, name := range submittedPhotos(v) {
		if p, err := listing.ParsePhoto(name); err == nil {
			all = append(all, pr.Photo(p))
		}
	}
	return all
}
