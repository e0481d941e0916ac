package shared

import (
	"regexp"
	"strings"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/text"
	"coop/ui/api"
)

// Excerpt shows one changed field, or one sentence of a text with all changes to it.
type Excerpt struct {
	Field  string
	Pieces []document.Piece
}

// maxContextRunes bounds the unchanged text on each side of a change, for very long sentences.
const maxContextRunes = 160

// sentenceEnd matches the end of a sentence or line with the white space that follows it.
var sentenceEnd = regexp.MustCompile(`(?:[.!?]["”»)]?\s|[\n。！？])\s*`)

// CompareTexts returns the sentences that differ between two texts.
func CompareTexts(before, after string) []Excerpt {
	return ChangedSentences(document.Compare(before, after))
}

// ExcerptsOf returns the excerpts for the changes of one edit. result is the text after the edit.
func ExcerptsOf(changes []api.Change, result string) (all []Excerpt) {
	var splices []api.Change
	for _, c := range changes {
		if c.Field == "text" {
			splices = append(splices, c)
		} else {
			all = append(all, Excerpt{c.Field, []document.Piece{{Was: c.Was, Is: c.Is}}})
		}
	}
	if pieces, ok := locateSplices(splices, result); ok {
		return append(all, ChangedSentences(pieces)...)
	}
	for _, c := range splices {
		withContext := []document.Piece{{Both: c.Before}, {Was: c.Was, Is: c.Is}, {Both: c.After}}
		all = append(all, ChangedSentences(withContext)...)
	}
	return all
}

// locateSplices finds each splice in the resulting text by the context before it, and returns a diff of the whole
// text. It fails unless the splices are in the order of the text, which other programs need not keep.
func locateSplices(splices []api.Change, result string) (pieces []document.Piece, ok bool) {
	done := 0
	for _, c := range splices {
		context := strings.TrimPrefix(c.Before, "…")
		from := max(0, done-len(context)) // the context may include the previous splice
		i := strings.Index(result[from:], context+c.Is)
		if i < 0 {
			return nil, false
		}
		start := from + i + len(context)
		pieces = append(pieces, document.Piece{Both: result[done:start]}, document.Piece{Was: c.Was, Is: c.Is})
		done = start + len(c.Is)
	}
	return append(pieces, document.Piece{Both: result[done:]}), true
}

// ChangedSentences reduces a diff to the sentences that contain a change. Each appears once and whole.
func ChangedSentences(diff []document.Piece) (all []Excerpt) {
	var sentence []document.Piece
	changed := false
	finish := func(tail string) {
		if changed {
			tail = text.Begin(strings.TrimRightFunc(tail, unicode.IsSpace), maxContextRunes)
			all = append(all, Excerpt{"text", append(sentence, document.Piece{Both: tail})})
		}
		sentence, changed = nil, false
	}
	for i, piece := range diff {
		if piece.Was != "" || piece.Is != "" {
			sentence, changed = append(sentence, piece), true
			continue
		}
		same := piece.Both
		if ends := sentenceEnd.FindAllStringIndex(same, -1); ends != nil {
			finish(same[:ends[0][1]])
			same = same[ends[len(ends)-1][1]:]
		}
		lead := text.End(same, maxContextRunes)
		if i == len(diff)-1 || lead != same { // the next change, if any, is far away
			finish(same)
		}
		sentence = append(sentence, document.Piece{Both: lead})
	}
	finish("")
	return all
}
