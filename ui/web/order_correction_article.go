package web

import (
	"net/url"

	"coop/crdt/order"
	"coop/node/wish"
	"coop/ui/api"
)

// maxAmendRows is how many articles the page lists to choose from.
const maxAmendRows = 30

// amendPage is the choice of an article to correct with the form for a new one, or the form for the chosen article.
type amendPage struct {
	api.OrderA
	Search  string
	Found   []api.CorrectableArticle
	More    bool // whether more articles match
	Editing *api.CorrectableArticle
	Fields  articleInputs
}

// articleInputs has the initial values of the form for an article.
type articleInputs struct {
	Name, Measure, Category, Note, Per, Net, Deposit, Tax, Case, Step string
}

func showOrderArticles(v *api.View, r *visit) (out pageResult, err error) {
	o, to, err := correctedOrder(v, r, order.Open, order.Closed, order.Delivered)
	if err != nil || to != "" {
		return pageResult{redirect: to}, err
	}
	d := amendPage{OrderA: o, Search: r.FormValue("q")}
	if code := r.query("article"); code != "" {
		a, err := v.ArticleToCorrect(o.ID, code)
		if err != nil {
			return out, err
		}
		d.Editing, d.Fields = &a, articleInputs{Name: a.Name, Measure: a.Measure, Category: a.Category, Note: a.Note,
			Net: r.input(a.Net), Deposit: r.inputUnlessZero(a.Deposit), Tax: r.inputUnlessZero(a.Tax),
			Case: r.input(a.Case), Step: r.input(a.Step)}
		if a.Weighed {
			d.Fields.Per = "kg"
		}
	} else {
		d.Found, d.More = v.ArticlesToCorrect(o.ID, d.Search, maxAmendRows)
	}
	return pageResult{file: "order-amend", title: "Change the articles", data: d, style: orderStyle}, nil
}

// postedArticle reads the form for an article. Fields that the form does not have stay as they are.
func postedArticle(v *visit) wish.ArticleCorrection {
	posted := func(name string) *string {
		if !v.PostForm.Has(name) {
			return nil
		}
		return new(v.typed(name))
	}
	return wish.ArticleCorrection{Name: posted("name"), Measure: posted("measure"), Category: posted("category"),
		Note: posted("note"), Weighed: new(v.typed("per") == "kg"), Net: posted("net"), Deposit: posted("deposit"),
		Tax: posted("tax"), Case: posted("case"), Step: posted("step")}
}

func amendmentOf(v *visit, c wish.ArticleCorrection) wish.AmendOrder {
	return wish.AmendOrder{Order: v.PathValue("id"), Articles: []wish.ArticleCorrection{c}}
}

func addOrderArticle(v *visit) (string, error) {
	c := postedArticle(v)
	if c.Code, c.New, c.Arrived = v.typed("code"), true, v.typed("arrived"); c.Arrived != "" {
		return addToDelivery(v, c)
	}
	return v.signAndConfirm(amendmentOf(v, c), v.say("The article is added to this order."),
		v.orderPath()+"/articles?q="+url.QueryEscape(v.typed("name")))
}

func addSubstitute(v *visit) (string, error) {
	return addToDelivery(v, wish.ArticleCorrection{Code: v.typed("other"), Arrived: v.typed("count")})
}

func addToDelivery(v *visit, c wish.ArticleCorrection) (string, error) {
	return v.signAndConfirm(amendmentOf(v, c), v.say("The article is added to the delivery. Now hand it out."),
		v.orderPath()+"/hand-out")
}

func correctOrderArticle(v *visit) (string, error) {
	c := postedArticle(v)
	c.Code = v.query("article")
	return v.signAndConfirm(amendmentOf(v, c), v.say("The article is corrected in this order."),
		v.orderPath()+"/articles")
}

func withdrawOrderArticle(v *visit) (string, error) {
	w := wish.AmendOrder{Order: v.PathValue("id"), Withdraw: []string{v.query("article")}}
	return v.signAndConfirm(w, v.say("The article is withdrawn."), v.orderPath()+"/articles")
}
