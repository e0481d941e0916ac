package orders

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// casesPage is the form for the number of cases.
type casesPage struct {
	ordersapi.OrderResponse
	Rows []ordersapi.OrderArticle // those that are wanted or ordered, the ones with an unfilled case first
}

func showCases(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	o, to, err := managedOrder(pr, r, order.Closed)
	var unfilled, others []ordersapi.OrderArticle
	for _, a := range o.Articles {
		if a.Filling != "" {
			unfilled = append(unfilled, a)
		} else if a.CasesSet || kit.IsNonzero(a.Count) {
			others = append(others, a)
		}
	}
	return kit.Page{Template: "order-cases", Title: "Change the number of cases", Redirect: to, Style: orderStyle,
		Data: casesPage{o, append(unfilled, others...)}}, err
}

// setCases also posts the empty fields that had a number, which returns them to what the baskets fill.
func setCases(r *kit.Request) (string, error) {
	cmd := orders.SetOrderCases{Order: r.PathValue("id")}
	for _, f := range r.PostedFields() {
		if code, ok := strings.CutPrefix(f.Name, "c:"); ok && r.Typed(f.Name) != r.Typed("had:"+code) {
			if r.Typed("loose:"+code) != "" && isBareWeight(f.Value) {
				f.Value += " kg"
			}
			cmd.Cases = append(cmd.Cases, orders.ArticleCases{Code: code, Cases: f.Value})
		}
	}
	if r.Typed("article") == "" && r.Typed("cases") != "" {
		return "", reason.New("order/quantity-alone", r.Typed("cases"))
	}
	if r.Typed("article") != "" {
		cmd.Cases = append(cmd.Cases, orders.ArticleCases{Code: r.Typed("article"), Cases: r.Typed("cases")})
	}
	return changeOrder(r, cmd, r.Say("The cases are saved. Send the supplier the new order."))
}

// isBareWeight reports whether typed is a number of kilograms without its unit.
func isBareWeight(typed string) bool {
	_, err := orders.ReadQuantity(order.Article{Per: order.Kilogram}, typed)
	return err == nil && strings.TrimSpace(typed) != "" && !strings.ContainsAny(typed, "gG")
}

// newBasketRows is how many articles one form adds to a basket.
const newBasketRows = 4

// enterPage is the choice of a member, and then the form for their basket.
type enterPage struct {
	ordersapi.OrderResponse
	People   []api.Who
	Member   *ordersapi.OrderMember
	Customer bool // whether Member is a customer, to whose basket no article can be added
	NewRows  []int
	Doubted  string // see [confirmDoubts]
}

func showEnteredBasket(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	o, to, err := managedOrder(pr, r, order.Open, order.Closed)
	d, chosen := enterPage{OrderResponse: o}, r.FormValue("who")
	d.Doubted, _ = r.Result.(string)
	if o.Status == order.Closed.String() {
		d.People, chosen = ordersapi.Customers(pr), basketOwner(pr, o, chosen)
	} else if o.Members = nil; to == "" && len(withCustomers(pr, o).Members) == 0 { // members change their own
		to = orderPath(r)
	}
	for i := range newBasketRows {
		d.NewRows = append(d.NewRows, i)
	}
	for _, who := range d.People {
		if who.ID.String() == chosen {
			d.Member = &ordersapi.OrderMember{Who: who}
		}
	}
	for i, m := range withCustomers(pr, o).Members {
		customer := i >= len(o.Members)
		if customer {
			d.People = append(d.People, m.Who)
		}
		if m.Who.ID.String() == chosen {
			d.Member, d.Customer = &m, customer
		}
	}
	if d.Customer {
		d.NewRows = nil
	}
	return kit.Page{Template: "order-enter", Title: "Add or change a basket", Data: d, Redirect: to,
		Style: orderStyle}, err
}

// basketOwner returns the ID under which an order has the goods of the person with an ID, such as their household's.
func basketOwner(pr *api.Presenter, o ordersapi.OrderResponse, id string) string {
	stored, _ := pr.State.Orders.Orders.Get(o.ID)
	if owner, err := orders.FindBasketOwner(pr.View, stored, id); err == nil {
		return owner.String()
	}
	return id
}

// enterBasket stays on the basket, which then shows whether the cases cover it.
func enterBasket(r *kit.Request) (string, error) {
	cmd := orders.EnterBasket{Order: r.PathValue("id"), Who: r.FormValue("who")}
	for _, f := range r.FilledFields("n:") {
		cmd.Lines = append(cmd.Lines, orders.EnteredLine{Code: f.Name, Count: f.Value})
	}
	for i := range newBasketRows {
		l := orders.EnteredLine{Code: r.Typed("article-" + strconv.Itoa(i)), Count: r.Typed("count-" + strconv.Itoa(i))}
		if l.Code == "" && l.Count != "" {
			return "", reason.New("order/quantity-alone", l.Count)
		}
		if l.Code != "" {
			cmd.Lines = append(cmd.Lines, l)
		}
	}
	if err := r.ReadView(func(at *api.Presenter) error { return confirmDoubts(r, cmd.Doubts(at.View)) }); err != nil {
		return "", err
	}
	return r.SignAndConfirm(cmd, r.Say("The basket is saved. Check whether you need to order more."),
		orderPath(r)+"/baskets?who="+url.QueryEscape(cmd.Who))
}

// handOutPage is the choice of an article, and then the form for its portions.
type handOutPage struct {
	ordersapi.OrderResponse
	Packings []ordersapi.Packing
	Packing  *ordersapi.Packing
	People   []api.Who // those who have no share of Packing
	Doubted  string    // see [confirmDoubts]
}

func showHandOut(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	o, to, err := managedOrder(pr, r, order.Delivered)
	packed, people := withCustomers(pr, o), ordersapi.Customers(pr)
	for _, m := range packed.Members {
		if pr.State.Orders.IsCustomer(o.ID, m.Who.ID) {
			people = append(people, m.Who)
		}
	}
	d := handOutPage{OrderResponse: o, Packings: packed.ByArticle()}
	d.Doubted, _ = r.Result.(string)
	for _, p := range d.Packings {
		if p.Code == r.FormValue("article") {
			d.Packing, d.People = &p, slices.DeleteFunc(people, func(who api.Who) bool {
				owner := basketOwner(pr, o, who.ID.String())
				return slices.ContainsFunc(p.Shares, func(s ordersapi.Share) bool { return s.Who.ID.String() == owner })
			})
		}
	}
	return kit.Page{Template: "order-hand-out", Title: "Change who got what", Data: d, Redirect: to,
		Style: orderStyle}, err
}

func handOut(r *kit.Request) (string, error) {
	cmd, code := orders.HandOut{Order: r.PathValue("id")}, r.FormValue("article")
	for _, f := range r.FilledFields("g:") {
		cmd.Portions = append(cmd.Portions, orders.HandedPortion{Code: code, Who: f.Name, Quantity: f.Value})
	}
	switch who, count := r.Typed("who"), r.Typed("count"); {
	case who != "" && count != "":
		cmd.Portions = append(cmd.Portions, orders.HandedPortion{Code: code, Who: who, Quantity: count})
	case who != "":
		return "", reason.New("order/no-quantity", code)
	case count != "":
		return "", reason.New("order/whose-portion", count)
	}
	if err := r.ReadView(func(at *api.Presenter) error { return confirmDoubts(r, cmd.Doubts(at.View)) }); err != nil {
		return "", err
	}
	return r.SignAndConfirm(cmd, r.Say("The portions are saved."), orderPath(r)+"/hand-out")
}
