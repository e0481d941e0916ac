package orders

import (
	"net/url"

	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// maxAmendRows is how many articles the page lists to choose from.
const maxAmendRows = 30

// amendPage is the choice of an article to correct with the form for a new one, or the form for the chosen article.
type amendPage struct {
	ordersapi.OrderResponse
	Search  string
	Found   []ordersapi.CorrectableArticle
	More    bool // whether more articles match
	Editing *ordersapi.CorrectableArticle
	Fields  articleInputs
}

// articleInputs has the initial values of the form for an article.
type articleInputs struct {
	Name, Measure, Category, Note, Per, Net, WithTax, Deposit, Tax, Case, Step string
}

func showOrderArticles(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	o, to, err := managedOrder(pr, r, order.Open, order.Closed, order.Delivered)
	if err != nil || to != "" {
		return kit.Page{Redirect: to}, err
	}
	d := amendPage{OrderResponse: o, Search: r.FormValue("q")}
	if code := r.Query("article"); code != "" {
		a, err := ordersapi.ArticleToCorrect(pr, o.ID, code)
		if err != nil {
			return out, err
		}
		d.Editing, d.Fields = &a, articleInputs{Name: a.Name, Measure: a.Measure, Category: a.Category, Note: a.Note,
			Net: r.FormatInput(a.Net), Deposit: r.FormatInputUnlessZero(a.Deposit), Tax: r.FormatInputUnlessZero(a.Tax),
			Case: r.FormatInput(a.Case), Step: r.FormatInput(a.Step)}
		if a.WithTax != "" {
			d.Fields.Net, d.Fields.WithTax = r.FormatInput(a.WithTax), "1"
		}
		if a.Weighed {
			d.Fields.Per = "kg"
		}
	} else {
		d.Found, d.More = ordersapi.ArticlesToCorrect(pr, o.ID, d.Search, maxAmendRows)
	}
	return kit.Page{Template: "order-amend", Title: "Change the articles", Data: d, Style: orderStyle}, nil
}

// postedArticle reads the form for an article. Fields that the form does not have stay as they are.
func postedArticle(v *kit.Request) orders.ArticleCorrection {
	return orders.ArticleCorrection{Name: v.Edited("name"), Measure: v.Edited("measure"),
		Category: v.Edited("category"),
		Note:     v.Edited("note"), Net: v.Edited("net"), Deposit: v.Edited("deposit"), Tax: v.Edited("tax"),
		Case: v.Edited("case"), Step: v.Edited("step"), Weighed: new(v.Typed("per") == "kg"),
		WithTax: v.Typed("with-tax") != ""}
}

func amendmentOf(v *kit.Request, c orders.ArticleCorrection) orders.AmendOrder {
	return orders.AmendOrder{Order: v.PathValue("id"), Articles: []orders.ArticleCorrection{c}}
}

func addOrderArticle(v *kit.Request) (string, error) {
	c := postedArticle(v)
	if c.Code, c.New, c.Arrived = v.Typed("code"), true, v.Typed("arrived"); c.Arrived != "" {
		return addToDelivery(v, c)
	}
	return v.SignAndConfirm(amendmentOf(v, c), v.Say("The article is added to this order."),
		orderPath(v)+"/articles?q="+url.QueryEscape(v.Typed("name")))
}

func addSubstitute(v *kit.Request) (string, error) {
	return addToDelivery(v, orders.ArticleCorrection{Code: v.Typed("other"), Arrived: v.Typed("count")})
}

func addToDelivery(v *kit.Request, c orders.ArticleCorrection) (string, error) {
	return v.SignAndConfirm(amendmentOf(v, c), v.Say("The article is added to the delivery. Now hand it out."),
		orderPath(v)+"/hand-out")
}

func correctOrderArticle(v *kit.Request) (string, error) {
	c := postedArticle(v)
	c.Code = v.Query("article")
	return v.SignAndConfirm(amendmentOf(v, c), v.Say("The article is corrected in this order."),
		orderPath(v)+"/articles")
}

func withdrawOrderArticle(v *kit.Request) (string, error) {
	cmd := orders.AmendOrder{Order: v.PathValue("id"), Withdraw: []string{v.Query("article")}}
	return v.SignAndConfirm(cmd, v.Say("The article is withdrawn."), orderPath(v)+"/articles")
}
