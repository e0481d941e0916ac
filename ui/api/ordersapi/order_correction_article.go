package ordersapi

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/ui/api"
)

// CorrectableArticle is an article that an order in progress offers or has withdrawn. Its net price is the invoiced
// one, once there is one.
type CorrectableArticle struct {
	Article
	Withdrawn bool `json:"withdrawn,omitempty"`
}

// ArticleToCorrect returns the article with a code.
func ArticleToCorrect(pr *api.Presenter, id record.ID, code string) (CorrectableArticle, error) {
	o, _ := pr.State.Orders.Orders.Get(id)
	offer, offered := pr.State.Orders.FindOffer(o, code)
	if offer.Listed {
		offer.Article = pr.State.Orders.Demand(o).Lots[offer.Number].Article
	} else if !offered {
		return CorrectableArticle{}, reason.New("order/no-article", code)
	}
	return CorrectableArticle{describeArticle(pr, offer.Article, o.Unit), !offered}, nil
}

// ArticlesToCorrect returns up to limit articles whose code or name contains search, and whether there are more.
func ArticlesToCorrect(
	pr *api.Presenter, id record.ID, search string, limit int,
) (found []CorrectableArticle, more bool) {
	o, _ := pr.State.Orders.Orders.Get(id)
	search = text.Fold(strings.TrimSpace(search))
	add := func(a order.Article, withdrawn bool) {
		if !more && strings.Contains(text.Fold(a.Code+" "+a.Name), search) {
			if more = len(found) == limit; !more {
				found = append(found, CorrectableArticle{describeArticle(pr, a, o.Unit), withdrawn})
			}
		}
	}
	for _, lot := range pr.State.Orders.Demand(o).Lots {
		add(lot.Article, lot.Withdrawn)
	}
	for offer := range pr.State.Orders.Offered(o) {
		if more {
			break
		}
		if !offer.Listed {
			add(offer.Article, false)
		}
	}
	return found, more
}
