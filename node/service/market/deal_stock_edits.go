package market

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

var stockModeLabels = map[deal.Mode]*reason.Reason{
	deal.Manual: reason.New("edit/stock-manual"), deal.FirstCome: reason.New("edit/stock-first-come"),
	deal.Bookable: reason.New("edit/stock-bookable"), deal.Unlimited: reason.New("edit/stock-unlimited"),
}

// StockEdits merges edits of a listing's stock. Its counts include what was taken, as in [deal.State.StockOf].
var StockEdits = edit.Declare(edit.Type[deal.StockBody]{
	Name: "stock", Kind: deal.KindStock,
	Parts: []edit.Part[deal.StockBody]{
		edit.Shown(reason.New("edit/part-stock"), func(v *view.View, _ edit.Key, b deal.StockBody) []*reason.Reason {
			if b.Mode == deal.Unlimited {
				return nil
			}
			return edit.Value(unsold(v, b))
		}, "Count"),
		edit.Shown(reason.New("edit/part-stock-mode"), showStockMode, "Mode"),
		edit.Shown(reason.New("edit/part-price"), func(_ *view.View, _ edit.Key, b deal.StockBody) []*reason.Reason {
			if b.Unit == "" {
				return nil
			}
			return edit.Value(reason.Amount{N: b.Price, Unit: b.Unit})
		}, "Price", "Unit"),
		edit.Plain[deal.StockBody]("Loan", reason.New("edit/part-loan")),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[deal.StockBody] {
		b := edit.BodyOf[deal.StockBody](act)
		b.Count += b.Taken
		if b.Mode == deal.Unlimited {
			b = deal.StockBody{Listing: b.Listing, Mode: deal.Unlimited}
		}
		return edit.One(edit.Key{In: b.Listing}, b)
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (deal.StockBody, bool) {
		return a.Deals.StockOf(key.In), true
	},
	Initial: func(_ *view.View, key edit.Key) (deal.StockBody, bool) {
		return deal.StockBody{Listing: key.In, Mode: deal.Unlimited}, true
	},
	// Without a stock there are no other parts, so starting or ending one is merged with nothing.
	Replaces: func(old, edited deal.StockBody) bool {
		return old.Mode == deal.Unlimited || edited.Mode == deal.Unlimited
	},
	Replaced: func(_ *view.View, _ edit.Key, _, present deal.StockBody) bool { return present.Mode == deal.Unlimited },
	Save: func(a *command.Author, all []edit.Merged[deal.StockBody]) ([]command.Unsigned, error) {
		b := all[0].Value
		return SetStock{
			Listing: b.Listing.String(), Count: new(unsold(a.View, b)), Mode: StockModes[min(b.Mode, deal.Unlimited)],
			Loan: &b.Loan,
		}.Records(a)
	},
	MayEdit: func(v *view.View, m member.Member, key edit.Key) bool {
		l, listed := v.State.Listings.Get(key.In)
		owner, _ := v.State.People.Person(l.Owner)
		return listed && owner.ID == m.ID
	},
	Title: func(_ *view.View, key edit.Key, _ deal.StockBody) *reason.Reason {
		return reason.New("edit/of-stock", key.In)
	},
})

// unsold returns what is left of a count that includes what was taken.
func unsold(v *view.View, b deal.StockBody) int64 {
	taken, _ := v.State.Deals.Taken.Get(b.Listing)
	return max(0, b.Count-taken)
}

func showStockMode(_ *view.View, _ edit.Key, b deal.StockBody) []*reason.Reason {
	return []*reason.Reason{stockModeLabels[min(b.Mode, deal.Unlimited)]}
}
