package orders

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"html/template"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// basketPage is the ordering page. See order_basket_form.go for its fields.
type basketPage struct {
	ordersapi.OrderResponse
	ordersapi.ArticlesRequest
	Debts      []ordersapi.OrderDebt // what the user has yet to accept or dispute
	Categories []string
	Rows       []basketRow // the articles on this page
	Carried    []kit.Field // the fields of the touched lines that are on other pages

	Lines             int    // the number of articles in the basket, with the unsaved changes
	Estimate, Maximum string // what they cost; empty if the basket has an error
	Available         string // what the user can spend on this basket
	Unsaved           bool   // whether saving would change the basket
	Renew             string // identifies the higher prices that saving accepts, if any; see [renewalDigest]
	MarginPercent     string
	Doubted           string // see [confirmDoubts]

	OrdersLeft int // how many more orders the user's standing order fills
}

// basketRow is an article with the values of its fields.
type basketRow struct {
	ordersapi.OrderArticle
	lineFields
	Was     string        // see [wasField]
	Heading template.HTML // set if it begins a group
	Total   string        // the line's part of the estimate, or empty
	Open    bool          // whether its further fields are shown
}

// InCases reports whether the supplier sells the article in larger amounts than members order.
func (r basketRow) InCases() bool { return r.Case != r.Step }

func newBasketPage(pr *api.Presenter, r *kit.Request, all ordersapi.OrderResponse) (d basketPage) {
	o, _ := pr.State.Orders.Orders.Get(all.ID)
	d.Debts = ordersapi.OpenDebts(pr)
	touched := unsavedLines(pr, r, o)
	waiting, hidden := readUnsentLines(pr, r, o, touched)
	saved, had := pr.State.Orders.Baskets.Get(order.Key{In: o.ID, Of: pr.Me.ID})
	d.ArticlesRequest = articleSelection(r, had || len(touched)+len(waiting) > 0)
	stepped := applyStep(r, pr, o, touched)
	if r.Err != nil && r.Err.Code == codePricesChanged {
		d.ArticlesRequest = ordersapi.ArticlesRequest{Only: ordersapi.OnlyMine, Page: 1} // it shows the new prices
	}
	if codes := touched.dropUnoffered(pr, o); codes != nil {
		r.Err = r.LocalizeError(pr.Error(reason.New("order/no-longer-offered", codes)))
	}
	keepUnsaved(pr, r, o, touched)
	d.Doubted, _ = r.Result.(string)
	unsigned := waiting.with(touched)
	d.OrderResponse = all
	d.Also = strings.Join(slices.Sorted(maps.Keys(unsigned)), "\n")
	_ = ordersapi.SelectArticles(pr, &d.OrderResponse, d.ArticlesRequest) // the selection is always valid
	d.Categories, d.Page, d.Renew = d.Found.Categories, d.Found.Page, renewalDigest(pr, o)

	unit, _ := pr.State.People.Unit(o.Unit)
	d.Available = ledger.FormatAmount(
		max(0, pr.State.Ledger.Available(pr.State.People, o.Account(pr.Me.ID)))+saved.Reserved, unit)
	draft, err := unsigned.command(o.ID.String(), d.Renew != "").Draft(pr.View)
	if err != nil {
		d.Unsaved, d.Lines, r.Err = true, len(saved.Lines), cmp.Or(r.Err, r.LocalizeError(pr.Error(err)))
	} else {
		d.Unsaved, d.Lines = draft.Changed, len(draft.Estimates)
		d.Estimate, d.Maximum = ledger.FormatAmount(draft.Estimate, unit), ledger.FormatAmount(draft.Maximum, unit)
	}
	if waiting != nil {
		d.Unsaved = len(touched) > 0
	}
	d.MarginPercent = strconv.FormatInt(pr.State.People.Bylaws.Number(member.OrderMargin), 10)

	for i, a := range d.Articles {
		row := basketRow{OrderArticle: a, lineFields: savedFields(r, a)}
		if line, ok := waiting[a.Code]; ok {
			row.lineFields = line.lineFields
		}
		row.Was = row.was(offerDigest(a.Price, a.Weighed, a.Measure))
		if line, ok := touched[a.Code]; ok {
			row.lineFields = line.lineFields
			delete(touched, a.Code)
		}
		if n, ok := draft.Estimates[a.Code]; ok {
			row.Total = ledger.FormatAmount(n, unit)
		}
		row.Open = row.InCases() && (a.Code == stepped ||
			(d.Only == ordersapi.OnlyMine && a.Filling != "" && row.Extra == ""))
		row.Open = row.Open || (a.Mine != nil && a.Mine.Dropped) // to show its highest price
		if row.Heading = articleHeading(r, a, d.Categories); i > 0 &&
			row.Heading == articleHeading(r, d.Articles[i-1], d.Categories) {
			row.Heading = ""
		}
		d.Rows = append(d.Rows, row)
	}
	d.Carried = append(touched.fields(), hidden...)
	if d.StandingLeft != nil {
		d.OrdersLeft = int(*d.StandingLeft)
	}
	return d
}

