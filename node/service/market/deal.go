package market

import (
	"math"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/menu"
	"coop/node/reminder"
	"coop/node/view"
)

// DealSubject is the [view.Subject] of deals.
var DealSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskDeal, Find: dealTasks, ForAccount: true, Awaited: true},
		{Kind: TaskCloseNeed, Find: closeNeedTasks},
		{Kind: TaskReview, Find: reviewTasks},
		{Kind: TaskMediate, Find: mediateTasks},
	},
	Kinds:           []view.ItemKind{{Name: "deal", Part: menu.Offers, Reminders: reminder.Deals}},
	Identify:        identifyDeal,
	ComingDates:     comingDealDates,
	HasHistoryIn:    hasDealHistory,
	DescribeRecord:  describeDealRecord,
	DescribePayment: describeDealPayment,
	Notify:          notifyOfDeal,
}

func identifyDeal(s *coop.State, id record.ID) view.Item {
	if x, ok := s.Deals.Deals.Get(id); ok {
		return view.Item{Kind: "deal", ID: id, Title: dealTitle(s, x)}
	}
	return view.Item{}
}

func comingDealDates(v *view.View) (all []view.UpcomingDate) {
	for x := range v.State.Deals.OpenOf(v.Me.ID, v.State.Deals.Next()) {
		if x.Status == deal.Accepted && x.Until > v.Now.UnixMilli() {
			all = append(all,
				view.NewUpcomingDate("booking", x.From,
					view.Item{Kind: "deal", ID: x.ID, Title: dealTitle(v.State, x)}))
		}
	}
	return all
}

func hasDealHistory(v *view.View, p menu.Part) bool {
	return p == menu.Offers && (view.NotEmpty(v.State.Deals.OfParty(v.Me.ID, math.MaxInt64)) || HasListing(v))
}

func describeDealPayment(_ *view.View, p ledger.Payment, label string) *reason.Reason {
	if label != deal.PaymentLabel {
		return nil
	}
	return reason.New("deal/payment", p.For)
}

func describeDealRecord(v *view.View, r *record.Record) *reason.Reason {
	if b, ok := view.DecodeFields[deal.RequestBody](r); ok && r.Kind == deal.KindRequest {
		return reason.New("record/deal-request", b.With, RequestedTitle(v, b.Deal(record.ID{})))
	}
	if b, ok := view.DecodeFields[deal.StockBody](r); ok && r.Kind == deal.KindStock {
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
		b, ok := view.DecodeFields[deal.AnswerBody](r)
		return b.Deal, ok
	case deal.KindReceive, deal.KindSettle:
		b, ok := view.DecodeFields[deal.AmountBody](r)
		return b.Deal, ok
	case deal.KindDeliver:
		b, ok := view.DecodeFields[deal.DeliverBody](r)
		return b.Deal, ok
	case deal.KindReview:
		b, ok := view.DecodeFields[deal.ReviewBody](r)
		return b.Deal, ok
	}
	return record.ID{}, false
}

// DealActions returns the record kinds that the user can sign next in a deal.
func DealActions(v *view.View, x deal.Deal) (kinds []string) {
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

// DealsKeepTitle reports whether a request has copied the title of a listing, as older rules require.
func DealsKeepTitle(v *view.View, listing record.ID) bool {
	for x := range v.State.Deals.OfListing(listing, v.State.Deals.Next()) {
		if x.Title != "" {
			return true
		}
	}
	return false
}

// SeesDeal reports whether the user may see a deal. Members see disputed ones, which they may have to decide.
func SeesDeal(v *view.View, id record.ID) bool {
	x, _ := v.State.Deals.Deals.Get(id)
	return v.SeesTrade(x.Owner, x.Requester) || (v.SeesAll() && x.Status == deal.Disputed)
}
