package record

import (
	"bytes"
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"coop/crdt/lazy"
)

// A field list encodes a struct so that later rules can add fields to it:
//
//	fields = [[number: u32, value]]
//
// Numbers ascend, and zero values are omitted. A struct is encoded in this way if its fields have
// tags such as `field:"1"`, or `field:"9,since=3"` for a field that rules version 3 added. Fields
// without a tag are left out. Nested structs and slices of them follow the same rule, and any other
// value is encoded as by [Marshal].

// MarshalFields encodes the struct v as a field list.
func MarshalFields(v any) []byte { return Marshal(toFieldList(reflect.Indirect(reflect.ValueOf(v)))) }

// AppendField adds a field to an encoded field list, whose numbers must all be lower.
func AppendField(list []byte, number uint32, value any) ([]byte, error) {
	var fields []cbor.RawMessage
	if err := decMode.Unmarshal(list, &fields); err != nil {
		return nil, err
	}
	return Marshal(append(fields, Marshal([2]any{number, value}))), nil
}

// UnmarshalFields decodes a field list into the zero struct that v points to. It accepts only the
// bytes that [MarshalFields] would produce, and no field that is newer than the given rules version.
func UnmarshalFields(b []byte, v any, rules int64) error {
	if decodeDirectly(b, v, true, rules) {
		return nil
	}
	return unmarshalFieldsByLibrary(b, v, rules)
}

func unmarshalFieldsByLibrary(b []byte, v any, rules int64) error {
	if err := decodeValue(b, reflect.ValueOf(v).Elem(), rules); err != nil {
		return err
	}
	if !bytes.Equal(MarshalFields(v), b) {
		return errEncoding
	}
	return nil
}

// numberedField is a struct field with a "field" tag.
type numberedField struct {
	index  int
	number uint32
	since  int64 // the first rules version that has it, or 0
}

// numberedFields returns the tagged fields of t, or nil if t is not a struct with any. It panics if
// a tag is malformed or the numbers do not ascend.
var numberedFields = lazy.Func(readFieldTags)

func readFieldTags(t reflect.Type) (all []numberedField) {
	if t.Kind() != reflect.Struct {
		return nil
	}
	for i := range t.NumField() {
		tag, ok := t.Field(i).Tag.Lookup("field")
		if !ok {
			continue
		}
		number, version, added := strings.Cut(tag, ",since=")
		n, err := strconv.ParseUint(number, 10, 32)
		f := numberedField{index: i, number: uint32(n)}
		if err == nil && added {
			f.since, err = strconv.ParseInt(version, 10, 64)
		}
		if err != nil || (len(all) > 0 && f.number <= all[len(all)-1].number) {
			panic(fmt.Sprintf("record: bad field tag %q in %v", tag, t))
		}
		all = append(all, f)
	}
	return all
}

// elementFields is [numberedFields] for the elements of a slice type.
func elementFields(t reflect.Type) []numberedField {
	if t.Kind() != reflect.Slice {
		return nil
	}
	return numberedFields(t.Elem())
}

// toFieldList returns the value that [Marshal] must encode for v.
func toFieldList(v reflect.Value) any {
	if fields := numberedFields(v.Type()); fields != nil {
		return toPairs(v, fields)
	}
	fields := elementFields(v.Type())
	if fields == nil {
		return v.Interface()
	}
	items := make([]any, v.Len())
	for i := range items {
		items[i] = toPairs(v.Index(i), fields)
	}
	return items
}

func toPairs(v reflect.Value, fields []numberedField) [][2]any {
	pairs := make([][2]any, 0, len(fields))
	for _, f := range fields {
		if value := v.Field(f.index); !isEmpty(value) {
			pairs = append(pairs, [2]any{f.number, toFieldList(value)})
		}
	}
	return pairs
}

// isEmpty is like [reflect.Value.IsZero], but does not tell an empty slice from nil.
func isEmpty(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Slice:
		return v.Len() == 0
	case reflect.Struct:
		for i := range v.NumField() {
			if !isEmpty(v.Field(i)) {
				return false
			}
		}
		return true
	}
	return v.IsZero()
}

// encodedField is one entry of a field list.
type encodedField struct {
	_      struct{} `cbor:",toarray"`
	Number uint32
	Value  cbor.RawMessage
}

func decodeValue(b []byte, v reflect.Value, rules int64) error {
	if fields := numberedFields(v.Type()); fields != nil {
		var list []encodedField
		if err := decMode.Unmarshal(b, &list); err != nil {
			return err
		}
		return decodeFields(list, v, fields, rules)
	}
	fields := elementFields(v.Type())
	if fields == nil {
		return decMode.Unmarshal(b, v.Addr().Interface())
	}
	var lists [][]encodedField
	if err := decMode.Unmarshal(b, &lists); err != nil {
		return err
	}
	v.Set(reflect.MakeSlice(v.Type(), len(lists), len(lists)))
	for i, list := range lists {
		if err := decodeFields(list, v.Index(i), fields, rules); err != nil {
			return err
		}
	}
	return nil
}

func decodeFields(list []encodedField, v reflect.Value, fields []numberedField, rules int64) error {
	for _, e := range list {
		for len(fields) > 0 && fields[0].number < e.Number {
			fields = fields[1:]
		}
		if len(fields) == 0 || fields[0].number != e.Number || fields[0].since > rules {
			return fmt.Errorf("field %d is unknown or out of order", e.Number)
		}
		if err := decodeValue(e.Value, v.Field(fields[0].index), rules); err != nil {
			return err
		}
		fields = fields[1:]
	}
	return nil
}