// articleHeading returns the heading under which an article is listed.
func articleHeading(r *kit.Request, a ordersapi.OrderArticle, categories []string) template.HTML {
	switch {
	case a.Recent:
		return r.Say("You ordered these last time")
	case a.Category != "":
		return kit.Isolated(a.Category)
	case len(categories) > 0:
		return r.Say("Other articles")
	}
	return r.Say("Articles")
}

// articleSelection reads the selection from the button that was pressed. A search starts on its first page, and among
// all articles. Without a button, the page shows the user's basket if they have one.
func articleSelection(r *kit.Request, hasBasket bool) ordersapi.ArticlesRequest {
	form := r.URL.Query()
	if r.PostForm.Has("view") {
		form = r.PostForm
	}
	q := ordersapi.ArticlesRequest{Search: strings.TrimSpace(form.Get("q")), Category: form.Get("category")}
	view, page, _ := strings.Cut(cmp.Or(form.Get("go"), form.Get("view")), ":")
	if view == "" && hasBasket && q.Search+q.Category == "" {
		view = ordersapi.OnlyMine
	}
	switch view {
	case ordersapi.OnlyMine, ordersapi.OnlyAlmostFull:
		q = ordersapi.ArticlesRequest{Only: view}
	case "all":
		q = ordersapi.ArticlesRequest{}
	}
	q.Page, _ = strconv.Atoi(page) // anything else is the first page
	q.Page = max(q.Page, 1)
	return q
}

// View returns the value of a button that leads to a page of the current selection.
func (d basketPage) View(page int) string { return cmp.Or(d.Only, "found") + ":" + strconv.Itoa(page) }

const codePricesChanged = "order/prices-changed"

// digestOf returns a short text that changes when one of the values does.
func digestOf(values ...any) string {
	h := fnv.New32a()
	fmt.Fprintln(h, values...)
	return strconv.FormatUint(uint64(h.Sum32()), 36)
}

// offerDigest identifies the terms of an article, so that a line is not saved on terms that its owner has not seen.
func offerDigest(price string, weighed bool, measure string) string {
	return digestOf(price, weighed, measure)
}

// currentOffer returns the [offerDigest] of the article with a code, or "" if the order does not offer it.
func currentOffer(pr *api.Presenter, o order.Order, code string) string {
	a, ok := orders.OfferedArticle(pr.State, o, code)
	if !ok {
		return ""
	}
	unit, _ := pr.State.People.Unit(o.Unit)
	return offerDigest(ledger.FormatAmount(a.Price(o.Markup), unit), a.Weighed(), a.Measure)
}

