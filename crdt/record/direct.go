package record

import (
	"encoding"
	"encoding/binary"
	"math"
	"reflect"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"coop/crdt/lazy"
)

// The library decodes leniently, so a strict result needs a second pass that encodes the value again. The direct
// decoder reads deterministic CBOR in one pass. It only ever accepts: whatever it cannot read, or finds wrong, goes to
// the library, which defines what is valid and words the error.

// The major types of CBOR (RFC 8949, 3.1), and the encodings of the booleans.
const (
	majorUnsigned = iota << 5
	majorNegative
	majorBytes
	majorText
	majorArray

	majorMask = 7 << 5

	encodedFalse, encodedTrue = 0xf4, 0xf5
)

// maxNesting is the deepest nesting of arrays that is accepted.
const maxNesting = 16

// input is what remains to be decoded.
type input struct {
	rest  []byte
	rules int64 // see [UnmarshalFields]
}

// head reads the shortest encoding of a number with a major type.
func (in *input) head(major byte) (n uint64, ok bool) {
	b := in.rest
	if len(b) == 0 || b[0]&majorMask != major {
		return 0, false
	}
	size := 1
	least := uint64(0)
	switch info := b[0] &^ majorMask; {
	case info < 24:
		n = uint64(info)
	case info == 24 && len(b) >= 2:
		n = uint64(b[1])
		size = 2
		least = 24
	case info == 25 && len(b) >= 3:
		n = uint64(binary.BigEndian.Uint16(b[1:]))
		size = 3
		least = 1 << 8
	case info == 26 && len(b) >= 5:
		n = uint64(binary.BigEndian.Uint32(b[1:]))
		size = 5
		least = 1 << 16
	case info == 27 && len(b) >= 9:
		n = binary.BigEndian.Uint64(b[1:])
		size = 9
		least = 1 << 32
	default:
		return 0, false
	}
	in.rest = b[size:]
	return n, n >= least
}

// length reads the length of a string or an array, each of whose elements takes at least a byte.
func (in *input) length(major byte) (int, bool) {
	n, ok := in.head(major)
	tooManyElements := major == majorArray && n > MaxBodyLen
	return int(n), ok && n <= uint64(len(in.rest)) && !tooManyElements
}

// content reads a string, and returns a part of the input.
func (in *input) content(major byte) (b []byte, ok bool) {
	n, ok := in.length(major)
	if ok {
		b, in.rest = in.rest[:n], in.rest[n:]
	}
	return b, ok
}

// A decodeFunc reads a value of one type into v, which is zero and addressable.
type decodeFunc func(in *input, v reflect.Value) bool

// The decodeFunc of each type, for [Unmarshal] and for [UnmarshalFields].
var (
	plainDecoderOf  = lazy.Func(func(t reflect.Type) decodeFunc { return plainDecoder(t, 0) })
	fieldsDecoderOf = lazy.Func(func(t reflect.Type) decodeFunc { return fieldsDecoder(t, 0) })
)

// decodeDirectly tries to decode all of b into the zero value that target points to. If it fails, that is still zero.
func decodeDirectly(b []byte, target any, asFields bool, rules int64) bool {
	decoderOf := plainDecoderOf
	if asFields {
		decoderOf = fieldsDecoderOf
	}
	in := input{b, rules}
	if !in.decode(target, decoderOf) {
		return false
	}
	if len(in.rest) > 0 {
		reflect.ValueOf(target).Elem().SetZero()
		return false
	}
	return true
}

// decode is like [decodeDirectly] for the next value of the input.
func (in *input) decode(target any, decoderOf func(reflect.Type) decodeFunc) bool {
	p := reflect.ValueOf(target)
	if p.Kind() != reflect.Pointer || p.IsNil() || !p.Elem().IsZero() {
		return false
	}
	v := p.Elem()
	if decoderOf(v.Type())(in, v) {
		return true
	}
	v.SetZero()
	return false
}

func decline(*input, reflect.Value) bool { return false }

// plainDecoder returns the decoder for values that are encoded by [Marshal], within depth arrays.
func plainDecoder(t reflect.Type, depth int) decodeFunc {
	implements := reflect.PointerTo(t).Implements
	switch {
	case t == reflect.TypeFor[ID](), t == reflect.TypeFor[Key](), t == reflect.TypeFor[Sig]():
		return decodeByteArray
	case t == reflect.TypeFor[Bytes]():
		return decodeByteString
	case implements(reflect.TypeFor[cbor.Marshaler]()), implements(reflect.TypeFor[cbor.Unmarshaler]()),
		implements(reflect.TypeFor[encoding.BinaryMarshaler]()),
		implements(reflect.TypeFor[encoding.BinaryUnmarshaler]()):
		return libraryDecoder(t)
	}
	switch t.Kind() {
	case reflect.Bool:
		return decodeBool
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return decodeInt
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return decodeUint
	case reflect.String:
		return decodeText
	case reflect.Array:
		if t.Elem() == reflect.TypeFor[byte]() {
			return decodeByteArray
		}
	case reflect.Slice:
		if t.Elem() == reflect.TypeFor[byte]() {
			return decodeBytes
		} else if t.Elem().Kind() != reflect.Uint8 && depth < maxNesting {
			return sliceDecoder(plainDecoder(t.Elem(), depth+1))
		}
	case reflect.Struct:
		if depth < maxNesting {
			return structDecoder(t, depth+1)
		}
	}
	return decline
}

