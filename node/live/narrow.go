package live

import (
	"slices"
	"unicode/utf8"

	"coop/crdt/document"
)

// replaces reports whether h both deletes and inserts.
func (h hunk) replaces() bool { return h.from < h.to && len(h.text) > 0 }

// narrow returns a change with the same result as c, in which each replacement touches only the words that differ.
// Concurrent edits to the other words then survive a paste, as they do a plain form. A replacement that would take the
// result beyond [maxPushSplices] stays whole.
func (c change) narrow(original []rune) (out change) {
	for _, h := range c {
		if !h.replaces() {
			out = append(out, h)
			continue
		}
		differences := h.differences(original)
		if len(out)+len(differences) > maxPushSplices {
			differences = change{h}
		}
		out = append(out, differences...)
	}
	return out
}

// differences compares the text of h with what it replaces.
func (h hunk) differences(original []rune) (all change) {
	at := h.from
	for _, piece := range document.Compare(string(original[h.from:h.to]), string(h.text)) {
		end := at + utf8.RuneCountInString(piece.Both+piece.Was)
		if piece.Both == "" {
			all = append(all, hunk{from: at, to: end, text: []rune(piece.Is)})
		}
		at = end
	}
	return all
}

// narrowSplices is [change.narrow] for splices that fit text. It returns them as they are if they replace nothing.
func narrowSplices(text []rune, splices []Splice) []Splice {
	typed := change(nil).then(splices...)
	if !slices.ContainsFunc(typed, hunk.replaces) {
		return splices
	}
	return typed.narrow(text).splices()
}
