// Package bencode reads and writes the encoding of BitTorrent's messages (BEP 3). A value is an int64, a string, a
// []any or a [Dict].
package bencode

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// maxDepth limits nesting. A message of the DHT has three levels.
const maxDepth = 8

// A Dict is a dictionary. Its getters return the zero value for a key that is missing or has another type.
type Dict map[string]any

// Int returns the integer under key.
func (d Dict) Int(key string) int64 {
	v, _ := d[key].(int64)
	return v
}

// Text returns the string under key.
func (d Dict) Text(key string) string {
	v, _ := d[key].(string)
	return v
}

// Dict returns the dictionary under key.
func (d Dict) Dict(key string) Dict {
	v, _ := d[key].(Dict)
	return v
}

// Append appends the encoding of v to b. It panics if v is not a value.
func Append(b []byte, v any) []byte {
	switch v := v.(type) {
	case int64:
		return fmt.Appendf(b, "i%de", v)
	case string:
		return fmt.Appendf(b, "%d:%s", len(v), v)
	case []any:
		b = append(b, 'l')
		for _, item := range v {
			b = Append(b, item)
		}
	case Dict:
		b = append(b, 'd')
		for _, key := range slices.Sorted(maps.Keys(v)) {
			b = Append(Append(b, key), v[key])
		}
	default:
		panic(fmt.Sprintf("bencode: cannot encode a %T", v))
	}
	return append(b, 'e')
}

var errMalformed = errors.New("bencode: malformed dictionary")

// Parse decodes a dictionary that fills b. The result does not refer to b. Keys may be in any order, because some
// programs send them so.
func Parse(b []byte) (Dict, error) {
	p := parser{rest: string(b)}
	v, ok := p.value(maxDepth)
	d, isDict := v.(Dict)
	if !ok || !isDict || p.rest != "" {
		return nil, errMalformed
	}
	return d, nil
}

type parser struct{ rest string }

// skip consumes prefix, and reports whether it was there.
func (p *parser) skip(prefix string) (found bool) {
	p.rest, found = strings.CutPrefix(p.rest, prefix)
	return found
}

func (p *parser) value(depth int) (v any, ok bool) {
	switch {
	case depth == 0:
		return nil, false
	case p.skip("i"):
		return p.number("e")
	case p.skip("l"):
		return p.list(depth - 1)
	case p.skip("d"):
		return p.dict(depth - 1)
	}
	return p.text()
}

func (p *parser) number(end string) (int64, bool) {
	digits, rest, found := strings.Cut(p.rest, end)
	n, err := strconv.ParseInt(digits, 10, 64)
	p.rest = rest
	return n, found && err == nil
}

func (p *parser) text() (string, bool) {
	n, ok := p.number(":")
	if !ok || n < 0 || n > int64(len(p.rest)) {
		return "", false
	}
	s := p.rest[:n]
	p.rest = p.rest[n:]
	return s, true
}

func (p *parser) list(depth int) (list []any, ok bool) {
	for !p.skip("e") {
		v, ok := p.value(depth)
		if !ok {
			return nil, false
		}
		list = append(list, v)
	}
	return list, true
}

func (p *parser) dict(depth int) (Dict, bool) {
	d := Dict{}
	for !p.skip("e") {
		key, ok := p.text()
		if !ok {
			return nil, false
		}
		if d[key], ok = p.value(depth); !ok {
			return nil, false
		}
	}
	return d, true
}
