package api

import (
	"bytes"
	"encoding/json"
	"net/url"
	"reflect"
	"strconv"
	"strings"

	"coop/crdt/reason"
)

// decodeStrict decodes JSON and rejects unknown fields and damaged text. Empty input leaves into unchanged.
func decodeStrict(b []byte, into any) error {
	if len(b) == 0 {
		return nil
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return reason.New("request/json", err)
	}
	return checkNoLostCharacters(into)
}

// encodeQuery encodes a request as a query string. Its fields must be strings, integers, booleans or string slices.
func encodeQuery(question any) string {
	q := url.Values{}
	eachField(reflect.ValueOf(question), func(name string, v reflect.Value) error {
		switch {
		case v.IsZero():
		case v.Kind() == reflect.Slice:
			q[name] = v.Interface().([]string)
		case v.Kind() == reflect.Bool:
			q.Set(name, "1")
		case v.CanInt():
			q.Set(name, strconv.FormatInt(v.Int(), 10))
		default:
			q.Set(name, v.String())
		}
		return nil
	})
	return q.Encode()
}

// decodeQuery is the inverse of [encodeQuery]. It rejects unknown parameters and malformed numbers.
func decodeQuery(q url.Values, question any) error {
	err := eachField(reflect.ValueOf(question).Elem(), func(name string, v reflect.Value) error {
		given, ok := q[name]
		delete(q, name)
		switch {
		case !ok:
		case v.Kind() == reflect.Slice:
			v.Set(reflect.ValueOf(given))
		case v.Kind() == reflect.Bool:
			v.SetBool(given[0] != "" && given[0] != "0" && given[0] != "false")
		case v.CanInt():
			n, err := strconv.ParseInt(given[0], 10, 32)
			if err != nil {
				return reason.New("request/number", name, given[0])
			}
			v.SetInt(n)
		default:
			v.SetString(given[0])
		}
		return nil
	})
	for name := range q {
		return reason.New("request/field", name)
	}
	return err
}

// eachField calls do with the JSON name and value of each field of a struct, including embedded fields.
func eachField(v reflect.Value, do func(name string, field reflect.Value) error) error {
	for i := range v.NumField() {
		field := v.Type().Field(i)
		var err error
		if field.Anonymous {
			err = eachField(v.Field(i), do)
		} else {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			err = do(name, v.Field(i))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
