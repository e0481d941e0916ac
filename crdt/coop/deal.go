package coop

import (
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/member"
)

// dealRules is the [subject] for deals, stock and reviews.
type dealRules struct{ noRules }

func (dealRules) kinds() map[string]kind {
	// Extra weights of the acts that can go through a listing's queue or its bookings.
	const queuePass, bookingScan = 16, 4
	act := (*step).applyDeal
	return map[string]kind{
		deal.KindRequest: {act: act, body: deal.RequestBody{}},
		deal.KindAccept:  {act: act, body: deal.AnswerBody{}, weight: bookingScan},
		deal.KindDecline: {act: act, body: deal.AnswerBody{}},
		deal.KindCancel:  {act: act, body: deal.AnswerBody{}, weight: queuePass},
		deal.KindDeliver: {act: act, body: deal.DeliverBody{}},
		deal.KindReceive: {act: act, body: deal.AmountBody{}},
		deal.KindReturn:  {act: act, body: deal.AnswerBody{}, weight: queuePass},
		deal.KindDispute: {act: act, body: deal.AnswerBody{}},
		deal.KindSettle:  {act: act, body: deal.AmountBody{}},
		deal.KindReview:  {act: act, body: deal.ReviewBody{}},
		deal.KindStock:   {act: act, body: deal.StockBody{}, weight: queuePass},
	}
}

func (dealRules) schemas() []document.Schema { return []document.Schema{deal.ReviewSchema()} }

func (dealRules) superseded() []string {
	return []string{"deal/status", "deal/not-accepted", "deal/not-disputed", "deal/amount-changed", "stock/short",
		"booking/taken", "review/twice"}
}

func (dealRules) adopt(s *step, from int64) {
	if !member.UnseenSales.In(from) && s.People.Has(member.UnseenSales) {
		for listing := range s.Deals.Stocks.All() {
			s.Deals.Taken.Put(listing, 0)
		}
	}
}

func (dealRules) depart(s *step, who record.ID) {
	s.Deals.Depart(deal.Env{People: s.People, Ledger: s.Ledger, Act: s.at, Time: s.time}, who)
}

func (s *step) applyDeal(by member.Member, r *record.Record) error {
	err := s.Deals.Apply(s.dealEnv(r), by, r)
	ends := r.Kind == deal.KindDecline || r.Kind == deal.KindCancel
	if err == nil && ends && s.People.Has(member.TurnoverOfHelpers) {
		s.releaseDeal(fieldsBody[deal.AnswerBody](r).Deal)
	}
	return err
}

func (s *step) dealEnv(r *record.Record) deal.Env {
	owner := func(listing record.ID) (record.ID, error) {
		made, err := s.erasable(listing, s.actOrigin())
		if err != nil {
			return record.ID{}, reason.New("deal/no-listing", listing)
		}
		maker, _ := s.People.Person(made.Owner)
		return maker.ID, nil
	}
	seen := func(act record.ID) bool {
		ref, signed := s.h.Find(act)
		return !signed || s.actOrigin().hasSeen(s.h, ref)
	}
	return deal.Env{People: s.People, Ledger: s.Ledger, Act: r.ID, Time: r.Time, Owner: owner, Seen: seen}
}

// ConfirmedReviews returns the number of commitments to reviews in the committed log. It is much
// cheaper than [Coop.State].
func (c *Coop) ConfirmedReviews() int {
	if c.h.Len() == 0 {
		return 0
	}
	c.settleLog()
	return c.committed.Deals.Commitments()
}
