package books

import (
	"cmp"

	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/shared"
)

// paymentSubject is the listing or proposal that a payment is for.
type paymentSubject struct {
	ID, Path, Title string
	Listing         *marketapi.Listing // nil for a proposal
}

// findPaymentSubject looks up a listing or a proposal. It returns nil for an empty id.
func findPaymentSubject(pr *api.Presenter, id string) (*paymentSubject, error) {
	if id == "" {
		return nil, nil
	}
	l, err := marketapi.ListingRoute.Answer(pr, api.IDRequest{ID: id})
	if err == nil {
		return &paymentSubject{l.ID.String(), "/offers/" + l.ID.String(), l.Title, &l}, nil
	}
	p, proposalErr := decideapi.ProposalRoute.Answer(pr, api.IDRequest{ID: id})
	if proposalErr != nil {
		return nil, err
	}
	return &paymentSubject{p.ID.String(), "/decisions/" + p.ID.String(), cmp.Or(p.DisplayTitle, p.Title), nil}, nil
}

// reversedBy returns the subject's listing if a payment from payer to payee would go against its normal direction, and
// nil otherwise. The subject may be nil.
func (s *paymentSubject) reversedBy(payer, payee record.ID) *marketapi.Listing {
	if s == nil || s.Listing == nil {
		return nil
	}
	unexpected := payer
	if shared.OwnerPays(s.Listing) {
		unexpected = payee
	}
	if s.Listing.Party().ID != unexpected {
		return nil
	}
	return s.Listing
}