// libraryDecoder returns the decoder for a type with its own encoding. It reads only strings of bytes, whose end it
// can find.
func libraryDecoder(t reflect.Type) decodeFunc {
	if t.Kind() != reflect.String {
		return decline
	}
	return func(in *input, v reflect.Value) bool {
		all := in.rest
		_, ok := in.content(majorBytes)
		return ok && unmarshalByLibrary(all[:len(all)-len(in.rest)], v.Addr().Interface()) == nil
	}
}

func decodeBool(in *input, v reflect.Value) bool {
	if len(in.rest) == 0 || (in.rest[0] != encodedFalse && in.rest[0] != encodedTrue) {
		return false
	}
	v.SetBool(in.rest[0] == encodedTrue)
	in.rest = in.rest[1:]
	return true
}

func decodeInt(in *input, v reflect.Value) bool {
	major := byte(majorUnsigned)
	flip := int64(0)
	if len(in.rest) > 0 && in.rest[0]&majorMask == majorNegative {
		major = majorNegative
		flip = -1
	}
	n, ok := in.head(major)
	v.SetInt(int64(n) ^ flip)
	return ok && n <= math.MaxInt64 && v.Int() == int64(n)^flip
}

func decodeUint(in *input, v reflect.Value) bool {
	n, ok := in.head(majorUnsigned)
	v.SetUint(n)
	return ok && v.Uint() == n
}

func decodeText(in *input, v reflect.Value) bool {
	b, ok := in.content(majorText)
	v.SetString(string(b))
	return ok && utf8.Valid(b)
}

func decodeByteString(in *input, v reflect.Value) bool {
	b, ok := in.content(majorBytes)
	v.SetString(string(b))
	return ok
}

func decodeBytes(in *input, v reflect.Value) bool {
	b, ok := in.content(majorBytes)
	v.SetBytes(append(make([]byte, 0, len(b)), b...))
	return ok
}

func decodeByteArray(in *input, v reflect.Value) bool {
	b, ok := in.content(majorBytes)
	return ok && len(b) == v.Len() && copy(v.Bytes(), b) == len(b)
}

func sliceDecoder(element decodeFunc) decodeFunc {
	return func(in *input, v reflect.Value) bool {
		n, ok := in.length(majorArray)
		if !ok {
			return false
		}
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			if !element(in, v.Index(i)) {
				return false
			}
		}
		return true
	}
}

// structDecoder returns the decoder for a struct that is tagged as an array, and has no other options
// than fields that are left out.
func structDecoder(t reflect.Type, depth int) decodeFunc {
	if blank, ok := t.FieldByName("_"); !ok || len(blank.Index) > 1 || blank.Tag.Get("cbor") != ",toarray" {
		return decline
	}
	var indexes []int
	var decoders []decodeFunc
	for i := range t.NumField() {
		switch f := t.Field(i); {
		case f.Name == "_", f.Tag.Get("cbor") == "-":
		case f.Anonymous || f.Tag.Get("cbor") != "" || f.Tag.Get("json") != "":
			return decline
		case f.IsExported():
			indexes = append(indexes, i)
			decoders = append(decoders, plainDecoder(f.Type, depth))
		}
	}
	return func(in *input, v reflect.Value) bool {
		n, ok := in.length(majorArray)
		ok = ok && n == len(indexes)
		for i := 0; ok && i < n; i++ {
			ok = decoders[i](in, v.Field(indexes[i]))
		}
		return ok
	}
}

// fieldsDecoder is like [plainDecoder] for values that are encoded by [MarshalFields].
func fieldsDecoder(t reflect.Type, depth int) decodeFunc {
	fields := numberedFields(t)
	switch {
	case fields == nil && elementFields(t) == nil:
		return plainDecoder(t, depth)
	case depth+2 > maxNesting:
		return decline
	case fields == nil:
		return sliceDecoder(fieldsDecoder(t.Elem(), depth+1))
	}
	decoders := make([]decodeFunc, len(fields))
	for i, f := range fields {
		decoders[i] = fieldsDecoder(t.Field(f.index).Type, depth+2)
	}
	return func(in *input, v reflect.Value) bool {
		n, ok := in.length(majorArray)
		for next := 0; ok && n > 0; n, next = n-1, next+1 {
			pair, isArray := in.head(majorArray)
			number, isNumber := in.head(majorUnsigned)
			for next < len(fields) && uint64(fields[next].number) != number {
				next++
			}
			isPair := isArray && pair == 2 && isNumber
			isKnown := next < len(fields) && fields[next].since <= in.rules
			if !isPair || !isKnown {
				return false
			}
			value := v.Field(fields[next].index)
			ok = decoders[next](in, value) && !isEmpty(value)
		}
		return ok
	}
}
