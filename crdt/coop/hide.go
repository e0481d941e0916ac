package coop

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// The acts by which a moderator hides a document from everyone or shows it again
// (docs/protocol/documents.md 10.5). Both have a [HideBody].
const (
	KindHide = "doc/hide"
	KindShow = "doc/show"
)

// MaxWhyLen is the maximum length of [HideBody.Why], in bytes.
const MaxWhyLen = 500

// HideBody names a document and the reason for hiding or showing it.
type HideBody struct {
	_   struct{} `cbor:",toarray"`
	Doc record.ID
	Why string
}

// Hiding records which moderator hid a document, by which act, and why. The
// document is left out of lists, but can still be opened directly.
type Hiding struct {
	_   struct{} `cbor:",toarray"`
	By  record.ID
	Act record.ID
	Why string
}

// moderate applies [KindHide] and [KindShow]. It does not look at the document,
// which may arrive later; acts never depend on a document's content.
func (a *Acts) moderate(by member.Member, r *record.Record) error {
	var b HideBody
	if err := record.Unmarshal(r.Body, &b); err != nil {
		return reason.New("act/unreadable", r.Kind, err)
	}
	if err := text.CheckLine(b.Why); err != nil {
		return err
	}
	was, hidden := a.Hidden.Get(b.Doc)
	switch {
	case !by.Holds(member.Moderator):
		return reason.New("hide/no-moderator", by.ID)
	case len(b.Why) > MaxWhyLen:
		return reason.New("hide/long-reason", len(b.Why), MaxWhyLen)
	case r.Kind == KindShow && !hidden:
		return reason.New("hide/not-hidden")
	case r.Kind == KindShow:
		a.Hidden.Delete(b.Doc)
		return nil
	case b.Why == "":
		return reason.New("hide/no-reason")
	case hidden:
		return reason.New("hide/hidden-before", was.By)
	}
	a.Hidden.Put(b.Doc, Hiding{By: by.ID, Act: r.ID, Why: b.Why})
	return nil
}
