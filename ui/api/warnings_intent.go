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
func (pr *Presenter) doubtIntent(cmd wish.Command) *reason.Reason {
	switch cmd := cmd.(type) {
	case wish.PostponeItem:
		if m, err := desk.FindMeeting(pr.State, cmd.Meeting); cmd.Meeting != "" && err == nil &&
			pr.MeetingEnd(m) < pr.Now.UnixMilli() {
			return reason.New("room/moved-to-past", m.Title)
		}
	case wish.EnterBankLine:
		if !cmd.Out && cmd.Categories != nil {
			return pr.doubtAssetSale(*cmd.Categories)
		}
	case wish.AddCatalogueArticle:
		return doubtPriceBasis(cmd.CatalogueFields)
	case wish.EditCatalogueArticle:
		return doubtPriceBasis(cmd.CatalogueFields)
	case wish.SendMessage:
		if to, err := desk.FindAccount(pr.State, cmd.To); err == nil {
			return pr.ReplyWarning(to)
		}
	case wish.CastBallot:
		return pr.doubtSharedVote(cmd.Proposal)
	}
	return nil
}

// doubtAssetSale warns of taxed money that comes in for an asset. The tax report can only guess whether it is a sale.
func (pr *Presenter) doubtAssetSale(categories []string) *reason.Reason {
	taxed := slices.ContainsFunc(categories, func(typed string) bool {
		rate, _ := desk.FindIncludedRate(pr.State, typed)
		return rate > 0
	})
	for _, typed := range categories {
		if c, rate, _ := desk.FindTaxedCategory(pr.State, typed); c.Kind == category.Asset && (taxed || rate > 0) {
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
func (s *Server) doubtsBefore(ctx context.Context, cmd wish.Command) (all []*reason.Reason) {
	var find func(*desk.View) []*reason.Reason
	switch cmd := cmd.(type) {
	case wish.EnterSlips:
		find = func(v *desk.View) []*reason.Reason { return doubtEntered(v, cmd) }
	case wish.AcceptSlips:
		find = func(v *desk.View) []*reason.Reason { return doubtAccepted(v, cmd.Payments...) }
	case wish.Accept:
		find = func(v *desk.View) []*reason.Reason { return doubtAccepted(v, cmd.Payment) }
	case wish.ReceiveDeal:
		find = func(v *desk.View) []*reason.Reason {
			if x, err := desk.FindDeal(v.State, cmd.Deal); err == nil {
				return v.DealWarnings(x)
			}
			return nil
		}
	case wish.CorrectBookEntry:
		find = func(v *desk.View) []*reason.Reason { return facts.ReopensYear(v, cmd.Entry) }
	case wish.ReverseBookEntry:
		find = func(v *desk.View) []*reason.Reason { return facts.ReopensYear(v, cmd.Entry) }
	case wish.RecordTaxReturn:
		find = cmd.Doubts
	case wish.ProposeJournal:
		find = cmd.Doubts
	case wish.CollectOrder:
		find = cmd.Doubts
	case wish.EditCatalogueArticle:
		find = cmd.Doubts
	case wish.RemoveCatalogueArticles:
		find = cmd.Doubts
	default:
		return nil
	}
	_ = s.node.Read(ctx, func(v *desk.View) {
		if v.State != nil {
			all = find(v)
		}
	})
	return all
}
