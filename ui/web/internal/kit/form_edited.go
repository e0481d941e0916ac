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
func (v *Request) Edited(field string) *string {
	original := originalPrefix + field
	if !v.PostForm.Has(field) || (v.PostForm.Has(original) && v.Typed(field) == v.Typed(original)) {
		return nil
	}
	return new(v.Typed(field))
}

// EditedText is like [Request.Edited], and returns "" for a field that was not edited.
func (v *Request) EditedText(field string) string { return *cmp.Or(v.Edited(field), new("")) }

// EditedOptions is like [Request.Edited] for checkboxes that share a name. It returns those that are checked.
func (v *Request) EditedOptions(field string) *[]string {
	original, known := v.PostForm[originalPrefix+field]
	original = slices.DeleteFunc(slices.Clone(original), func(option string) bool { return option == "" })
	if known && slices.Equal(v.PostForm[field], original) {
		return nil
	}
	return new(append([]string{}, v.PostForm[field]...))
}

// EditedCheckbox is like [Request.EditedOptions] for one checkbox.
func (v *Request) EditedCheckbox(field string) *bool {
	if v.EditedOptions(field) == nil {
		return nil
	}
	return new(v.Typed(field) != "")
}

// MarkEdited makes all fields count as edited, for a form that starts with suggestions instead of saved values.
func (v *Request) MarkEdited() {
	maps.DeleteFunc(v.PostForm, func(name string, _ []string) bool { return strings.HasPrefix(name, originalPrefix) })
}
