package live

import (
	"slices"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
)

func (k *Kept) hasPushes() bool {
	return k != nil && slices.ContainsFunc(k.Steps, func(s Step) bool { return s.Seq > 0 })
}

// recoverTyping signs the pushes in kept that the session has not applied, and returns the text that the client shows.
func (s *session) recoverTyping(w *writer, kept *Kept) (shown []rune, err error) {
	shown = []rune(kept.Text)
	applied := s.applied[w.client]
	last := applied
	for _, step := range kept.Steps {
		if _, err := checkSplices(len(shown), step.Splices); err != nil {
			return nil, err
		}
		shown = applySplices(shown, step.Splices...)
		last = max(last, step.Seq)
	}
	if last == applied {
		return shown, nil
	}
	original, lost := separate(kept, applied)
	if w.watches {
		if len(lost) > maxPushSplices {
			return nil, reason.New(tooMany)
		}
		if err := s.checkLength(len(original), lost.growth()); err != nil {
			return nil, err
		}
		lost = lost.narrow(original)
	}
	signed, err := s.signLost(w, kept.Version, original, lost)
	if err != nil {
		return nil, err
	}
	s.applied[w.client] = last
	s.unreceipted[w.client] = true
	if signed {
		s.issueReceipts()
	}
	return shown, s.catchUp()
}

// signLost signs a change of the text original, which a client showed on the version seen. It is based on that version,
// so whatever others wrote since is concurrent, and clashes are marked.
func (s *session) signLost(w *writer, seen []record.ID, original []rune, lost change) (signed bool, err error) {
	if len(lost) == 0 {
		return false, nil
	}
	if err := s.host.Permit(s.doc); err != nil {
		return false, err
	}
	if err := s.flush(); err != nil {
		return false, err
	}
	library := s.host.Library()
	base := slices.Compact(record.SortIDs(slices.Clone(seen)))
	implied := base
	if own := s.usage().Last; own != (record.ID{}) {
		implied = append(slices.Clone(base), own)
	}
	value, err := library.ValueAt(s.doc, implied)
	if err != nil || len(base) == 0 || len(base) > record.MaxParents { // as after restoring a backup
		base = library.Version(s.doc)
		value, _ = library.Value(s.doc)
	}
	text := []rune(value.Text(field))
	unseen := compare(original, text) // the texts differ if this device has signed edits that the client lacks
	if w.watches && lost.replacesSameText(unseen.joined(original)) {
		lost = keepBothWordings(original, lost, text)
	} else {
		lost = lost.over(unseen, inFront)
	}
	if len(lost) == 0 {
		return false, nil
	}
	if err := s.checkRoom(len(text), lost, lost); err != nil {
		return false, err
	}
	_, err = s.sign(base, lost.ops())
	return err == nil, err
}

// joined returns c, which changes original, with one hunk for all that it does within a word.
func (c change) joined(original []rune) (out change) {
	for _, h := range c {
		last := len(out) - 1
		if last < 0 || slices.ContainsFunc(original[out[last].to:h.from], unicode.IsSpace) {
			out = append(out, h)
			continue
		}
		out[last].text = slices.Concat(out[last].text, original[out[last].to:h.from], h.text)
		out[last].to = h.to
	}
	return out
}

// replacesSameText reports whether c and other, which have the same original, replace some of the same characters.
func (c change) replacesSameText(other change) bool {
	return slices.ContainsFunc(c, func(a hunk) bool {
		return a.replaces() && slices.ContainsFunc(other, func(b hunk) bool {
			return b.replaces() && a.from < b.to && b.from < a.to
		})
	})
}

// keepBothWordings returns lost as a change of text. One device's edits cannot clash, so where both have replaced a
// word of original, it puts one wording after the other, as a plain form does.
func keepBothWordings(original []rune, lost change, text []rune) change {
	typed := applySplices(slices.Clone(original), lost.splices()...)
	merged := document.Merge(string(original), string(typed), string(text))
	return change{{to: len(text), text: []rune(merged)}}.narrow(text)
}

// A glyph is a character of a client's text, with what its lost pushes did to it.
type glyph struct {
	char              rune
	inserted, deleted bool
}

// separate splits what a client has kept into the pushes after applied, and the text without them.
func separate(kept *Kept, applied int) (original []rune, lost change) {
	var glyphs []glyph
	for _, char := range kept.Text {
		glyphs = append(glyphs, glyph{char: char})
	}
	for _, step := range kept.Steps {
		isLost := step.Seq > applied
		for _, whole := range step.Splices {
			next := indexOf(glyphs, whole.At)
			atOldBreak := next < len(glyphs) && glyphs[next] == glyph{char: '\n'}
			for _, s := range behindBreak(whole, isLost && atOldBreak) {
				glyphs = spliceGlyphs(glyphs, s, isLost)
			}
		}
	}
	for _, g := range glyphs {
		at := len(original)
		if !g.inserted {
			original = append(original, g.char)
		}
		if !g.inserted && !g.deleted {
			continue
		}
		if len(lost) == 0 || lost[len(lost)-1].to != at {
			lost = append(lost, hunk{from: at})
		}
		h := &lost[len(lost)-1]
		h.to = len(original)
		if g.inserted {
			h.text = append(h.text, g.char)
		}
	}
	return original, lost
}

// indexOf returns the index directly behind the first n glyphs that are not deleted.
func indexOf(glyphs []glyph, n int) (i int) {
	for ; n > 0; i++ {
		if !glyphs[i].deleted {
			n--
		}
	}
	return i
}

func spliceGlyphs(glyphs []glyph, s Splice, isLost bool) []glyph {
	from := indexOf(glyphs, s.At)
	to := from + indexOf(glyphs[from:], s.Del)
	var with []glyph
	for _, char := range s.Text {
		with = append(with, glyph{char: char, inserted: isLost})
	}
	for _, g := range glyphs[from:to] {
		if g.deleted || (isLost && !g.inserted) {
			with = append(with, glyph{char: g.char, deleted: true})
		}
	}
	return slices.Replace(glyphs, from, to, with...)
}
