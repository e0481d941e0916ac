package web

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// correctedOrder is like [managedOrder], for a page that needs [member.OrderCorrections].
func correctedOrder(v *api.View, r *visit, statuses ...order.Status) (api.OrderA, string, error) {
	if err := v.State.People.Need(member.OrderCorrections); err != nil {
		return api.OrderA{}, "", err
	}
	return managedOrder(v, r, statuses...)
}

// casesPage is the form for the number of cases.
type casesPage struct {
	api.OrderA
	Rows []api.OrderArticle // those that are wanted or ordered, the ones with an unfilled case first
}

func showCases(v *api.View, r *visit) (pageResult, error) {
	o, to, err := correctedOrder(v, r, order.Closed)
	var unfilled, others []api.OrderArticle
	for _, a := range o.Articles {
		if a.Filling != "" {
			unfilled = append(unfilled, a)
		} else if a.CasesSet || isNonzero(a.Count) {
			others = append(others, a)
		}
	}
	return pageResult{file: "order-cases", title: "Change the number of cases", redirect: to, style: orderStyle,
		data: casesPage{o, append(unfilled, others...)}}, err
}

// setCases also posts the empty fields that had a number, which returns them to what the baskets fill.
func setCases(v *visit) (string, error) {
	w := wish.SetOrderCases{Order: v.PathValue("id")}
	for _, f := range v.postedFields() {
		if code, ok := strings.CutPrefix(f.Name, "c:"); ok && v.typed(f.Name) != v.typed("had:"+code) {
			w.Cases = append(w.Cases, wish.ArticleCases{Code: code, Cases: f.Value})
		}
	}
	if v.typed("article") == "" && v.typed("cases") != "" {
		return "", reason.New("order/quantity-alone", v.typed("cases"))
	}
	if v.typed("article") != "" {
		w.Cases = append(w.Cases, wish.ArticleCases{Code: v.typed("article"), Cases: v.typed("cases")})
	}
	return v.changeOrder(w, v.say("The cases are saved. Send the supplier the new order."))
}

// newBasketRows is how many articles one form adds to a basket.
const newBasketRows = 4

// enterPage is the choice of a member, and then the form for their basket.
type enterPage struct {
	api.OrderA
	People  []api.Who
	Member  *api.OrderMember
	NewRows []int
}

func showEnteredBasket(v *api.View, r *visit) (pageResult, error) {
	o, to, err := correctedOrder(v, r, order.Closed)
	d := enterPage{OrderA: o, People: v.Customers()}
	for i := range newBasketRows {
		d.NewRows = append(d.NewRows, i)
	}
	for _, who := range d.People {
		if who.ID.String() == r.FormValue("who") {
			d.Member = &api.OrderMember{Who: who}
		}
	}
	for _, m := range o.Members {
		if m.Who.ID.String() == r.FormValue("who") {
			d.Member = &m
		}
	}
	return pageResult{file: "order-enter", title: "Add or change a basket", data: d, redirect: to,
		style: orderStyle}, err
}

// enterBasket stays on the basket, which then shows whether the cases cover it.
func enterBasket(v *visit) (string, error) {
	w := wish.EnterBasket{Order: v.PathValue("id"), Who: v.FormValue("who")}
	for _, f := range v.filledFields("n:") {
		w.Lines = append(w.Lines, wish.EnteredLine{Code: f.Name, Count: f.Value})
	}
	for i := range newBasketRows {
		l := wish.EnteredLine{Code: v.typed("article-" + strconv.Itoa(i)), Count: v.typed("count-" + strconv.Itoa(i))}
		if l.Code == "" && l.Count != "" {
			return "", reason.New("order/quantity-alone", l.Count)
		}
		if l.Code != "" {
			w.Lines = append(w.Lines, l)
		}
	}
	return v.signAndConfirm(w, v.say("The basket is saved. Check whether you need to order more."),
		v.orderPath()+"/baskets?who="+url.QueryEscape(w.Who))
}

// handOutPage is the choice of an article, and then the form for its portions.
type handOutPage struct {
	api.OrderA
	Packings []api.Packing
	Packing  *api.Packing
	People   []api.Who // those who have no share of Packing
}

func showHandOut(v *api.View, r *visit) (pageResult, error) {
	o, to, err := correctedOrder(v, r, order.Delivered)
	d := handOutPage{OrderA: o, Packings: o.ByArticle()}
	for _, p := range d.Packings {
		if p.Code == r.FormValue("article") {
			d.Packing, d.People = &p, slices.DeleteFunc(v.Customers(), func(who api.Who) bool {
				return slices.ContainsFunc(p.Shares, func(s api.Share) bool { return s.Who.ID == who.ID })
			})
		}
	}
	return pageResult{file: "order-hand-out", title: "Change who got what", data: d, redirect: to,
		style: orderStyle}, err
}

func handOut(v *visit) (string, error) {
	w, code := wish.HandOut{Order: v.PathValue("id")}, v.FormValue("article")
	for _, f := range v.filledFields("g:") {
		w.Portions = append(w.Portions, wish.HandedPortion{Code: code, Who: f.Name, Quantity: f.Value})
	}
	switch who, count := v.typed("who"), v.typed("count"); {
	case who != "" && count != "":
		w.Portions = append(w.Portions, wish.HandedPortion{Code: code, Who: who, Quantity: count})
	case who != "":
		return "", reason.New("order/no-quantity", code)
	case count != "":
		return "", reason.New("order/whose-portion", count)
	}
	return v.signAndConfirm(w, v.say("The portions are saved."), v.orderPath()+"/hand-out")
}
