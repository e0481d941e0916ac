package live

import (
	"slices"

	"coop/crdt/record"
)

func (k *Kept) hasPushes() bool {
	return k != nil && slices.ContainsFunc(k.Steps, func(s Step) bool { return s.Seq > 0 })
}

// recoverTyping signs the pushes in kept that the session has not applied, and returns the text that the client shows.
func (s *session) recoverTyping(client string, kept *Kept) (shown []rune, err error) {
	shown = []rune(kept.Text)
	applied := s.applied[client]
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
	signed, err := s.signLost(kept.Version, original, lost)
	if err != nil {
		return nil, err
	}
	s.applied[client] = last
	s.unreceipted[client] = true
	if signed {
		s.issueReceipts()
	}
	return shown, s.catchUp()
}

// signLost signs a change of the text original, which a client showed on the version seen. It is based on that version,
// so whatever others wrote since is concurrent, and clashes are marked.
func (s *session) signLost(seen []record.ID, original []rune, lost change) (signed bool, err error) {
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
	lost = lost.over(compare(original, text), inFront) // the texts differ if this device has signed unseen edits
	if len(lost) == 0 {
		return false, nil
	}
	if err := s.checkRoom(len(text), lost, lost); err != nil {
		return false, err
	}
	_, err = s.sign(base, lost.ops())
	return err == nil, err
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
