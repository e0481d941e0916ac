package api

import (
	"slices"
	"strconv"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
)

// This file presents what members write: listings, comments, drafts and minutes.

type (
	// Edit says who edited a document, and when.
	Edit struct {
		ID     record.ID  `json:"id"` // the record of the edit
		Author *Who       `json:"author,omitempty"`
		Device string     `json:"device"`
		Time   *time.Time `json:"time,omitempty"` // by the author's clock
	}

	// Change is a field, a list item or a passage before and after an edit.
	Change struct {
		Field  string `json:"field"`
		Was    string `json:"was,omitempty"`    // the old value; empty if there was none
		Is     string `json:"is,omitempty"`     // the new value; empty if it was removed
		Before string `json:"before,omitempty"` // in a text, the context before it, shortened with an ellipsis
		After  string `json:"after,omitempty"`  // in a text, the context after it
	}
)

type (
	// Apart is a field or a passage with conflicting concurrent edits. Until it is edited again, a field shows one
	// value and a text shows both.
	Apart struct {
		Field  string `json:"field"`
		Values []Put  `json:"values"`
	}

	// Put is one of the conflicting values, with the edit that wrote it.
	Put struct {
		Value string `json:"value"` // empty if the edit cleared it
		Edit
	}

	// Hidden says who hid a listing or a comment.
	Hidden struct {
		Here bool       `json:"here,omitempty"` // whether the user hid it on this computer
		By   *Who       `json:"by,omitempty"`   // the moderator who hid it for everyone
		Time *time.Time `json:"time,omitempty"` // when, by the moderator's clock
		Act  *record.ID `json:"act,omitempty"`  // the moderator's record
		Why  string     `json:"why,omitempty"`  // the moderator's reason
	}
)

// ReadText returns a document's current text for display, and the conflicting edits in its text and fields.
func (pr *Presenter) ReadText(doc record.ID) (text string, all []Apart) {
	passages, _ := pr.Coop.Library().Passages(doc, nil, "text")
	for _, p := range passages {
		apart := Apart{Field: "text"}
		for _, side := range p.Sides {
			for _, ref := range side.Edits {
				apart.Values = append(apart.Values, Put{side.Text, pr.Edit(ref)})
			}
		}
		if len(p.Sides) > 0 {
			all = append(all, apart)
		}
	}
	for _, c := range pr.Coop.Library().Conflicts(doc) {
		apart := Apart{Field: c.Field}
		for _, put := range c.Changes {
			apart.Values = append(apart.Values, Put{formatFieldValue(c.Field, put.Value()), pr.Edit(put.Edit)})
		}
		all = append(all, apart)
	}
	return document.Flat(passages), all
}

// HidingOf says who hid a listing or a comment. It returns nil if it is not hidden.
func (pr *Presenter) HidingOf(id record.ID) *Hidden {
	_, here := slices.BinarySearchFunc(pr.Hidden, id, record.ID.Compare)
	from, all := pr.State.Hidden.Get(id)
	if !all && !here {
		return nil
	}
	out := &Hidden{Here: here, Why: from.Why}
	if all {
		by := pr.Who(from.By)
		out.By, out.Time, out.Act = &by, OptionalTime(pr.RecordTime(from.Act)), new(from.Act)
	}
	return out
}

// IsHidden reports whether lists leave out an item by default. Authors still see their own items that a moderator hid,
// with the reason.
func (pr *Presenter) IsHidden(id, owner record.ID) bool {
	h := pr.HidingOf(id)
	return h != nil && (h.Here || !pr.IsMine(owner))
}

// DescribeChanges converts differences for a response.
func DescribeChanges(all []document.Difference) []Change {
	out := make([]Change, len(all))
	for i, d := range all {
		out[i] = Change{d.Field, formatFieldValue(d.Field, d.Was), formatFieldValue(d.Field, d.Is), d.Before, d.After}
	}
	return out
}

// Edit says who signed an edit, on which device and when.
func (pr *Presenter) Edit(ref history.Ref) Edit {
	at := pr.Coop.History().At(ref)
	out := Edit{ID: at.ID, Time: OptionalTime(at.Time)}
	out.Author, out.Device = pr.OwnerOf(at.Device)
	return out
}

// formatFieldValue formats a document field for a response. An expiry time becomes RFC 3339 like all other times.
func formatFieldValue(field, value string) string {
	ms, err := strconv.ParseInt(value, 10, 64)
	if field != "expires" || err != nil || ms < 0 || ms > record.MaxTime {
		return value
	}
	if ms == 0 {
		return "never"
	}
	return time.UnixMilli(ms).UTC().Format(time.RFC3339)
}
