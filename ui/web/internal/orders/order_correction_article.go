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
		d.Fields.Per = "piece"
		if a.Weighed {
			d.Fields.Per = "kg"
		}
	} else {
		d.Found, d.More = ordersapi.ArticlesToCorrect(pr, o.ID, d.Search, maxAmendRows)
	}
	return kit.Page{Template: "order-amend", Title: "Change the articles", Data: d, Style: orderStyle}, nil
}

// postedArticle reads the form for an article. Fields that the form does not have stay as they are.
func postedArticle(r *kit.Request) orders.ArticleCorrection {
	r.EditTogether("per", "net", "with-tax", "tax", "measure", "deposit", "case", "step")
	c := orders.ArticleCorrection{
		Name: r.Edited("name"), Measure: r.Edited("measure"), Category: r.Edited("category"), Note: r.Edited("note"),
		Net: r.Edited("net"), Deposit: r.Edited("deposit"), Tax: r.Edited("tax"), Case: r.Edited("case"),
		Step: r.Edited("step"), WithTax: r.Typed("with-tax") != "",
	}
	if per := r.Edited("per"); per != nil {
		c.Weighed = new(*per == "kg")
	}
	return c
}

func amendmentOf(r *kit.Request, c orders.ArticleCorrection) orders.AmendOrder {
	return orders.AmendOrder{Order: r.PathValue("id"), Articles: []orders.ArticleCorrection{c}}
}

func addOrderArticle(r *kit.Request) (string, error) {
	r.MarkEdited()
	c := postedArticle(r)
	if c.Code, c.New, c.Arrived = r.Typed("code"), true, r.Typed("arrived"); c.Arrived != "" {
		return addToDelivery(r, c)
	}
	return r.SignAndConfirm(amendmentOf(r, c), r.Say("The article is added to this order."),
		orderPath(r)+"/articles?q="+url.QueryEscape(r.Typed("name")))
}

func addSubstitute(r *kit.Request) (string, error) {
	return addToDelivery(r, orders.ArticleCorrection{Code: r.Typed("other"), Arrived: r.Typed("count")})
}

func addToDelivery(r *kit.Request, c orders.ArticleCorrection) (string, error) {
	return r.SignAndConfirm(amendmentOf(r, c), r.Say("The article is added to the delivery. Now hand it out."),
		orderPath(r)+"/hand-out")
}

func correctOrderArticle(r *kit.Request) (string, error) {
	c := postedArticle(r)
	c.Code = r.Query("article")
	return r.SignAndConfirm(amendmentOf(r, c), r.Say("The article is corrected in this order."),
		orderPath(r)+"/articles")
}

func withdrawOrderArticle(r *kit.Request) (string, error) {
	cmd := orders.AmendOrder{Order: r.PathValue("id"), Withdraw: []string{r.Query("article")}}
	return r.SignAndConfirm(cmd, r.Say("The article is withdrawn."), orderPath(r)+"/articles")
}
