package view

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/crdt/table"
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

// FindRow returns the only row whose ID starts with typed. If there is none, it returns the error none.
func FindRow[V any](t table.Table[record.ID, V], typed string, none *reason.Reason) (row V, err error) {
	typed = parse.Prefix(typed)
	if len(typed) < parse.MinPrefix { // before the search, because every row starts with ""
		return row, reason.New("id/short", typed, parse.MinPrefix)
	}
	switch id, n := FindPrefix(t, typed); {
	case n == 0:
		return row, none
	case n > 1:
		return row, reason.New("id/several", typed, n)
	default:
		row, _ = t.Get(id)
		return row, nil
	}
}

// FindEither is like [FindByID] for an argument that may name a row of either of two tables.
func FindEither[A, B any](
	a table.Table[record.ID, A], b table.Table[record.ID, B], what, typed string,
) (record.ID, error) {
	typed = parse.Prefix(typed)
	if len(typed) < parse.MinPrefix {
		return record.ID{}, reason.New(what+"/none", typed)
	}
	first, n := FindPrefix(a, typed)
	second, m := FindPrefix(b, typed)
	switch {
	case n+m == 0:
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

// FindDeal returns the deal whose ID starts with typed.
func FindDeal(s *coop.State, typed string) (deal.Deal, error) {
	return FindRow(s.Deals.Deals, typed, reason.New("deal/none", typed))
}

// FindExpense returns the expense claim with an ID prefix.
func FindExpense(s *coop.State, typed string) (fund.Claim, error) {
	return FindRow(s.Funds.Claims, typed, reason.New("expense/none", typed))
}

// FindAbout returns the ID of the listing or proposal that has an ID prefix. Payments and comments can refer to
// either.
func FindAbout(s *coop.State, typed string) (record.ID, error) {
	return FindEither(s.Listings, s.Proposals.Proposals, "about", typed)
}
