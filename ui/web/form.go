package web

import (
	"cmp"
	"html/template"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// noID is the argument of [decodeForm] for a command that takes nothing from the path.
const noID = ""

// decodeForm fills the texts and whole numbers of a command from the posted fields with their JSON names. The one
// named idField is the {id} of the path instead. An empty number is 0, and fields of other types stay zero.
//
// Use it only if the form has exactly those fields. Otherwise a request could set one that the page never offered.
func decodeForm[W wish.Wish](v *visit, idField string) (w W, err error) {
	for field, value := range reflect.ValueOf(&w).Elem().Fields() {
		switch name, _, _ := strings.Cut(field.Tag.Get("json"), ","); {
		case value.Kind() == reflect.String && name == idField:
			value.SetString(v.PathValue("id"))
		case value.Kind() == reflect.String:
			value.SetString(v.typed(name))
		case value.Kind() == reflect.Int, value.Kind() == reflect.Uint32:
			n, err := v.optionalNumber(name)
			if err != nil {
				return w, err
			}
			value.Set(reflect.ValueOf(n).Convert(field.Type))
		}
	}
	return w, nil
}

// signForm returns the action of a form that [decodeForm] can read. It stays on the same page.
func signForm[W wish.Wish](idField string) func(*visit) (string, error) {
	return func(v *visit) (string, error) {
		w, err := decodeForm[W](v, idField)
		if err != nil {
			return "", err
		}
		return v.sign(w)
	}
}

// sign executes a command, and stays on the same page.
func (v *visit) sign(w wish.Wish) (string, error) {
	_, err := v.do(w)
	return "", err
}

// signAndConfirm executes a command, and on success shows a confirmation on the page at next.
func (v *visit) signAndConfirm(w wish.Wish, done template.HTML, next string) (string, error) {
	_, err := v.do(w)
	if err == nil {
		v.setConfirmation(done)
	}
	return next, err
}

// ask calls an endpoint of the node's API.
func ask[Q, A any](v *visit, r api.Route[Q, A], q Q) (A, error) {
	return api.Ask(v.Context(), v.backend.client, r, q)
}

// askAndConfirm is like [visit.signAndConfirm] for an endpoint that signs nothing.
func askAndConfirm[Q, A any](v *visit, r api.Route[Q, A], q Q, done template.HTML, next string) (string, error) {
	_, err := ask(v, r, q)
	if err == nil {
		v.setConfirmation(done)
	}
	return next, err
}

// signAndOpen executes a command, and leads to what it made: the address is prefix followed by the record's ID.
func (v *visit) signAndOpen(prefix string, w wish.Wish) (string, error) {
	made, err := v.do(w)
	return prefix + made.ID.String(), err
}

// review shows the review of a command, or its form with an error if the command would be refused. It signs nothing.
// err is the error from reading the form, if any.
func (v *visit) review(w wish.Wish, err error) (string, error) {
	if err == nil {
		err = v.backend.client.Try(v.Context(), w)
	}
	v.reviewing = err == nil
	return showAgain, err
}

// redisplay is the action that only shows the page with the posted fields, for example to go back from a review.
func redisplay(*visit) (string, error) { return showAgain, nil }

// optionalNumber returns the whole number in a posted field, or 0 if the field is empty.
func (v *visit) optionalNumber(name string) (int, error) {
	n, err := strconv.ParseUint(cmp.Or(v.typed(name), "0"), 10, 31)
	if err != nil {
		return 0, reason.New("request/number", name, v.typed(name))
	}
	return int(n), nil
}

// field is one submitted value of a form.
type field struct{ Name, Value string }

// postedVersion returns the version that the submitted form edits.
func postedVersion(v *visit) (base []record.ID, err error) {
	for _, named := range strings.Fields(v.PostFormValue("base")) {
		edit, err := record.ParseID(named)
		if err != nil {
			return nil, reason.New("request/field", "base")
		}
		base = append(base, edit)
	}
	return base, nil
}

// formatVersion formats a version as the value of a form field. See [postedVersion].
func formatVersion(version []record.ID) string {
	all := make([]string, len(version))
	for i, id := range version {
		all[i] = id.String()
	}
	return strings.Join(all, " ")
}

// ignoreUnchanged returns err, unless it says that there was nothing to save.
func ignoreUnchanged(err error) error {
	if err != nil && api.AsError(err).Code == "document/nothing-changed" {
		return nil
	}
	return err
}

// WasIn is like [frame.Was] for a page with several forms. It returns before unless the action do was posted.
func (f frame) WasIn(do, field, before string) string {
	if f.form.Get("do") == do {
		return f.form.Get(field)
	}
	return before
}

// Reviews reports whether the page is the review of a posted form.
func (f frame) Reviews() bool { return f.form.Get("do") == "look" }

// filledFields returns the posted fields whose names have a prefix and that are not empty, without that prefix.
func (v *visit) filledFields(prefix string) (all []field) {
	for _, f := range v.postedFields() {
		if name, ok := strings.CutPrefix(f.Name, prefix); ok && strings.TrimSpace(f.Value) != "" {
			all = append(all, field{name, strings.TrimSpace(f.Value)})
		}
	}
	return all
}

// edited returns a posted field if it differs from the value that its form started with, which the form sends as
// "was-" and the field's name. A form that was open for long thus keeps what someone changed meanwhile.
func (v *visit) edited(field string) *string {
	if !v.PostForm.Has(field) || v.PostForm.Has("was-"+field) && v.typed(field) == v.typed("was-"+field) {
		return nil
	}
	return new(v.typed(field))
}

// editedText is like [visit.edited], and returns "" for a field that was not edited.
func (v *visit) editedText(field string) string { return *cmp.Or(v.edited(field), new("")) }

// typedLines returns the lines of a posted field that are not blank, without surrounding space.
func (v *visit) typedLines(field string) (lines []string) {
	for line := range strings.Lines(v.typed(field)) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// inputFields is like [visit.postedFields] without the action and the token, for a review that has its own.
func (v *visit) inputFields() []field {
	return slices.DeleteFunc(v.postedFields(), func(f field) bool { return f.Name == "do" || f.Name == tokenField })
}
