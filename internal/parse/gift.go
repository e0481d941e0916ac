package parse

import (
	"regexp"
	"strings"
)

var giftNote = regexp.MustCompile(`(?i)^(gift|geschenk|regalo)\s*($|[:：])`)

// IsGiftNote reports whether the note of a slip or a correction calls it a gift. "Gift wrapping" is work.
func IsGiftNote(note string) bool { return giftNote.MatchString(note) }

// MarkGiftNote puts a word for "gift" before a note, unless it starts with one.
func MarkGiftNote(word, note string) string {
	note = strings.TrimSpace(note)
	switch {
	case note == "":
		return word
	case IsGiftNote(note):
		return note
	}
	return word + ": " + note
}

// CutGiftNote splits a note into the word that calls it a gift, which may be empty, and the rest.
func CutGiftNote(note string) (gift, rest string) {
	if m := giftNote.FindStringSubmatch(note); m != nil {
		return m[1], note[len(m[0]):]
	}
	return "", note
}