// renewalDigest identifies the prices of the user's basket if they have risen beyond what it allows, and is otherwise
// empty. Saving then signs the whole basket at those prices.
func renewalDigest(pr *api.Presenter, o order.Order) string {
	if prices := orders.OutgrownBasket(pr.View, o); prices != nil {
		return digestOf(prices)
	}
	return ""
}

func saveBasket(r *kit.Request) (string, error) {
	touched := postedTouchedLines(r)
	cmd, unchanged := touched.command(r.PathValue("id"), r.Typed("renew") != ""), false
	var key string
	err := r.ReadView(func(at *api.Presenter) error {
		o, err := orders.FindOrder(at.State, cmd.Order)
		key = unsavedKey(at, o)
		if err != nil || o.Status != order.Open {
			return err
		}
		waiting, err := checkUnsentLines(at, r, o)
		if err != nil {
			return err
		}
		if now := renewalDigest(at, o); (cmd.Renew && now != "" && now != r.Typed("renew")) ||
			touched.areOutdated(at, o) {
			return reason.New(codePricesChanged)
		} else if now == "" {
			cmd.Renew = false
		}
		draft, err := cmd.Draft(at.View)
		unchanged = err == nil && !waiting && !draft.Changed && len(draft.Estimates) > 0
		if err != nil {
			return err
		}
		return confirmDoubts(r, draft.Doubts())
	})
	if err != nil {
		return "", err
	}
	kept := false
	if unchanged {
		err = r.DiscardRefused()
	} else {
		_, kept, err = r.DoOrKeep(cmd)
	}
	if err != nil {
		return "", err
	}
	r.Server.Unsaved.Delete(key)
	if !kept {
		r.SetConfirmation(r.Say("Your basket is saved. You can change it until the order closes."))
	}
	return orderPath(r), nil
}

// confirmDoubts fails with the first doubt about a quantity, unless the form confirms exactly these. It leaves the
// value for that confirmation as the action's result.
func confirmDoubts(r *kit.Request, doubts []*reason.Reason) error {
	digest := digestOf(doubts)
	if len(doubts) == 0 || r.Typed("sure") == digest {
		return nil
	}
	r.Result = digest
	return doubts[0]
}

func repeatBasket(r *kit.Request) (string, error) {
	cmd := orders.RepeatBasket{Order: r.PathValue("id"), Stop: r.Typed("stop") != ""}
	if cmd.Stop {
		return changeOrder(r, cmd, r.Say("Your standing order is stopped."))
	}
	if err := checkBasketSaved(r); err != nil {
		return "", err
	}
	orders, err := r.OptionalNumber("orders")
	if err != nil {
		return "", err
	}
	cmd.Orders, cmd.Max = uint32(orders), r.Typed("max")
	if orders == 0 && r.Typed("orders") != "" {
		return "", reason.New("order/standing-orders", order.MaxStandingOrders)
	}
	return changeOrder(r, cmd,
		r.Say("Your standing order is saved.")+" "+r.Say("It fills the orders that open from now on."))
}

func placeStanding(r *kit.Request) (string, error) {
	cmd := orders.RepeatBasket{Order: r.PathValue("id"), Now: true}
	return changeOrder(r, cmd, r.Say("Your basket is saved. You can change it until the order closes."))
}

func releaseBasket(r *kit.Request) (string, error) {
	return changeOrder(r, orders.ReleaseBasket{Order: r.PathValue("id")}, r.Say("Your reservation is released."))
}

func pauseStanding(r *kit.Request) (string, error) {
	if r.Typed("back") == "" {
		return "", reason.New("order/pause-day", "")
	}
	cmd := orders.PauseStanding{Order: r.PathValue("id"), Until: r.Typed("back")}
	return changeOrder(r, cmd, r.Say("Your standing order is paused."))
}

func resumeStanding(r *kit.Request) (string, error) {
	return changeOrder(r, orders.PauseStanding{Order: r.PathValue("id")}, r.Say("Your standing order is saved."))
}
