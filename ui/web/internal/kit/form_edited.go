package kit

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// originalPrefix starts the name of a hidden field with the value that another field had when its form was opened.
const originalPrefix = "was-"

// Edited returns a posted field if it differs from the value that its form started with. A form that was open for long
// thus keeps what someone changed meanwhile. See [FormInput.Editing].
func (r *Request) Edited(field string) *string {
	original := originalPrefix + field
	if !r.PostForm.Has(field) || (r.PostForm.Has(original) && r.Typed(field) == r.Typed(original)) {
		return nil
	}
	return new(r.Typed(field))
}

// EditedText is like [Request.Edited], and returns "" for a field that was not edited.
func (r *Request) EditedText(field string) string { return *cmp.Or(r.Edited(field), new("")) }

// EditedOptions is like [Request.Edited] for checkboxes that share a name. It returns those that are checked.
func (r *Request) EditedOptions(field string) *[]string {
	original, known := r.PostForm[originalPrefix+field]
	original = slices.DeleteFunc(slices.Clone(original), func(option string) bool { return option == "" })
	if known && slices.Equal(r.PostForm[field], original) {
		return nil
	}
	return new(append([]string{}, r.PostForm[field]...))
}

// EditedCheckbox is like [Request.EditedOptions] for one checkbox.
func (r *Request) EditedCheckbox(field string) *bool {
	if r.EditedOptions(field) == nil {
		return nil
	}
	return new(r.Typed(field) != "")
}

// MarkEdited makes all fields count as edited, for a form that starts with suggestions instead of saved values.
func (r *Request) MarkEdited() {
	maps.DeleteFunc(r.PostForm, func(name string, _ []string) bool { return strings.HasPrefix(name, originalPrefix) })
}
