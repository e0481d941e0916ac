// Package charset decodes the text that people bring in files, pipes and pastes.
//
// Unicode is recognized reliably. A legacy code page can only be guessed, so [Decode] reports how sure it is, and the
// caller must show an unsure result to the user before anything is signed. No result contains U+FFFD.
package charset

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"coop/crdt/reason"
)

// Confidence says how sure [Decode] is of an encoding.
type Confidence int

// The levels of confidence.
const (
	Unsure  Confidence = iota // the best of several guesses, which the user must confirm
	Likely                    // Windows-1252 reads as ordinary Western text, and nothing reads better
	Certain                   // the text is Unicode, or the user named the encoding
)

// Decoded is the result of [Decode].
type Decoded struct {
	Text       string // valid UTF-8, without a byte order mark; line endings are unchanged
	Encoding   string // a name that Decode accepts
	Confidence Confidence
}

// Decode converts data to UTF-8. It detects the encoding if name is empty. A byte order mark overrides name.
func Decode(data []byte, name string) (Decoded, error) {
	named, ok := lookup(name)
	if !ok && name != "" {
		return Decoded{}, reason.New("charset/unknown", name, Names())
	}
	for _, m := range marks {
		if rest, ok := bytes.CutPrefix(data, []byte(m.mark)); ok {
			return m.decode(rest, Certain)
		}
	}
	if wide, ok := detectUTF16(data); ok && (name == "" || named.name == utf16LE.name) {
		return wide.decode(data, Certain)
	}
	switch {
	case name != "":
		return named.decode(data, Certain)
	case isMostlyUTF8(data):
		return plainUTF8.decode(data, Certain)
	}
	page, confidence := guess(data)
	return page.decode(data, confidence)
}

// Text is [Decode] for callers that show no preview. It refuses an unsure guess.
func Text(data []byte, name string) (string, error) {
	d, err := Decode(data, name)
	if err == nil {
		err = d.Doubt()
	}
	if err != nil {
		return "", err
	}
	return d.Text, nil
}

// Doubt returns an error that shows the guess and a sample of it if d is [Unsure], and nil otherwise.
func (d Decoded) Doubt() error {
	if d.Confidence != Unsure {
		return nil
	}
	return reason.New("charset/unsure", d.Encoding, d.Sample())
}

// Sample returns the first few words that contain a character outside ASCII. They show whether a guess is right.
func (d Decoded) Sample() string {
	const maxWords, maxLetters = 4, 24
	var words []string
	for word := range strings.FieldsFuncSeq(d.Text, func(r rune) bool { return r <= ' ' || r == ';' || r == ',' }) {
		if utf8.RuneCountInString(word) == len(word) {
			continue
		}
		letters := []rune(word[:min(len(word), utf8.UTFMax*(maxLetters+1))])
		if words = append(words, string(letters[:min(len(letters), maxLetters)])); len(words) == maxWords {
			break
		}
	}
	return strings.Join(words, " ")
}

// codec is an encoding with the name by which users choose it.
type codec struct {
	name     string
	encoding encoding.Encoding
}

var (
	plainUTF8 = codec{"UTF-8", unicode.UTF8}
	utf16LE   = codec{"UTF-16", unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)}
	utf16BE   = codec{"UTF-16", unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)}
	utf32LE   = codec{"UTF-32", utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)}
	utf32BE   = codec{"UTF-32", utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)}
)

// marks are the byte order marks. UTF-32 comes first, because its mark begins with that of UTF-16.
var marks = []struct {
	mark string
	codec
}{
	{"\xff\xfe\x00\x00", utf32LE}, {"\x00\x00\xfe\xff", utf32BE},
	{"\xff\xfe", utf16LE}, {"\xfe\xff", utf16BE}, {"\xef\xbb\xbf", plainUTF8},
}

// decode converts data, and refuses it if a character is lost or if it is not text.
func (c codec) decode(data []byte, confidence Confidence) (Decoded, error) {
	out, err := c.encoding.NewDecoder().Bytes(data)
	if err != nil {
		return Decoded{}, err
	}
	// DOS programs end a file with Ctrl-Z, and joined files have a byte order mark in the middle.
	text := strings.ReplaceAll(strings.TrimSuffix(string(out), "\x1a"), "\ufeff", "")
	if strings.Contains(text, "\x00") {
		return Decoded{}, reason.New("charset/binary")
	}
	if at := strings.IndexFunc(text, isLost); at >= 0 {
		line := 1 + max(strings.Count(text[:at], "\n"), strings.Count(text[:at], "\r"))
		return Decoded{}, reason.New("charset/damaged", line, c.name)
	}
	return Decoded{text, c.name, confidence}, nil
}

// isLost reports whether r stands for a byte that the encoding does not define.
func isLost(r rune) bool { return r == utf8.RuneError }

// detectUTF16 recognizes UTF-16 without a byte order mark by its zero bytes, which digits, spaces and line breaks
// have in every script, and nearly always on the same side.
func detectUTF16(data []byte) (codec, bool) {
	var zeros [2]int
	head := data[:min(len(data), 4096)]
	for i, b := range head {
		if b == 0 {
			zeros[i%2]++
		}
	}
	switch enough := max(2, len(head)/20); {
	case zeros[1] >= enough && zeros[1] > 4*zeros[0]:
		return utf16LE, true
	case zeros[0] >= enough && zeros[0] > 4*zeros[1]:
		return utf16BE, true
	}
	return codec{}, false
}

// isMostlyUTF8 reports whether data has at least as many UTF-8 sequences as stray bytes. Such a file is damaged UTF-8,
// and a code page would garble all of its accents.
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
