package api

import (
	"slices"

	"coop/crdt/document"
	"coop/crdt/record"
)

// Helpers for everything that members write: listings, comments, drafts and minutes.

// readText returns a document's current text for display, and the conflicting edits in its text and fields.
func (pr *Presenter) readText(doc record.ID) (text string, all []Apart) {
	passages, _ := pr.Coop.Library().Passages(doc, nil, "text")
	for _, p := range passages {
		apart := Apart{Field: "text"}
		for _, side := range p.Sides {
			for _, ref := range side.Edits {
				apart.Values = append(apart.Values, Put{side.Text, pr.edit(ref)})
			}
		}
		if len(p.Sides) > 0 {
			all = append(all, apart)
		}
	}
	for _, c := range pr.Coop.Library().Conflicts(doc) {
		apart := Apart{Field: c.Field}
		for _, put := range c.Changes {
			apart.Values = append(apart.Values, Put{formatFieldValue(c.Field, put.Value()), pr.edit(put.Edit)})
		}
		all = append(all, apart)
	}
	return document.Flat(passages), all
}

// hidden says who hid a listing or a comment. It returns nil if it is not hidden.
func (pr *Presenter) hidden(id record.ID) *Hidden {
	_, here := slices.BinarySearchFunc(pr.Hidden, id, record.ID.Compare)
	from, all := pr.State.Hidden.Get(id)
	if !all && !here {
		return nil
	}
	out := &Hidden{Here: here, Why: from.Why}
	if all {
		by := pr.who(from.By)
		out.By, out.Time, out.Act = &by, timeOf(pr.recordTime(from.Act)), new(from.Act)
	}
	return out
}

// isHidden reports whether lists leave out an item by default. Authors still see their own items that a moderator hid,
// with the reason.
func (pr *Presenter) isHidden(id, owner record.ID) bool {
	h := pr.hidden(id)
	return h != nil && (h.Here || !pr.isMine(owner))
}

// recordTime returns a record's timestamp by its author's clock, or 0 if it is not stored.
func (pr *Presenter) recordTime(id record.ID) int64 {
	h := pr.Coop.History()
	if ref, ok := h.Find(id); ok {
		return h.At(ref).Time
	}
	return 0
}
