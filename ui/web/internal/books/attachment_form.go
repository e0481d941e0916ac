package books

import (
	"net/url"
	"slices"

	attached "coop/crdt/rules/attachment"
	"coop/node/service/payments"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// postedAttached returns the description and the files of the posted form. A field that the form lacks is nil.
func postedAttached(r *kit.Request) payments.Attached { return attachedIn(r.PostForm) }

func attachedIn(form url.Values) (cmd payments.Attached) {
	if form.Has("description") {
		cmd = payments.Described(form.Get("description"))
	}
	if form.Has(kit.AttachmentField) {
		kept := slices.DeleteFunc(slices.Clone(form[kit.AttachmentField]), func(reference string) bool {
			return reference == "" || slices.Contains(form["detach"], reference)
		})
		cmd.Attachments = &kept
	}
	return cmd
}

// attachmentForm is the data of the fields for a description and files.
type attachmentForm struct {
	attached.Set
	Phone                  bool
	MaxFiles, MaxMegabytes int
	MaxDescriptionLen      int
}

// AttachmentForm returns the fields as they were posted, or else as in was, which may be nil.
func (f booksHelpers) AttachmentForm(was *booksapi.Attached) attachmentForm {
	before := attached.Set{Description: was.Text()}
	for i := 0; was != nil && i < len(was.Files); i++ {
		if file, err := attached.ParseFile(was.Files[i].Reference); err == nil {
			before.Files = append(before.Files, file)
		}
	}
	set, _ := attachedIn(f.Form).Apply(before) // the command reports the error
	return attachmentForm{
		Set: set, Phone: f.Phone, MaxFiles: attached.MaxFiles,
		MaxMegabytes: attached.MaxFileBytes >> 20, MaxDescriptionLen: attached.MaxDescriptionLen,
	}
}
