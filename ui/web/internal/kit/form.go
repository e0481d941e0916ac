package kit

import (
	"cmp"
	"html/template"
	"reflect"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/parse"
	"coop/node/command"
	"coop/ui/api"
)

// NoID is the argument of [DecodeForm] for a command that takes nothing from the path.
const NoID = ""

// DecodeForm fills the texts and whole numbers of a command from the posted fields with their JSON names. The one
// named idField is the {id} of the path instead. An empty number is 0, and fields of other types stay zero.
//
// Use it only if the form has exactly those fields. Otherwise a request could set one that the page never offered.
func DecodeForm[W command.Command](r *Request, idField string) (cmd W, err error) {
	for field, value := range reflect.ValueOf(&cmd).Elem().Fields() {
		switch name, _, _ := strings.Cut(field.Tag.Get("json"), ","); {
		case value.Kind() == reflect.String && name == idField:
			value.SetString(r.PathValue("id"))
		case value.Kind() == reflect.String:
			value.SetString(r.Typed(name))
		case value.Kind() == reflect.Int, value.Kind() == reflect.Uint32:
			n, err := r.OptionalNumber(name)
			if err != nil {
				return cmd, err
			}
			value.Set(reflect.ValueOf(n).Convert(field.Type))
		}
	}
	return cmd, nil
}

// SignForm returns the action of a form that [DecodeForm] can read. It stays on the same page.
func SignForm[W command.Command](idField string) func(*Request) (string, error) {
	return func(r *Request) (string, error) {
		cmd, err := DecodeForm[W](r, idField)
		if err != nil {
			return "", err
		}
		return r.Sign(cmd)
	}
}

// Sign executes a command, and stays on the same page.
func (r *Request) Sign(cmd command.Command) (string, error) {
	_, err := r.Do(cmd)
	return "", err
}

// SignAndConfirm executes a command, and on success shows a confirmation on the page at next.
func (r *Request) SignAndConfirm(cmd command.Command, done template.HTML, next string) (string, error) {
	_, err := r.Do(cmd)
	if err == nil {
		r.SetConfirmation(done)
	}
	return next, err
}

// Call calls an endpoint of the node's API.
func Call[Q, A any](r *Request, route api.Route[Q, A], q Q) (A, error) {
	return api.Call(r.Context(), r.Backend.Client, route, q)
}

// CallAndConfirm is like [Request.SignAndConfirm] for an endpoint that signs nothing.
func CallAndConfirm[Q, A any](r *Request, route api.Route[Q, A], q Q, done template.HTML, next string) (string, error) {
	_, err := Call(r, route, q)
	if err == nil {
		r.SetConfirmation(done)
	}
	return next, err
}

// SignAndOpen executes a command, and leads to what it made: the address is prefix followed by the record's ID.
func (r *Request) SignAndOpen(prefix string, cmd command.Command) (string, error) {
	made, err := r.Do(cmd)
	return prefix + made.ID.String(), err
}

// Review shows the review of a command, or its form with an error if the command would be refused. It signs nothing.
// err is the error from reading the form, if any.
func (r *Request) Review(cmd command.Command, err error) (string, error) {
	if err == nil {
		err = r.Backend.Client.Try(r.Context(), cmd)
	}
	r.Reviewing = err == nil
	return ShowAgain, err
}

// Redisplay is the action that only shows the page with the posted fields, for example to go back from a review.
func Redisplay(*Request) (string, error) { return ShowAgain, nil }

// OptionalNumber returns the whole number in a posted field, or 0 if the field is empty.
func (r *Request) OptionalNumber(name string) (int, error) {
	n, ok := parse.Int[int32](cmp.Or(r.Typed(name), "0"))
	if !ok || n < 0 {
		return 0, reason.New("request/number", name, r.Typed(name))
	}
	return int(n), nil
}

// Field is one submitted value of a form.
type Field struct{ Name, Value string }

// PostedVersion returns the version that the submitted form edits.
func PostedVersion(r *Request) (base []record.ID, err error) {
	for _, named := range strings.Fields(r.PostFormValue("base")) {
		edit, err := record.ParseID(named)
		if err != nil {
			return nil, reason.New("request/field", "base")
		}
		base = append(base, edit)
	}
	return base, nil
}

// FormatVersion formats a version as the value of a form field. See [PostedVersion].
func FormatVersion(version []record.ID) string {
	all := make([]string, len(version))
	for i, id := range version {
		all[i] = id.String()
	}
	return strings.Join(all, " ")
}

// IgnoreUnchanged returns err, unless it says that there was nothing to save.
func IgnoreUnchanged(err error) error {
	if err != nil && api.AsError(err).Code == "document/nothing-changed" {
		return nil
	}
	return err
}

// WasIn is like [Frame.Was] for a page with several forms. It returns before unless the action do was posted.
func (f Frame) WasIn(do, field, before string) string {
	if f.Form.Get("do") == do {
		return f.Form.Get(field)
	}
	return before
}

// Reviews reports whether the page is the review of a posted form.
func (f Frame) Reviews() bool { return f.Form.Get("do") == "look" }

// FilledFields returns the posted fields whose names have a prefix and that are not empty, without that prefix.
func (r *Request) FilledFields(prefix string) (all []Field) {
	for _, f := range r.PostedFields() {
		if name, ok := strings.CutPrefix(f.Name, prefix); ok && strings.TrimSpace(f.Value) != "" {
			all = append(all, Field{name, strings.TrimSpace(f.Value)})
		}
	}
	return all
}

// TypedLines returns the lines of a posted field that are not blank, without surrounding space.
func (r *Request) TypedLines(field string) (lines []string) {
	for line := range strings.Lines(r.Typed(field)) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// InputFields is like [Request.PostedFields] without the action and the token, for a review that has its own.
func (r *Request) InputFields() []Field {
	return slices.DeleteFunc(r.PostedFields(), func(f Field) bool { return f.Name == "do" || f.Name == TokenField })
}
