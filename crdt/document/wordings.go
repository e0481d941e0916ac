package document

import (
	"slices"

	"coop/crdt/history"
)

// A reading is what one edit's version says in a conflicting region.
type reading struct {
	edit     history.Ref
	passages []Passage // among them any conflicts that the edit's author saw and left
}

// Wordings returns the texts from which a person can choose to resolve a conflict, or nil if p is none. They are its
// Sides, except that a side with an older conflict in it gives way to one wording for each choice in that.
func (p Passage) Wordings() (all []Side) {
	if len(p.Sides) == 0 {
		return nil
	}
	for _, r := range p.readings {
		for _, w := range r.wordings() {
			i := slices.IndexFunc(all, func(s Side) bool { return s.Text == w.Text })
			if i < 0 {
				all = append(all, w)
			} else {
				all[i].Edits = slices.Concat(all[i].Edits, w.Edits)
			}
		}
	}
	return all
}

// wordings returns up to [maxSides] ways to resolve the conflicts in r.
func (r reading) wordings() []Side {
	all := []Side{{Edits: []history.Ref{r.edit}}}
	for _, p := range r.passages {
		endings := p.Wordings()
		if endings == nil {
			endings = []Side{{Text: p.Text}}
		}
		var longer []Side
		for _, start := range all {
			for _, end := range endings {
				longer = append(longer, Side{Text: start.Text + end.Text, Edits: slices.Concat(start.Edits, end.Edits)})
			}
		}
		all = longer[:min(len(longer), maxSides)]
	}
	return all
}
