package coop

import (
	"fmt"
	"reflect"
	"strings"

	"coop/crdt/internal/consent"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Field is one value in a record's body, as signed. Amounts are in minor units and
// times in Unix milliseconds.
type Field struct {
	Name string // its path in PROTOCOL.md's terms, with indexes from 1: "accepts/1/max"
	// Value is a [record.ID], [record.Key], byte slice, string, integer or bool.
	// It is nil for a zero ID or key, or an empty list.
	Value any
}

// Fields flattens a record's body into its fields, in order. It returns nil if
// there is no body or this version cannot decode it.
func Fields(r *record.Record) []Field {
	if act, owner := Unwrap(r); act != r {
		return append([]Field{{"owner", owner}, {"kind", act.Kind}}, Fields(act)...)
	}
	of := kinds[r.Kind].body
	if of == nil {
		return nil
	}
	body := reflect.New(reflect.TypeOf(of))
	decode := record.Unmarshal
	if kinds[r.Kind].since > 1 {
		decode = func(b []byte, v any) error { return record.UnmarshalFields(b, v, member.Rules) }
	}
	if decode(r.Body, body.Interface()) != nil {
		return nil
	}
	return fieldsOf(nil, "", body.Elem())
}

func fieldsOf(all []Field, name string, v reflect.Value) []Field {
	value := v.Interface()
	_, names := value.(interface{ Short() string }) // whether it is an ID or a key
	switch kind := v.Kind(); {
	case kind == reflect.Struct:
		return partsOf(all, name, v)
	case kind == reflect.Slice && v.Len() == 0, kind == reflect.Array && v.IsZero():
		value = nil
	case kind == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8:
		for i := range v.Len() {
			all = fieldsOf(all, joinPath(name, fmt.Sprint(i+1)), v.Index(i))
		}
		return all
	case kind == reflect.Array && !names:
		value = v.Bytes()
	case v.Type() == reflect.TypeFor[consent.Shown](), name == "base" && kind == reflect.String:
		value = []byte(v.String())
	}
	return append(all, Field{name, value})
}

func partsOf(all []Field, name string, v reflect.Value) []Field {
	for i := range v.NumField() {
		switch part := v.Type().Field(i); {
		case part.Name == "_":
		case strings.Contains(part.Tag.Get("field"), ",since=") && v.Field(i).IsZero():
			// A record from before the field existed keeps the fields that it had.
		case part.Anonymous: // embedded fields are encoded inline
			all = partsOf(all, name, v.Field(i))
		default:
			all = fieldsOf(all, joinPath(name, protocolName(part)), v.Field(i))
		}
	}
	return all
}

func joinPath(name, part string) string { return strings.TrimPrefix(name+"/"+part, "/") }

// protocolName returns a field's name in PROTOCOL.md. That follows from its Go name, unless the tag "name" gives it.
func protocolName(f reflect.StructField) string {
	if tagged := f.Tag.Get("name"); tagged != "" {
		return tagged
	}
	name := f.Name
	if name == strings.ToUpper(name) {
		return strings.ToLower(name)
	}
	return strings.ToLower(name[:1]) + name[1:]
}
