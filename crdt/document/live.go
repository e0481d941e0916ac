package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"coop/crdt/history"
	"coop/crdt/record"
)

// This file serves editors that show the merged text while it changes (docs/protocol/writing.md). It only reads, and
// no rule depends on it.

// Spliced is a splice between two versions, with the edit that inserted its text.
type Spliced struct {
	Op
	Edit history.Ref // meaningless if the splice only deletes
}

// Splices returns the ascending, disjoint splices that turn a Text field from one version into another. Neither
// version need include the other, and an empty one is the latest. Unlike [Diff], it follows each character's identity.
func (l *Library) Splices(doc record.ID, from, to []record.ID, field string) (all []Spliced, err error) {
	_, before, err := l.version(doc, from)
	if err != nil {
		return nil, err
	}
	d, after, err := l.version(doc, to)
	if err != nil || before.is(after) {
		return nil, err
	}
	s := l.replay(d).texts[d.schema.index(field)]
	var inserted strings.Builder // the text of the last splice
	at := 0
	adjacent := false // whether no common text follows the last splice
	for of := range s.all {
		was, is := s.isVisible(of, before), s.isVisible(of, after)
		if of.n == 0 || (!was && !is) {
			continue
		}
		if was && is {
			at += int(of.n)
			adjacent = false
			continue
		}
		by := d.all[of.edit].ref
		if !adjacent || (is && inserted.Len() > 0 && all[len(all)-1].Edit != by) {
			all = append(all, Spliced{Op: Splice(field, at, 0, "")})
			inserted.Reset()
			adjacent = true
		}
		last := &all[len(all)-1]
		if was {
			last.Del += uint32(of.n)
			continue
		}
		s.write(&inserted, of)
		last.Text = inserted.String()
		last.Edit = by
		at += int(of.n)
	}
	return all, nil
}

// Mark is a range of the merged text, in characters, for which readers are shown another [Passage].
type Mark struct {
	From, To int
	Passage  Passage

	// Clash reports that a person must choose a wording: concurrent edits wrote into one word, one deleted what the
	// other wrote, or both made the same change. Otherwise they only wrote side by side.
	Clash bool
}

// Marks returns the places, in text order, where [Library.Passages] differs from the merged text of a version.
func (l *Library) Marks(doc record.ID, version []record.ID, field string) (all []Mark, err error) {
	d, in, err := l.version(doc, version)
	if err != nil || d.linear {
		return nil, err
	}
	r := l.replay(d)
	v := conflictFinder{r: r, in: in, pieces: r.pieces(d.schema.index(field), in), versions: map[int32]clock{}}
	v.maxWork = maxWork + maxWorkEach*len(v.pieces)
	var clashes []bool // for each passage with sides
	passages := v.passages(v.places(), func(p region) Passage {
		v.work = 0
		v.maxWork = maxLineWork + maxSideEach*(p.to-p.from)
		passage := v.sidesOf(p)
		if len(passage.Sides) > 0 {
			clashes = append(clashes, v.isClash(p))
		}
		return passage
	})
	at := 0
	for _, p := range passages {
		m := Mark{From: at, To: at + utf8.RuneCountInString(p.merged), Passage: p, Clash: true}
		if len(p.Sides) > 0 {
			m.Clash = clashes[0]
			clashes = clashes[1:]
		}
		if len(p.Sides) > 0 || p.Text != p.merged {
			all = append(all, m)
		}
		at = m.To
	}
	return all, nil
}

// isClash reports whether concurrent edits wrote into one word of p, or one deleted what another had seen.
func (v *conflictFinder) isClash(p region) bool {
	var word []int32 // the edits that wrote the current word
	for _, of := range v.pieces[p.from:p.to] {
		if of.shown && of.first {
			word = nil
		}
		if of.shown && strings.TrimSpace(of.text) != "" {
			if slices.ContainsFunc(word, func(e int32) bool { return v.concurrent(e, of.by) }) {
				return true
			}
			word = append(word, of.by)
		}
		for _, deleter := range of.deletedBy {
			keeps := func(side int32) bool { return v.r.g.isBasedOn(side, of.by) && v.concurrent(side, deleter) }
			if slices.ContainsFunc(p.by, keeps) {
				return true
			}
		}
	}
	return false
}

// Usage is what one device has written to one document, in the units of [MaxEdits], [MaxLenBytes] and [MaxChars].
type Usage struct {
	Edits, LenBytes, Chars int
	Last                   record.ID // its latest record, which is part of the base of its next edit; or zero
}

// Usage returns what device has written to a document.
func (l *Library) Usage(device record.Key, doc record.ID) Usage {
	d, ok := l.find(doc)
	if !ok {
		return Usage{}
	}
	own := d.ownSize(d.now(), device)
	u := Usage{Edits: own.edits, LenBytes: own.lenBytes, Chars: own.chars}
	for _, c := range d.chains {
		if c.device == device {
			u.Last = l.h.ID(d.all[c.edits[len(c.edits)-1]].ref)
		}
	}
	return u
}
