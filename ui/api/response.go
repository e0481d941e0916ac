package api

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"unicode"
	"unicode/utf8"

	"coop/crdt/reason"
)

// Version is the value of the field "v" in every response. It increases when a
// field is removed or changes its meaning. Fields may be added at any time.
const Version = 2

// respond writes out, or err if it is not nil. It encodes before it writes the
// status, so an encoding failure becomes an error response, not an empty 200.
func (s *Server) respond(w http.ResponseWriter, out any, err error) {
	w.Header().Set("Content-Type", "application/json")
	if err == nil {
		err = writeVersioned(w, out)
	}
	if err != nil && !errors.Is(err, errClientGone) {
		e := (*Error)(nil) // already rendered if it arose while reading the node
		if !errors.As(err, &e) {
			e = ErrorIn(err, s.Speaker())
		}
		w.WriteHeader(httpStatus[e.Status])
		_ = writeVersioned(w, map[string]*Error{"error": e}) // an Error always encodes
	}
}

var errClientGone = errors.New("the client has gone")

// writeVersioned writes a response, which must be an object, as one line with "v" first. It writes nothing if out
// cannot be encoded, and returns [errClientGone] if writing fails.
func writeVersioned(w io.Writer, out any) error {
	err := json.NewEncoder(versionedWriter{w}).Encode(out)
	if err != nil && !errors.Is(err, errClientGone) {
		return reason.New("answer/unencodable", err)
	}
	return err
}

// versionedWriter is like [Versioned], but does not copy a response, which can be large. It relies on a
// [json.Encoder] writing each object at once, and only if it encodes.
type versionedWriter struct{ to io.Writer }

// Write writes one encoded object, with the field "v" first.
func (w versionedWriter) Write(object []byte) (int, error) {
	for _, part := range [][]byte{versionPrefix(object), EscapeDirection(object[1:])} {
		if _, err := w.to.Write(part); err != nil {
			return 0, errClientGone
		}
	}
	return len(object), nil
}

// Versioned inserts the field "v" at the start of an encoded JSON object. It also applies [EscapeDirection].
func Versioned(object []byte) []byte {
	return EscapeDirection(append(versionPrefix(object), object[1:]...))
}

// versionPrefix returns what replaces the opening brace of an encoded object.
func versionPrefix(object []byte) []byte {
	if bytes.HasPrefix(object, []byte("{}")) {
		return []byte(`{"v":2`)
	}
	return []byte(`{"v":2,`)
}

// EscapeDirection rewrites the direction controls in encoded JSON as escape sequences. Programs read the same values,
// and a member's text cannot reorder what a terminal or an editor shows around it.
func EscapeDirection(encoded []byte) []byte {
	// In UTF-8, every such control begins with one of these.
	if !bytes.Contains(encoded, []byte("\xe2\x80")) && !bytes.Contains(encoded, []byte("\xe2\x81")) &&
		!bytes.Contains(encoded, []byte("\u061c")) {
		return encoded
	}
	escaped := make([]byte, 0, len(encoded))
	for {
		i := bytes.IndexFunc(encoded, func(r rune) bool { return unicode.Is(unicode.Bidi_Control, r) })
		if i < 0 {
			return append(escaped, encoded...)
		}
		r, size := utf8.DecodeRune(encoded[i:])
		escaped, encoded = fmt.Appendf(append(escaped, encoded[:i]...), `\u%04x`, r), encoded[i+size:]
	}
}
