package market

import (
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// requestPage is the form that starts a deal, and the review that follows it.
type requestPage struct {
	Listing marketapi.Listing
	Stock   marketapi.Stock
	IsHelp  bool     // whether the user offers to help with a need
	Priced  bool     // whether the listing's price gives the amount
	Unit    string   // the currency to preselect
	Units   []string // the currencies to choose from

	Talk shared.TradeTalk // whether the note is private

	// The review only.
	Reviewing   bool
	Fields      []kit.Field // what the form posted
	Terms       deal.RequestBody
	Total, Levy api.Amount
	From, Until *time.Time
	Periods     int64 // how often each item costs the listed price, or 0
	Echo        *shared.HoursEcho
	Automatic   bool   // whether the request needs no answer from the owner
	Short       string // why the payer cannot cover it now, or empty
	ShortHint   string
}

// Queues reports whether the reviewed request would have to wait for stock.
func (p requestPage) Queues() bool { return p.Automatic && p.Stock.Count < p.Terms.Count }

func showDealRequest(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	l, err := view.FindListing(pr.State, r.PathValue("id"))
	if err != nil {
		return out, err
	}
	p := requestPage{Units: view.Units(pr.State), Unit: view.UnitCalled(pr.State, l.Price.Unit)}
	_, p.Priced = market.ItemPrice(pr.State, l)
	rate := market.BookingRate(pr.State, l)
	p.Priced = p.Priced && rate.Known()
	if p.Listing, p.Stock, err = listingWithStock(pr, l.ID.String()); err != nil {
		return out, err
	}
	p.IsHelp = shared.OwnerPays(&p.Listing)
	p.Talk = shared.NewTradeTalk(pr, r, p.Listing.Owner.ID)
	if r.Err == nil && r.PostFormValue("do") == "look" {
		err = p.loadReview(pr, r)
	}
	if p.From != nil && r.Typed("amount") == "" {
		p.Periods = rate.Periods(*p.From, *p.Until)
	}
	return kit.Page{Template: "deal-request", Title: "{0}", TitleArg: l.Title, Data: p}, err
}

func listingWithStock(pr *api.Presenter, id string) (marketapi.Listing, marketapi.Stock, error) {
	l, err := marketapi.ListingRoute.Answer(pr, api.IDRequest{ID: id})
	if err != nil {
		return l, marketapi.Stock{}, err
	}
	stock, err := marketapi.StockRoute.Answer(pr, api.IDRequest{ID: id})
	return l, stock, err
}

// loadReview fills in what the posted request would sign.
func (p *requestPage) loadReview(pr *api.Presenter, r *kit.Request) error {
	cmd, err := requestCommand(r)
	if err != nil {
		return err
	}
	if p.Terms, err = cmd.Body(pr.View); err != nil {
		return err
	}
	d := p.Terms.Deal(pr.Me.ID)
	unit, _ := pr.State.People.Unit(d.Unit)
	needed := market.StillNeeded(pr.View, d)
	p.Reviewing, p.Echo = true, shared.EchoHours(pr, cmd.Amount, d.Unit)
	p.Total = api.Amount{Amount: ledger.FormatAmount(d.Amount, unit), Unit: d.Unit}
	p.Levy = api.Amount{Amount: ledger.FormatAmount(needed-d.Amount, unit), Unit: d.Unit}
	if d.From != 0 {
		p.From, p.Until = new(time.UnixMilli(d.From)), new(time.UnixMilli(d.Until))
	}
	stock, _ := pr.State.Deals.Stocks.Get(d.Listing)
	p.Automatic = stock.Serves(d)
	if short := market.Shortfall(pr.View, d.Account(), needed); short != nil {
		said := pr.Error(short)
		p.Short, p.ShortHint = said.Text, said.Hint
	}
	for _, name := range strings.Fields("count amount unit from from-time until until-time loan note message") {
		p.Fields = append(p.Fields, kit.Field{Name: name, Value: r.Typed(name)})
	}
	return nil
}

// typedQuantity returns the posted field "count", or nil if it is empty.
func typedQuantity(r *kit.Request) (*int64, error) {
	if r.Typed("count") == "" {
		return nil, nil
	}
	n, ok := parse.Int[int64](r.Typed("count"))
	if !ok {
		return nil, reason.New("request/number", "count", r.Typed("count"))
	}
	return &n, nil
}

// requestCommand returns the request that the posted form describes.
func requestCommand(r *kit.Request) (cmd market.RequestDeal, err error) {
	lastDay := r.Typed("until")
	if lastDay == "" && r.Typed("until-time") != "" {
		lastDay = r.Typed("from")
	}
	cmd = market.RequestDeal{
		Listing: r.PathValue("id"), Amount: r.Typed("amount"), Unit: r.Typed("unit"), Loan: r.Typed("loan") != "",
		From:  strings.TrimSpace(r.Typed("from") + " " + r.Typed("from-time")),
		Until: strings.TrimSpace(lastDay + " " + r.Typed("until-time")), Note: r.Typed("note"),
	}
	cmd.Message = r.Typed("message")
	cmd.Count, err = typedQuantity(r)
	return cmd, err
}

func reviewRequest(r *kit.Request) (string, error) { return r.Review(requestCommand(r)) }

// sendRequest signs the request, unless its total is no longer the one that the user reviewed.
func sendRequest(r *kit.Request) (string, error) {
	cmd, err := requestCommand(r)
	if err != nil {
		return "", err
	}
	cmd.Expect = r.Typed("total")
	return r.SignAndOpen("/deals/", cmd)
}

// stockPage is the form with which an owner sets a listing's stock.
type stockPage struct {
	Listing marketapi.Listing
	Stock   marketapi.Stock
}

func showStockForm(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var p stockPage
	if p.Listing, p.Stock, err = listingWithStock(pr, r.PathValue("id")); err == nil && !p.Listing.Mine {
		out.Redirect = "/offers/" + p.Listing.ID.String()
		return out, nil
	}
	return kit.Page{Template: "deal-stock", Title: "Stock and bookings", Data: p}, err
}

func saveStock(r *kit.Request) (string, error) {
	count, err := typedQuantity(r)
	if err != nil {
		return "", err
	}
	cmd := market.SetStock{Listing: r.PathValue("id"), Mode: r.EditedText("mode"), Loan: r.EditedCheckbox("loan")}
	if r.Edited("count") != nil {
		cmd.Count = count
	}
	if taken, ok := parse.Int[int64](r.Typed("taken")); ok {
		cmd.Taken = &taken
	}
	_, err = r.Do(cmd)
	return "/offers/" + cmd.Listing, err
}
