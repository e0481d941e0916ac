package view

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
	"coop/crdt/table"
	"coop/crdt/text"
	"coop/internal/parse"
)

// idLen is the length of an ID in text form.
const idLen = 52

// FindByID returns the only row whose ID starts with typed. The argument what names the kind of row and is the first
// part of the error codes, so that each kind can have its own hint.
func FindByID[V any](t table.Table[record.ID, V], what, typed string) (V, error) {
	var found V
	typed = parse.Prefix(typed)
	if len(typed) < parse.MinPrefix {
		return found, reason.New(what+"/short-id", typed, parse.MinPrefix)
	}
	id, n := FindPrefix(t, typed)
	switch n {
	case 0:
		return found, reason.New(what+"/none", typed)
	case 1:
		found, _ = t.Get(id)
		return found, nil
	}
	return found, reason.New(what+"/several", typed, n)
}

// FindEither is like [FindByID] for an argument that may name a row of either of two tables.
func FindEither[A, B any](
	a table.Table[record.ID, A], b table.Table[record.ID, B], what, typed string,
) (record.ID, error) {
	typed = parse.Prefix(typed)
	first, n := FindPrefix(a, typed)
	second, m := FindPrefix(b, typed)
	switch {
	case len(typed) < parse.MinPrefix || n+m == 0:
		return record.ID{}, reason.New(what+"/none", typed)
	case n+m > 1:
		return record.ID{}, reason.New(what+"/several", typed, n+m)
	case n == 1:
		return first, nil
	}
	return second, nil
}

// FindPrefix returns the number of IDs that start with typed, and one of them.
func FindPrefix[V any](t table.Table[record.ID, V], typed string) (found record.ID, n int) {
	for id := range t.From(lowestWithPrefix(typed)) {
		if !strings.HasPrefix(id.String(), typed) {
			break
		}
		found = id
		n++
	}
	return found, n
}

// lowestWithPrefix returns a lower bound of the IDs that start with typed.
func lowestWithPrefix(typed string) record.ID {
	id, err := record.ParseID(typed + strings.Repeat("a", max(0, idLen-len(typed))))
	if err != nil {
		return record.ID{}
	}
	return id
}

// FindUnit returns the unit that a code or a noun means. The empty string means the co-op's first unit.
func FindUnit(s *coop.State, code string) (member.Unit, error) {
	if code == "" {
		return s.People.Units[0], nil
	}
	u, ok := s.People.Unit(cmp.Or(UnitCalled(s, code), code))
	if !ok {
		return u, reason.New("unit/none", code, Units(s))
	}
	return u, nil
}

// FindListing returns the listing that has an ID prefix.
func FindListing(s *coop.State, typed string) (listing.Listing, error) {
	l, err := FindByID(s.Listings, "listing", typed)
	return l, OrErased(s, typed, err)
}

// FindComment returns the comment that has an ID prefix.
func FindComment(s *coop.State, typed string) (listing.Comment, error) {
	c, err := FindByID(s.Comments, "comment", typed)
	return c, OrErased(s, typed, err)
}

// FindProposal returns the proposal that has an ID prefix.
func FindProposal(s *coop.State, typed string) (proposal.Proposal, error) {
	return FindByID(s.Proposals.Proposals, "proposal", typed)
}

// FindText returns a draft by a prefix of its own ID or of its proposal's.
func FindText(s *coop.State, typed string) (proposal.Text, error) {
	t, noDraft := FindByID(s.Texts, "draft", typed)
	p, noProposal := FindProposal(s, typed)
	switch {
	case noDraft == nil || noProposal != nil:
		return t, noDraft
	case p.Doc == record.ID{}:
		return t, reason.New("proposal/no-text", p.ID)
	}
	t, held := s.Texts.Get(p.Doc)
	if !held {
		return t, reason.New("document/not-here")
	}
	return t, nil
}

// FindPayment returns the payment or request that has an ID prefix.
func FindPayment(s *coop.State, typed string) (ledger.Payment, error) {
	return FindByID(s.Ledger.Payments, "payment", typed)
}

// FindAbout returns the ID of the listing or proposal that has an ID prefix. Payments and comments can refer to
// either.
func FindAbout(s *coop.State, typed string) (record.ID, error) {
	return FindEither(s.Listings, s.Proposals.Proposals, "about", typed)
}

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

// FindAct returns the record that has an ID prefix. For a proposal that has ended, it returns the record that ended
// it.
func (v *View) FindAct(typed string) (record.ID, error) {
	id, err := v.FindRecord(typed)
	if p, ok := v.State.Proposals.Proposals.Get(id); ok && p.Status != proposal.StatusOpen {
		return p.Decided, nil
	}
	return id, err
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

// UnitCalled returns the code of the unit that a word refers to, or "". The word may be the code, a common name of the
// unit, or one of the co-op's own nouns for it.
func UnitCalled(s *coop.State, word string) string {
	if code := amount.Among(word, Units(s)); code != "" {
		return code
	}
	for _, code := range Units(s) {
		n, ok := s.People.Bylaws.Nouns(member.UnitNouns + "/" + code)
		if ok && word != "" && slices.ContainsFunc([]string{n.One, n.Many, n.Short}, // the short noun may be empty
			func(noun string) bool { return text.Same(word, noun) }) {
			return code
		}
	}
	return ""
}

// FindDeal returns the deal whose ID starts with typed.
func FindDeal(s *coop.State, typed string) (deal.Deal, error) {
	return FindRow(s.Deals.Deals, typed, reason.New("deal/none", typed))
}

// OwnerOf returns the member ID of a listing's owner.
func OwnerOf(s *coop.State, l listing.Listing) record.ID {
	m, _ := s.People.Person(l.Owner)
	return m.ID
}

// FindExpense returns the expense claim with an ID prefix.
func FindExpense(s *coop.State, typed string) (fund.Claim, error) {
	return FindRow(s.Funds.Claims, typed, reason.New("expense/none", typed))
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
