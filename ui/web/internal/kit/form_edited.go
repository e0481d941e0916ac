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

// EditedOption reports whether one of the checkboxes that share a name was checked or unchecked.
func (r *Request) EditedOption(field, option string) bool {
	original, known := r.PostForm[originalPrefix+field]
	return !known || slices.Contains(original, option) != slices.Contains(r.PostForm[field], option)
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

// EditTogether makes some fields count as edited if any of them is. They give each other meaning, as a price and its
// unit do, so the command must get all of them as the form showed them.
func (r *Request) EditTogether(fields ...string) {
	if slices.ContainsFunc(fields, r.isEdited) {
		for _, field := range fields {
			delete(r.PostForm, originalPrefix+field)
		}
	}
}

// isEdited reports whether the form has an input of any type whose value differs from the one that it started with.
func (r *Request) isEdited(field string) bool {
	if len(r.PostForm[field]) == 1 && len(r.PostForm[originalPrefix+field]) == 1 {
		return r.Edited(field) != nil
	}
	return (r.PostForm.Has(field) || r.PostForm.Has(originalPrefix+field)) && r.EditedOptions(field) != nil
}
