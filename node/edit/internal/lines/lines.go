// Package lines applies the changed lines of an edited text to another version of it.
//
// The text that two edits of an erasable text started from is gone, so they cannot be merged in the usual way. A base
// therefore marks which lines its act has changed. The other lines are those of the old text, and show where the
// changed ones belong in the present text. The result is only a suggestion, which a person sees before it is saved.
package lines

import (
	"slices"
	"strings"
)

// The marks of a line. The end of a text has one too.
const (
	lineIsNew      = 1 << iota // the old text lacks it
	followsRemoval             // lines of the old text were removed before it
)

// Mark compares an edited text with the old one, and returns a mark for each line and one for the end.
func Mark(old, edited string) []byte {
	rest := strings.Split(old, "\n")
	if old == "" {
		rest = nil
	}
	var marks []byte
	for line := range strings.SplitSeq(edited, "\n") {
		switch at := slices.Index(rest, line); {
		case at < 0:
			marks = append(marks, lineIsNew)
		case at > 0:
			marks = append(marks, followsRemoval)
			rest = rest[at+1:]
		default:
			marks = append(marks, 0)
			rest = rest[1:]
		}
	}
	if len(rest) > 0 {
		return append(marks, followsRemoval)
	}
	return append(marks, 0)
}

// Merge applies the marked lines of an edited text to the present one. Without fitting marks it returns edited.
func Merge(edited string, marks []byte, present string) string {
	lines := strings.Split(edited, "\n")
	if len(marks) != len(lines)+1 {
		return edited
	}
	rest := strings.Split(present, "\n")
	if present == "" {
		rest = nil
	}
	var out, added []string
	isAligned := true // whether both texts have the latest unchanged line
	for i, mark := range marks {
		if mark&lineIsNew != 0 && i < len(lines) {
			added = append(added, lines[i])
			continue
		}
		at := len(rest)
		if i < len(lines) {
			at = slices.Index(rest, lines[i])
		}
		if at < 0 { // the other edit has changed this line
			isAligned = false
			continue
		}
		// If the edit removed lines between two unchanged ones, it removes those that the present text has there.
		between := rest[:at]
		if mark&followsRemoval != 0 && isAligned {
			between = nil
		}
		added = slices.DeleteFunc(added, func(line string) bool { return slices.Contains(between, line) })
		next := min(at+1, len(rest))
		out = slices.Concat(out, between, added, rest[at:next])
		rest = rest[next:]
		added = nil
		isAligned = true
	}
	return strings.Join(out, "\n")
}
