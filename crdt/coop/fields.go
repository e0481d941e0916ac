package coop

import (
	"fmt"
	"reflect"
	"strings"

	"coop/crdt/record"
)

// Field is something that a record says, as it was signed: amounts in minor units, times in unix milliseconds.
type Field struct {
	Name string // as PROTOCOL.md has it; of what stands in a list, with its place from 1 on: "accepts/1/max"
	// a record.ID or record.Key, other bytes, a text, a number or a truth; nil where nothing is named or listed
	Value any
}

// Fields returns all that the body of a record says, in its order. There are none where it has no body, or one that
// this version cannot read.
func Fields(r *record.Record) []Field {
	of := kinds[r.Kind].body
	if of == nil {
		return nil
	}
	body := reflect.New(reflect.TypeOf(of))
	if record.Unmarshal(r.Body, body.Interface()) != nil {
		return nil
	}
	return fieldsOf(nil, "", body.Elem())
}

func fieldsOf(all []Field, name string, v reflect.Value) []Field {
	value := v.Interface()
	_, names := value.(interface{ Short() string }) // an id or a key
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
	}
	return append(all, Field{name, value})
}

func partsOf(all []Field, name string, v reflect.Value) []Field {
	for i := range v.NumField() {
		switch part := v.Type().Field(i); {
		case part.Name == "_":
		case part.Anonymous: // its parts are encoded as if they stood here
			all = partsOf(all, name, v.Field(i))
		default:
			all = fieldsOf(all, joinPath(name, protocolName(part.Name)), v.Field(i))
		}
	}
	return all
}

func joinPath(name, part string) string { return strings.TrimPrefix(name+"/"+part, "/") }

// written is how PROTOCOL.md writes the name of a field.
func protocolName(name string) string {
	if name == strings.ToUpper(name) {
		return strings.ToLower(name)
	}
	return strings.ToLower(name[:1]) + name[1:]
}
