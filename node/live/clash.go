package live

import (
	"context"
	"slices"
	"time"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// maxSettleRounds limits the edits with which [Hub.Settle] accepts marks. One can uncover another mark beside it.
const maxSettleRounds = 4

// markCache has the marks of two versions, since finding them reads the whole text: the base, and a later version
// that is held back.
type markCache [2]struct {
	version []record.ID
	marks   []document.Mark
}

// marksOf returns the marks of a version that the host holds.
func (s *session) marksOf(version []record.ID) []document.Mark {
	for _, known := range s.marks {
		if slices.Equal(known.version, version) {
			return known.marks
		}
	}
	free := &s.marks[0]
	if slices.Equal(free.version, s.base) {
		free = &s.marks[1]
	}
	free.version = version
	free.marks, _ = s.host.Library().Marks(s.doc, version, field) // if it was erased, the session is about to end
	return free.marks
}

// clashes returns the clashes of the base, at their positions in the text.
func (s *session) clashes() []Clash {
	all := []Clash{}
	for _, m := range s.marksOf(s.base) {
		c := Clash{From: s.unsigned.position(m.From, behind), To: s.unsigned.position(m.To, inFront)}
		overwritten := c.From > c.To || (c.From == c.To && m.From < m.To)
		if m.Clash && !overwritten {
			c.Wordings = s.wordings(m.Passage)
			all = append(all, c)
		}
	}
	return all
}

func (s *session) wordings(p document.Passage) (all []Wording) {
	if len(p.Sides) == 0 { // everyone made the same change
		return []Wording{{Text: p.Text, By: []Person{}}}
	}
	for _, side := range p.Wordings() {
		w := Wording{Text: side.Text}
		for _, edit := range side.Edits {
			if by := s.host.Person(s.host.Signer(edit)); !slices.Contains(w.By, by) {
				w.By = append(w.By, by)
			}
		}
		all = append(all, w)
	}
	return all
}

// Choose settles a clash, and signs that at once. All writers receive it as someone else's change.
//
// It replaces the whole range. If it deleted only the unwanted wording, two people who chose differently would delete
// both.
func (h *Hub) Choose(ctx context.Context, id string, c Choice) error {
	return h.with(ctx, id, true, func(w *writer) error {
		s := w.session
		isChosen := func(other Clash) bool { return other.From == c.From && other.To == c.To }
		if c.Rev != s.rev || !slices.ContainsFunc(s.clashes(), isChosen) {
			return reason.New(Stale)
		}
		if err := s.enter([]Splice{{At: c.From, Del: c.To - c.From, Text: s.spaceApart(c)}}, nil); err != nil {
			return err
		}
		s.lastKey = time.Time{} // no key follows, so nothing need be held back
		return s.flush()
	})
}

// spaceApart returns the chosen wording, with a space wherever it would join a word that the range does not. A side
// lacks that space if a later edit has replaced it.
func (s *session) spaceApart(c Choice) string {
	wording := []rune(c.Text)
	if len(wording) == 0 || c.From == c.To {
		return c.Text
	}
	inWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	followsWord := c.From > 0 && inWord(s.text[c.From-1]) && unicode.IsSpace(s.text[c.From])
	if followsWord && inWord(wording[0]) {
		c.Text = " " + c.Text
	}
	precedesWord := c.To < len(s.text) && inWord(s.text[c.To]) && unicode.IsSpace(s.text[c.To-1])
	if precedesWord && inWord(wording[len(wording)-1]) {
		c.Text += " "
	}
	return c.Text
}

// Settle prepares a draft for a vote or a signature, and returns the version to name there. It signs the typing, and
// accepts the marks that are no clashes, so that readers see exactly the text that editors show. It fails if there is a
// clash.
//
// The user has read the version seen. If that is not empty, and is outdated or was signed by an officer, Settle accepts
// no marks and returns seen.
func (h *Hub) Settle(ctx context.Context, doc record.ID, seen []record.ID) (version []record.ID, err error) {
	err = h.host.Run(ctx, true, func() error {
		s, err := h.sessionOf(doc)
		if err != nil {
			return err
		}
		s.lastKey = time.Time{}
		if err := s.flush(); err != nil {
			return err
		}
		version = seen
		if len(seen) > 0 && (!slices.Equal(seen, s.base) || h.host.Attested(doc, seen)) {
			return nil
		}
		err = s.settle()
		version = s.base
		return err
	})
	return version, err
}

// settle accepts the harmless marks of a session that has no unsigned typing.
func (s *session) settle() error {
	for round := 0; ; round++ {
		marks := s.marksOf(s.base)
		if len(marks) == 0 {
			return nil
		}
		if round == maxSettleRounds || slices.ContainsFunc(marks, func(m document.Mark) bool { return m.Clash }) {
			return reason.New("writing/clash")
		}
		if err := s.host.Permit(s.doc); err != nil {
			return err
		}
		for some := range slices.Chunk(marks, document.MaxOps/2) {
			ops := s.accept(some, round == maxSettleRounds-1)
			if _, err := s.sign(s.host.Library().Version(s.doc), ops); err != nil {
				return err
			}
		}
		if err := s.catchUp(); err != nil {
			return err
		}
	}
}

// accept returns ops that make readers see the merged text of marks. They insert a character and delete it again,
// which changes no text, caret or authorship, even if several people do it at once. The last resort is to retype it.
func (s *session) accept(marks []document.Mark, retype bool) (ops []document.Op) {
	for _, m := range marks {
		if retype && m.From < m.To {
			ops = append(ops, document.Splice(field, m.From, m.To-m.From, string(s.text[m.From:m.To])))
			continue
		}
		at := min(m.From+1, m.To)
		ops = append(ops, document.Splice(field, at, 0, "x"), document.Splice(field, at, 1, ""))
	}
	return ops
}
