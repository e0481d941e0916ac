package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shelf"
)

// shelfRules is the [subject] for the shop shelf.
type shelfRules struct{ noRules }

func (shelfRules) kinds() map[string]kind {
	const visitsLines = 16 // extra weight of a refund, which goes through the lines of a booking
	act := (*step).applyShelf
	return map[string]kind{
		shelf.KindStock:  {act: act, body: shelf.StockBody{}},
		shelf.KindTake:   {act: act, body: shelf.TakeBody{}},
		shelf.KindPay:    {act: act, body: shelf.BookingBody{}},
		shelf.KindRefund: {act: act, body: shelf.BookingBody{}, weight: visitsLines},
	}
}

func (shelfRules) superseded() []string {
	return []string{"shelf/paid", "shelf/reversed", "shelf/surplus-added"}
}

func (s *step) applyShelf(by member.Member, r *record.Record) error {
	err := s.Shop.ApplyIn(s.orderEnv(), by, r)
	if err == nil && r.Kind == shelf.KindRefund && s.People.Has(member.TurnoverOfHelpers) {
		s.releasePurchase(r)
	}
	return err
}
