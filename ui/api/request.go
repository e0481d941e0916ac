package api

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"reflect"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/market"
)

// maxRequestBytes limits a request body, unless its route has [Route.MaxBytes]. It allows for a 15 MB file in base64.
const maxRequestBytes = 21 << 20

// readBody reads a request body up to its limit.
func readBody(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	limit := cmp.Or(bodyLimits[r.URL.Path], maxRequestBytes)
	b, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if err != nil {
		return nil, UnreadableRequest(err)
	}
	return b, nil
}

// UnreadableRequest returns the error for a request whose body could not be read
// because of err. It names the limit if the body exceeded an [http.MaxBytesReader].
func UnreadableRequest(err error) error {
	if long := (*http.MaxBytesError)(nil); errors.As(err, &long) {
		err = reason.New("request/too-large", long.Limit>>20)
	}
	return reason.New("request/unreadable", err)
}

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

// checkNoLostCharacters refuses a command with U+FFFD in its text. The character stands for one that a wrong encoding
// has destroyed, and a signed record could never be corrected. Listings from a previous co-op are copied as they are.
func checkNoLostCharacters(request any) error {
	_, isCommand := request.(command.Command)
	if _, isCopy := request.(*market.BringListings); !isCommand || isCopy {
		return nil
	}
	if word := findLostCharacter(reflect.ValueOf(request)); word != "" {
		return reason.New("text/lost-character", text.Begin(strings.ReplaceAll(word, "\ufffd", "?"), 40))
	}
	return nil
}

// findLostCharacter returns the first word with U+FFFD among the strings in v, or "".
func findLostCharacter(v reflect.Value) (word string) {
	switch v.Kind() {
	case reflect.String:
		for word := range strings.FieldsSeq(v.String()) {
			if strings.Contains(word, "\ufffd") {
				return word
			}
		}
	case reflect.Pointer:
		return findLostCharacter(v.Elem())
	case reflect.Struct:
		for i := 0; i < v.NumField() && word == ""; i++ {
			word = findLostCharacter(v.Field(i))
		}
	case reflect.Slice:
		for i := 0; i < v.Len() && word == "" && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			word = findLostCharacter(v.Index(i))
		}
	case reflect.Map:
		for entries := v.MapRange(); entries.Next() && word == ""; {
			word = findLostCharacter(entries.Value())
		}
	}
	return word
}

// encodeQuery encodes a request as a query string. Its fields must be strings, integers, booleans or string slices.
func encodeQuery(request any) string {
	q := url.Values{}
	eachField(reflect.ValueOf(request), func(name string, v reflect.Value) error {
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
func decodeQuery(q url.Values, request any) error {
	err := eachField(reflect.ValueOf(request).Elem(), func(name string, v reflect.Value) error {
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
