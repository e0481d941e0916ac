package charset

import (
	"bytes"
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/reason"
)

// Question is the code of the error that asks for a text's encoding. Its arguments are the cause, the first encoding
// that can hold the text, a sample in that one, all encodings that can, and a sample in each.
const Question = "charset/which"

// ask returns the [Question] about data, or another error if it is not text. refused is the encoding that the user has
// chosen in vain, or empty.
func ask(data []byte, refused string) error {
	var names, samples []string
	for _, c := range findCandidates(data) {
		names = append(names, c.name)
		samples = append(samples, c.sample(data))
	}
	var cause *reason.Reason
	switch {
	case names == nil:
		return reason.New("charset/binary")
	case hasZero(data):
		cause = reason.New("charset/zero-bytes")
	case refused != "":
		cause = reason.New("charset/not-valid", refused)
	default:
		cause = reason.New("charset/not-utf8")
	}
	return reason.New(Question, cause, names[0], samples[0], names, samples)
}

// findCandidates returns the encodings in which data loses no character.
func findCandidates(data []byte) []codec {
	var present [256]bool
	for _, b := range data {
		present[b] = true
	}
	var alphabet []byte // for a code page, each byte needs to be tried only once
	for b, is := range present {
		if is {
			alphabet = append(alphabet, byte(b))
		}
	}
	return slices.DeleteFunc(slices.Clone(codecs), func(c codec) bool {
		if c.isWide() {
			return !present[0] || !c.canHoldStart(data)
		}
		_, err := c.decode(alphabet)
		return err != nil
	})
}

// canHoldStart reports whether data begins with text in c.
func (c codec) canHoldStart(data []byte) bool {
	text := c.start(data)
	return isUTF16Text(text) && !strings.ContainsAny(text, "\x00\ufffd")
}

// start returns the start of data, as read in c.
func (c codec) start(data []byte) string {
	const maxBytes = 4096
	data = data[:min(len(data), maxBytes)]
	text, _ := c.encoding.NewDecoder().String(string(data)) // it replaces what it cannot read
	return strings.TrimSuffix(text, "\ufffd")               // half of a surrogate pair
}

// sample returns a few words of data as read in c, by which a person can tell whether c is right.
func (c codec) sample(data []byte) string {
	const maxLetters = 60
	if !c.isWide() {
		data = findTellingWords(data)
	}
	words := strings.FieldsFunc(c.start(data), func(r rune) bool { return !unicode.IsGraphic(r) || r == ' ' })
	letters := []rune(strings.Join(words, " "))
	return string(letters[:min(len(letters), maxLetters)])
}

// findTellingWords returns the first few words of data that each have a new byte outside ASCII.
func findTellingWords(data []byte) []byte {
	const maxWords, maxWordBytes = 5, 24
	var words [][]byte
	var seen [256]bool
	isNew := func(b byte) bool { return b >= utf8.RuneSelf && !seen[b] }
	for word := range accentedWords(data) {
		at := slices.IndexFunc(word, isNew)
		if at < 0 {
			continue
		}
		word = word[max(0, at+1-maxWordBytes):]
		word = word[:min(len(word), maxWordBytes)]
		for _, b := range word {
			seen[b] = true
		}
		words = append(words, word)
		if len(words) == maxWords {
			break
		}
	}
	return bytes.Join(words, []byte(" "))
}

// hasUTF8Word reports whether any word of data with a byte outside ASCII is valid UTF-8.
func hasUTF8Word(data []byte) bool {
	for word := range accentedWords(data) {
		if utf8.Valid(word) {
			return true
		}
	}
	return false
}

// accentedWords iterates over the words of data that have a byte outside ASCII.
func accentedWords(data []byte) iter.Seq[[]byte] {
	isGap := func(r rune) bool { return r < utf8.RuneSelf && !unicode.IsLetter(r) }
	isHigh := func(b byte) bool { return b >= utf8.RuneSelf }
	return func(yield func([]byte) bool) {
		for word := range bytes.FieldsFuncSeq(data, isGap) {
			if slices.ContainsFunc(word, isHigh) && !yield(word) {
				return
			}
		}
	}
}
