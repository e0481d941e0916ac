package kit

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

// Somebody may change a thing while a form for it is open. Every form therefore states how many records the node held
// when it was drawn, and [Request.Do] stops a command that would change a part which a later record has changed too.
// The page then shows both values, and keeps what was typed. Other parts merge, as a form sends only what was edited.

const (
	seenField     = "seen-records"
	uneditedField = "unedited" // names the fields that show their present value, although the form was posted
)

// formClash has the values that a page shows above its stopped form.
type formClash struct {
	allapi.Comparison
	Fields []Field // the form as it was posted, but having seen the other change
}

// Mine reports that the change is the user's, as for an [allapi.Edit].
func (*formClash) Mine() bool { return true }

// postedSeen returns the number of records that the posted form has seen, and whether it states one.
func (r *Request) postedSeen() (int, bool) {
	seen, ok := parse.Int[int32](r.PostForm.Get(seenField))
	return int(seen), ok && seen > 0
}

// seenByForms returns the value of seenField for the page that answers this request. A form that is shown again still
// has the values of its first page.
func (r *Request) seenByForms() int {
	if seen, ok := r.postedSeen(); ok && !r.Signed {
		return seen
	}
	return r.records
}

// checkSeen returns an error if cmd clashes with an edit that arrived after its form was drawn.
func (r *Request) checkSeen(cmd command.Command) error {
	seen, ok := r.postedSeen()
	// An action can sign several commands, and its own records are no news to it.
	if !ok || r.Signed {
		return nil
	}
	isOutdated := false
	err := r.Backend.Node.Read(r.Context(), func(v *view.View) {
		isOutdated = v.State != nil && len(service.Edits.Since(v, seen)) > 0
	})
	if err != nil || !isOutdated {
		return err
	}
	var clash edit.Clash
	var clashes bool
	// If the command is refused, signing it says why.
	_ = r.Backend.Node.Try(r.Context(), command.Upkeep(func(a *command.Author) ([]command.Unsigned, error) {
		records, err := a.GatedRecords(cmd)
		if err == nil {
			clash, clashes = service.Edits.Clashes(a.View, records, seen)
			seen = a.Coop.History().Len()
		}
		return nil, nil
	}))
	if !clashes {
		return nil
	}
	fields := slices.DeleteFunc(r.PostedFields(), func(f Field) bool { return f.Name == seenField })
	r.clash = &formClash{Fields: append(fields, Field{seenField, strconv.Itoa(seen)})}
	r.refreshUnedited()
	return r.ReadView(func(pr *api.Presenter) error {
		r.clash.Comparison = allapi.PresentComparison(pr, clash.Things)
		if slices.Equal(clash.By, []record.ID{pr.Own().Me.ID}) {
			return reason.New("edit/changed-elsewhere")
		}
		return reason.New("edit/changed-meanwhile", clash.By)
	})
}

// refreshUnedited removes the fields that the user has not edited from the posted form, so that the page shows their
// present values beside what was typed.
func (r *Request) refreshUnedited() {
	var unedited []string
	for name := range r.PostForm {
		field, isOriginal := strings.CutPrefix(name, originalPrefix)
		if isOriginal && !r.isEdited(field) {
			unedited = append(unedited, field, name)
		}
	}
	for _, name := range unedited {
		delete(r.PostForm, name)
	}
	r.PostForm[uneditedField] = unedited
}

// CheckDocumentSeen returns an error if a document was edited after the posted form was drawn. The page must show its
// present text, because saving the form once more replaces that.
func (r *Request) CheckDocumentSeen(doc record.ID) error {
	seen, ok := r.postedSeen()
	return r.ReadView(func(pr *api.Presenter) error {
		for _, id := range pr.Coop.Library().Version(doc) {
			if ref, _ := pr.Coop.History().Find(id); ok && int(ref) >= seen {
				delete(r.PostForm, seenField)
				return reason.New("edit/text-changed")
			}
		}
		return nil
	})
}

// Clash returns what to show about the posted form if it was stopped, or nil.
func (f Frame) Clash() *formClash { return f.clash }
