package api

import (
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/order"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api/internal/facts"
)

// doubtIntent says why a valid command may not do what its user meant, or returns nil.
func (v *View) doubtIntent(w wish.Wish) *reason.Reason {
	switch w := w.(type) {
	case wish.PostponeItem:
		if m, err := desk.FindMeeting(v.State, w.Meeting); w.Meeting != "" && err == nil &&
			v.MeetingEnd(m) < v.Now.UnixMilli() {
			return reason.New("room/moved-to-past", m.Title)
		}
	case wish.EnterBankLine:
		if !w.Out && w.Categories != nil {
			return v.doubtAssetSale(*w.Categories)
		}
	case wish.AddCatalogueArticle:
		return doubtPriceBasis(w.CatalogueFields)
	case wish.EditCatalogueArticle:
		return doubtPriceBasis(w.CatalogueFields)
	case wish.SendMessage:
		if to, err := desk.FindAccount(v.State, w.To); err == nil {
			return v.ReplyWarning(to)
		}
	case wish.CastBallot:
		return v.doubtSharedVote(w.Proposal)
	}
	return nil
}

// doubtAssetSale warns of taxed money that comes in for an asset. The tax report can only guess whether it is a sale.
func (v *View) doubtAssetSale(categories []string) *reason.Reason {
	taxed := slices.ContainsFunc(categories, func(typed string) bool {
		rate, _ := desk.FindIncludedRate(v.State, typed)
		return rate > 0
	})
	for _, typed := range categories {
		if c, rate, _ := desk.FindTaxedCategory(v.State, typed); c.Kind == category.Asset && (taxed || rate > 0) {
			return reason.New("tax/asset-sale")
		}
	}
	return nil
}

// doubtPriceBasis warns of a price for a kilogram that was typed together with another weight.
func doubtPriceBasis(f wish.CatalogueFields) *reason.Reason {
	if f.Weighed == nil || !*f.Weighed || f.Price == nil || f.Measure == nil {
		return nil
	}
	if size := order.SizeOf(*f.Measure); size.Unit != "g" || size.N == order.Kilogram {
		return nil
	}
	return reason.New("supplier/per-kilogram", *f.Measure)
}

// doubtsBefore returns the doubts about a command that only the state before it shows. Afterwards, every slip would
// equal a payment, for example. The command itself reports any error.
func (s *Server) doubtsBefore(ctx context.Context, w wish.Wish) (all []*reason.Reason) {
	var find func(*desk.Desk) []*reason.Reason
	switch w := w.(type) {
	case wish.EnterSlips:
		find = func(d *desk.Desk) []*reason.Reason { return doubtEntered(d, w) }
	case wish.AcceptSlips:
		find = func(d *desk.Desk) []*reason.Reason { return doubtAccepted(d, w.Payments...) }
	case wish.Accept:
		find = func(d *desk.Desk) []*reason.Reason { return doubtAccepted(d, w.Payment) }
	case wish.ReceiveDeal:
		find = func(d *desk.Desk) []*reason.Reason {
			if x, err := desk.FindDeal(d.State, w.Deal); err == nil {
				return d.DealWarnings(x)
			}
			return nil
		}
	case wish.CorrectBookEntry:
		find = func(d *desk.Desk) []*reason.Reason { return facts.ReopensYear(d, w.Entry) }
	case wish.ReverseBookEntry:
		find = func(d *desk.Desk) []*reason.Reason { return facts.ReopensYear(d, w.Entry) }
	case wish.RecordTaxReturn:
		find = w.Doubts
	case wish.ProposeJournal:
		find = w.Doubts
	case wish.CollectOrder:
		find = w.Doubts
	case wish.EditCatalogueArticle:
		find = w.Doubts
	case wish.RemoveCatalogueArticles:
		find = w.Doubts
	default:
		return nil
	}
	_ = s.node.Read(ctx, func(d *desk.Desk) {
		if d.State != nil {
			all = find(d)
		}
	})
	return all
}
