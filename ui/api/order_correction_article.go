package api

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// CorrectableArticle is an article that an order in progress offers or has withdrawn. Its net price is the invoiced
// one, once there is one.
type CorrectableArticle struct {
	Article
	Withdrawn bool `json:"withdrawn,omitempty"`
}

// ArticleToCorrect returns the article with a code.
func (v *View) ArticleToCorrect(id record.ID, code string) (CorrectableArticle, error) {
	o, _ := v.State.Orders.Orders.Get(id)
	offer, offered := v.State.Orders.FindOffer(o, code)
	if offer.Listed {
		offer.Article = v.State.Orders.Demand(o).Lots[offer.Number].Article
	} else if !offered {
		return CorrectableArticle{}, reason.New("order/no-article", code)
	}
	return CorrectableArticle{describeArticle(v, offer.Article, o.Unit), !offered}, nil
}

// ArticlesToCorrect returns up to limit articles whose code or name contains search, and whether there are more.
func (v *View) ArticlesToCorrect(id record.ID, search string, limit int) (found []CorrectableArticle, more bool) {
	o, _ := v.State.Orders.Orders.Get(id)
	search = text.Fold(strings.TrimSpace(search))
	add := func(a order.Article, withdrawn bool) {
		if !more && strings.Contains(text.Fold(a.Code+" "+a.Name), search) {
			if more = len(found) == limit; !more {
				found = append(found, CorrectableArticle{describeArticle(v, a, o.Unit), withdrawn})
			}
		}
	}
	for _, lot := range v.State.Orders.Demand(o).Lots {
		add(lot.Article, lot.Withdrawn)
	}
	for offer := range v.State.Orders.Offered(o) {
		if more {
			break
		}
		if !offer.Listed {
			add(offer.Article, false)
		}
	}
	return found, more
}
