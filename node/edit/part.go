package edit

import (
	"bytes"
	"crypto/sha256"
	"maps"
	"reflect"
	"slices"
	"strings"

	"coop/crdt/record"
)

// whole is the name of the part that stands for all of a thing. An act changes it if it adds the thing.
const whole = ""

// partHashLen is the length of the hash of an old value. It only has to tell honest values apart.
const partHashLen = 8

// part returns the declaration of a part, and the key if it is an entry of a map. It reports false for a name that
// another version of the program has signed.
func (t *Any) part(name string) (p Part[any], entry string, known bool) {
	field, entry, _ := strings.Cut(name, "/")
	for _, p := range t.of.Parts {
		if p.Fields[0] == field {
			return p, entry, true
		}
	}
	return p, "", false
}

// partNames returns the parts that any of the values has, in the order of their declaration.
func (t *Any) partNames(values ...any) (names []string) {
	for _, p := range t.of.Parts {
		field := p.Fields[0]
		if t.field(values[0], field).Kind() != reflect.Map {
			names = append(names, field)
			continue
		}
		entries := map[string]bool{}
		for _, value := range values {
			for key := range t.field(value, field).Seq() {
				entries[Entry(field, key.String())] = true
			}
		}
		names = append(names, slices.Sorted(maps.Keys(entries))...)
	}
	return names
}

// contents returns the values of a part's fields. A map's name alone stands for all its entries.
func (t *Any) contents(value any, name string) (all []any) {
	p, entry, _ := t.part(name)
	for _, field := range p.Fields {
		content := t.field(value, field)
		if content.Kind() == reflect.Map && name != field {
			content = content.MapIndex(reflect.ValueOf(entry))
		}
		if content.IsValid() && !isEmpty(content) {
			all = append(all, content.Interface())
		} else {
			all = append(all, nil)
		}
	}
	return all
}

func (t *Any) field(value any, name string) reflect.Value {
	return reflect.ValueOf(value).FieldByIndex(t.indexes[name])
}

// withText returns a copy of value with another string in a field.
func (t *Any) withText(value any, field, text string) any {
	out := reflect.New(t.valueType).Elem()
	out.Set(reflect.ValueOf(value))
	out.FieldByIndex(t.indexes[field]).SetString(text)
	return out.Interface()
}

func isEmpty(v reflect.Value) bool {
	if v.Kind() == reflect.Slice || v.Kind() == reflect.Map {
		return v.Len() == 0
	}
	return v.IsZero()
}

// same reports whether two values agree in a part. It compares encodings, in which an empty list equals nil.
func (t *Any) same(a, b any, name string) bool {
	first, second := t.contents(a, name), t.contents(b, name)
	return reflect.DeepEqual(first, second) || bytes.Equal(record.Marshal(first), record.Marshal(second))
}

// differences returns the parts in which two values differ.
func (t *Any) differences(a, b any) []string {
	return slices.DeleteFunc(t.partNames(a, b), func(name string) bool { return t.same(a, b, name) })
}

// hash identifies a part's value together with what gives it its meaning. That of the [whole] is empty for a thing
// that does not exist.
func (t *Any) hash(value any, exists bool, name string) []byte {
	var all []any
	switch p, _, _ := t.part(name); {
	case name == whole && !exists:
		return nil
	case name == whole:
		for _, p := range t.of.Parts {
			all = append(all, t.contents(value, p.Fields[0]))
		}
	default:
		all = t.contents(value, name)
		for _, other := range p.With {
			all = append(all, t.contents(value, other))
		}
	}
	sum := sha256.Sum256(record.Marshal(all))
	return sum[:partHashLen]
}

// combine returns edited with the present value in every part other than the named ones.
func (t *Any) combine(edited, present any, names []string) any {
	if slices.Contains(names, whole) {
		return edited
	}
	out := reflect.New(t.valueType).Elem()
	out.Set(reflect.ValueOf(edited))
	for _, p := range t.of.Parts {
		for _, field := range p.Fields {
			mine, theirs := out.FieldByIndex(t.indexes[field]), t.field(present, field)
			if mine.Kind() == reflect.Map {
				mine.Set(combineEntries(field, mine, theirs, names))
			} else if !slices.Contains(names, p.Fields[0]) {
				mine.Set(theirs)
			}
		}
	}
	return out.Interface()
}

// combineEntries is [Any.combine] for the map in one field.
func combineEntries(field string, edited, present reflect.Value, names []string) reflect.Value {
	out := reflect.MakeMap(edited.Type())
	for key, value := range present.Seq2() {
		out.SetMapIndex(key, value)
	}
	for _, name := range names {
		if entry, ok := strings.CutPrefix(name, field+"/"); ok {
			key := reflect.ValueOf(entry)
			out.SetMapIndex(key, edited.MapIndex(key)) // which deletes an entry that the edit lacks
		}
	}
	return out
}

// overlap reports whether a change of the part a clashes with one of b, which may give it its meaning.
func (t *Any) overlap(a, b string) bool {
	p, _, _ := t.part(a)
	other, _, _ := strings.Cut(b, "/")
	return a == b || a == whole || b == whole || slices.Contains(p.With, other)
}
