package desk

import (
	"math"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/menu"
	"coop/node/reminder"
)

// DealSubject is the [Subject] of deals.
var DealSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskDeal, Find: (*View).dealTasks, ForAccount: true, Awaited: true},
		{Kind: TaskCloseNeed, Find: (*View).closeNeedTasks},
		{Kind: TaskReview, Find: (*View).reviewTasks},
		{Kind: TaskMediate, Find: (*View).mediateTasks},
	},
	Kinds:           []itemKind{{Name: "deal", Part: menu.Offers, Reminders: reminder.Deals}},
	Identify:        identifyDeal,
	ComingDates:     comingDealDates,
	HasHistoryIn:    hasDealHistory,
	DescribeRecord:  describeDealRecord,
	DescribePayment: describeDealPayment,
	Notify:          notifyOfDeal,
}

func identifyDeal(s *coop.State, id record.ID) Item {
	if x, ok := s.Deals.Deals.Get(id); ok {
		return Item{Kind: "deal", ID: id, Title: dealTitle(s, x)}
	}
	return Item{}
}

func comingDealDates(v *View) (all []UpcomingDate) {
	for x := range v.State.Deals.OpenOf(v.Me.ID, v.State.Deals.Next()) {
		if x.Status == deal.Accepted && x.Until > v.Now.UnixMilli() {
			all = append(all, dateOf("booking", x.From, Item{"deal", x.ID, dealTitle(v.State, x)}))
		}
	}
	return all
}

func hasDealHistory(v *View, p menu.Part) bool {
	return p == menu.Offers && (notEmpty(v.State.Deals.OfParty(v.Me.ID, math.MaxInt64)) || v.hasListing())
}

func (v *View) hasListing() bool {
	return mayHave(v.State.Listings.All(), func(_ record.ID, l listing.Listing) bool { return l.Owner == v.Me.ID })
}

func describeDealPayment(_ *View, p ledger.Payment, label string) *reason.Reason {
	if label != deal.PaymentLabel {
		return nil
	}
	return reason.New("deal/payment", p.For)
}

func describeDealRecord(v *View, r *record.Record) *reason.Reason {
	if b, ok := decodeFields[deal.RequestBody](r); ok && r.Kind == deal.KindRequest {
		return reason.New("record/deal-request", b.With, v.RequestedTitle(b.Deal(record.ID{})))
	}
	if b, ok := decodeFields[deal.StockBody](r); ok && r.Kind == deal.KindStock {
		return reason.New("record/stock", b.Listing)
	}
	id, ok := DealNamedBy(r)
	if !ok {
		return nil
	}
	return map[string]*reason.Reason{
		deal.KindAccept:  reason.New("record/deal-accept", id),
		deal.KindDecline: reason.New("record/deal-decline", id),
		deal.KindCancel:  reason.New("record/deal-cancel", id),
		deal.KindDeliver: reason.New("record/deal-deliver", id),
		deal.KindReceive: reason.New("record/deal-receive", id),
		deal.KindReturn:  reason.New("record/deal-return", id),
		deal.KindDispute: reason.New("record/deal-dispute", id),
		deal.KindSettle:  reason.New("record/deal-settle", id),
		deal.KindReview:  reason.New("record/deal-review", id),
	}[r.Kind]
}

// DealNamedBy returns the ID of the deal that a record starts or acts on.
func DealNamedBy(r *record.Record) (record.ID, bool) {
	switch r.Kind {
	case deal.KindRequest:
		return r.ID, true
	case deal.KindAccept, deal.KindDecline, deal.KindCancel, deal.KindReturn, deal.KindDispute:
		b, ok := decodeFields[deal.AnswerBody](r)
		return b.Deal, ok
	case deal.KindReceive, deal.KindSettle:
		b, ok := decodeFields[deal.AmountBody](r)
		return b.Deal, ok
	case deal.KindDeliver:
		b, ok := decodeFields[deal.DeliverBody](r)
		return b.Deal, ok
	case deal.KindReview:
		b, ok := decodeFields[deal.ReviewBody](r)
		return b.Deal, ok
	}
	return record.ID{}, false
}

// DealActions returns the record kinds that the user can sign next in a deal.
func (v *View) DealActions(x deal.Deal) (kinds []string) {
	me, underway := v.Me.ID, x.Is(deal.Accepted, deal.Delivered)
	_, reviewed := x.Commitment(me)
	for _, action := range []struct {
		kind    string
		allowed bool
	}{
		{deal.KindAccept, x.Status == deal.Requested && me == x.Owner},
		{deal.KindDecline, x.Status == deal.Requested && me == x.Owner},
		{deal.KindDeliver, underway && me == x.Provider()},
		{deal.KindReceive, underway && me == x.Recipient()},
		{deal.KindReturn, x.Returnable() && me == x.Provider()},
		{deal.KindCancel, underway || (x.Status == deal.Requested && me == x.Requester)},
		{deal.KindDispute, underway},
		{deal.KindSettle, x.Status == deal.Disputed},
		{deal.KindReview, x.Completed() && !reviewed},
	} {
		if action.allowed && x.HasParty(me) {
			kinds = append(kinds, action.kind)
		}
	}
	return kinds
}
