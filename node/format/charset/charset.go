// Package charset decodes the text that people bring in files and pipes.
//
// It never guesses. A text is UTF-8, or what its byte order mark, its own header or the user says. For any other,
// [Decode] returns a [Question].
package charset

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"

	"coop/crdt/reason"
)

// Decoded is the result of [Decode].
type Decoded struct {
	Text     string // valid UTF-8, without a byte order mark, NUL or U+FFFD; line endings are unchanged
	Encoding string // "UTF-8", what a byte order mark says, or one of [Names]

	// Notice is set if an assumed encoding was used. It shows a sample, because a header or an earlier answer can be
	// wrong. The caller must show it to the user.
	Notice *reason.Reason
}

// Decode converts data to UTF-8.
//
// Text that is valid UTF-8 or has a byte order mark is read as that, whatever the other arguments say. Any other is
// read in the encoding that the user has chosen. If that is empty, the assumed ones apply in order: those that the
// file's header names, or that the user chose for an earlier file. One that cannot hold the text does not count.
func Decode(data []byte, chosen string, assumed ...string) (Decoded, error) {
	named, ok := lookup(chosen)
	if !ok && chosen != "" {
		return Decoded{}, reason.New("charset/unknown", chosen, Names())
	}
	if own, ok := findUnicode(data); ok {
		return own.decode(data)
	}
	if chosen != "" {
		d, err := named.decode(data)
		if err != nil {
			return Decoded{}, ask(data, named.name)
		}
		return d, nil
	}
	for _, name := range assumed {
		// In a file that has parts in UTF-8, a code page would garble those.
		if c, ok := lookup(name); ok && (c.isWide() || !hasUTF8Word(data)) {
			if d, err := c.decode(data); err == nil {
				d.Notice = reason.New("charset/assumed", c.name, c.sample(data))
				return d, nil
			}
		}
	}
	return Decoded{}, ask(data, "")
}

// Text is [Decode] without assumed encodings.
func Text(data []byte, chosen string) (string, error) {
	d, err := Decode(data, chosen)
	return d.Text, err
}

// Head returns the ASCII characters at the start of data, in which a caller can find a format's header before the
// encoding is known.
func Head(data []byte) []byte {
	const maxBytes = 4096
	head := bytes.Clone(data[:min(len(data), maxBytes)])
	return slices.DeleteFunc(head, func(b byte) bool { return b == 0 || b >= utf8.RuneSelf })
}

// findUnicode returns the encoding of text that has a byte order mark or is UTF-8. That includes UTF-8 with a few
// stray bytes, which is then refused as damaged, because a code page would garble all of its accents.
func findUnicode(data []byte) (codec, bool) {
	startsWith := func(marks ...string) bool {
		return slices.ContainsFunc(marks, func(mark string) bool { return bytes.HasPrefix(data, []byte(mark)) })
	}
	switch {
	case startsWith("\xff\xfe\x00\x00", "\x00\x00\xfe\xff"):
		return codec{name: "UTF-32", encoding: utf32.UTF32(utf32.BigEndian, utf32.ExpectBOM)}, true
	case startsWith("\xff\xfe", "\xfe\xff"):
		return codec{name: "UTF-16"}, true
	}
	return plainUTF8, startsWith("\ufeff") || (!hasZero(data) && isMostlyUTF8(data))
}

func hasZero(data []byte) bool { return bytes.IndexByte(data, 0) >= 0 }

// isMostlyUTF8 reports whether data has at least as many UTF-8 sequences as stray bytes.
func isMostlyUTF8(data []byte) bool {
	balance := 0
	for len(data) > 0 {
		r, size := utf8.DecodeRune(data)
		if size > 1 {
			balance++
		} else if r == utf8.RuneError {
			balance--
		}
		data = data[size:]
	}
	return balance >= 0
}

// transformer returns the conversion from c to UTF-8.
func (c codec) transformer() transform.Transformer {
	if c.encoding == nil {
		return unicode.BOMOverride(encoding.UTF8Validator) // UTF-8's decoder would replace bad bytes
	}
	return c.encoding.NewDecoder()
}

// decode converts data, and refuses it if a character is lost or if it is not text.
func (c codec) decode(data []byte) (Decoded, error) {
	out, _, err := transform.Bytes(c.transformer(), data)
	// DOS programs end a file with Ctrl-Z, and joined files have a byte order mark in the middle.
	text := strings.ReplaceAll(strings.TrimSuffix(string(out), "\x1a"), "\ufeff", "")
	lost := strings.IndexRune(text, utf8.RuneError)
	if lost < 0 && err != nil {
		lost = len(text) // the validator stops at the first bad byte
	}
	switch {
	case strings.Contains(text, "\x00"), c.isWide() && !isUTF16Text(text):
		return Decoded{}, reason.New("charset/binary")
	case lost >= 0:
		return Decoded{}, reason.New("charset/damaged", lastLine(text[:lost]), c.name)
	}
	return Decoded{Text: text, Encoding: c.name}, nil
}

// isUTF16Text reports whether text can have been UTF-16. Almost any bytes decode as that, but those of a code page give
// no ASCII, and the wrong byte order turns a line feed into U+0A00, which is not a character.
func isUTF16Text(text string) bool {
	hasASCII := strings.ContainsFunc(text, func(r rune) bool { return r < utf8.RuneSelf })
	return hasASCII && !strings.ContainsRune(text, 0x0a00)
}

// lastLine returns the number of the line in which text ends.
func lastLine(text string) int { return 1 + max(strings.Count(text, "\n"), strings.Count(text, "\r")) }
