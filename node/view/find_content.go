package view

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
)

// moderated has the added schemas whose documents can be hidden and erased like listings and comments.
var moderated = map[string]bool{
	deal.ReviewSchemaName: true, member.ProfileSchemaName: true, member.ApplicationSchemaName: true,
	proposal.TemplateSchemaName: true,
}

// FindContent returns the ID of the listing, comment, review, profile or application that has an ID prefix.
func FindContent(s *coop.State, typed string) (record.ID, error) {
	id, err := FindEither(s.Listings, s.Comments, "content", typed)
	if reason.Is(err, "content/none") {
		doc, none := FindByID(s.Documents, "content", typed)
		t, _ := s.Sealed.Get(doc.ID)
		if none == nil && (moderated[doc.Schema] || t.Header.Purpose == sealed.Application) {
			return doc.ID, nil
		}
	}
	return id, OrErased(s, typed, err)
}

// FindErasable is like [FindContent], but also finds attachments and messages, and explains that drafts and proposals
// cannot be erased.
func FindErasable(s *coop.State, typed string) (record.ID, error) {
	id, err := FindContent(s, typed)
	if doc, none := FindAttached(s, typed); reason.Is(err, "content/none") && none == nil {
		return doc, nil
	}
	if doc, none := FindMessage(s, typed); reason.Is(err, "content/none") && none == nil {
		return doc, nil
	}
	if _, none := FindEither(s.Texts, s.Proposals.Proposals, "about", typed); err != nil && none == nil {
		return id, reason.New("erase/lasts")
	}
	return id, err
}

// OrErased replaces a lookup error with "erase/gone" if typed names erased content.
func OrErased(s *coop.State, typed string, notFound error) error {
	if notFound == nil {
		return nil
	}
	if _, err := FindByID(s.Erased, "content", typed); err == nil {
		return reason.New("erase/gone")
	}
	return notFound
}

// FindDocument returns the ID of the listing or draft that typed means. See [FindText].
func FindDocument(s *coop.State, typed string) (record.ID, error) {
	if l, err := FindListing(s, typed); err == nil {
		return l.ID, nil
	}
	t, noText := FindText(s, typed)
	if _, noProposal := FindProposal(s, typed); noText != nil && noProposal != nil {
		return t.ID, OrErased(s, typed, reason.New("document/none", typed))
	}
	return t.ID, noText
}

// FindAttached returns the ID of the attachment document that has an ID prefix. It also accepts the ID of the record
// that attached the document to a proposal or a meeting, which is what that command returns.
func FindAttached(s *coop.State, typed string) (record.ID, error) {
	none := reason.New("attachment/none", typed)
	doc, err := FindRow(s.Documents, typed, none)
	if err == nil && !s.Attached.Has(doc.ID) {
		err = none
	}
	if reason.Is(err, none.Code) {
		switch docs := attachedBy(s, typed); {
		case len(docs) > 1:
			err = reason.New("id/several", typed, len(docs))
		case len(docs) == 1 && s.Attached.Has(docs[0]):
			return docs[0], nil
		case len(docs) == 1:
			typed = docs[0].String() // it may have been erased
		}
	}
	return doc.ID, OrErased(s, typed, err)
}

// attachedBy returns the documents that the records with an ID prefix attached to proposals and meetings.
func attachedBy(s *coop.State, typed string) (docs []record.ID) {
	prefix := strings.ToLower(strings.TrimSpace(typed))
	for _, papers := range s.Attachments.Papers.All() {
		for _, p := range papers {
			if strings.HasPrefix(p.Record.String(), prefix) {
				docs = append(docs, p.Doc)
			}
		}
	}
	return docs
}

// FindMessage returns the message that has an ID prefix.
func FindMessage(s *coop.State, typed string) (record.ID, error) {
	none := reason.New("message/none", typed)
	t, err := FindRow(s.Sealed, typed, none)
	if err == nil && t.Header.Purpose != sealed.Message {
		err = none
	}
	return t.ID, OrErased(s, typed, err)
}
