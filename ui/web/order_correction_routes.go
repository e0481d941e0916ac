package web

import (
	"coop/crdt/member"
	"coop/crdt/menu"
	"coop/node/desk"
)

const owedPath = "/owed"

// correctionSection has the pages for correcting orders.
var correctionSection = section{
	routes: []page{
		{"/orders/{id}/review", showOrderReview,
			actions{"close": closeOrder, "price": changeOrderPrice, "settle": settleOrder, "cancel": cancelOrder}},
		{"/orders/{id}/delivery", showDelivery, actions{"deliver": deliverOrder, "weigh": weighPortions}},
		{"/orders/{id}/refund", showRefund, actions{"look": redisplay, "sign": refundOrder}},
		{"/orders/{id}/articles", showOrderArticles, actions{"add": addOrderArticle, "correct": correctOrderArticle,
			"withdraw": withdrawOrderArticle, "instead": addSubstitute}},
		{"/orders/{id}/cases", showCases, actions{"cases": setCases}},
		{"/orders/{id}/baskets", showEnteredBasket, actions{"enter": enterBasket}},
		{"/orders/{id}/hand-out", showHandOut, actions{"hand-out": handOut}},
		{"/orders/{id}/adjust", showAdjustment,
			actions{"fill": redisplay, "look": reviewAdjustment, "change": redisplay, "sign": adjustOrder}},
		{owedPath, showOwed,
			actions{"accept": acceptDebt, "dispute": disputeDebt, "waive": waiveDebt, "renew": renewDebt}},
	},
	tab:        offersMenu,
	otherTabs:  map[string]string{owedPath: moneyMenu},
	forHelpers: []string{owedPath},
	errorFields: errorFields{
		"amount": {"net", "deposit", "each", "amount", "r:*", "x:*"}, "order/article-in-use": {"step"},
		"order/article-similar": articleFields, "order/case-step": {"case"}, "order/cases-number": {"c:*", "cases"},
		"order/code-taken": {"code"}, "order/code-twice": articleFields, "order/member-twice": {"x:*"},
		"order/new-article": {"name"}, "order/no-adjustment": {"amount"}, "order/no-article": articleFields,
		"order/no-quantity": {"count"}, "order/overweight": {"g:*"}, "order/pieces": quantityFields,
		"order/refund-too-much": {"r:*"}, "order/step": {"count-*"}, "order/step-grams": {"count-*"},
		"order/tax-rate": {"tax"}, "order/too-many-pieces": {"g:*", "count"}, "order/weight": quantityFields,
		"order/whose-portion": {"who", "count", "amount"}, "order/quantity-alone": {"count-*", "cases"},
	},
	parts: map[string]menu.Part{owedPath: menu.Orders},
	links: func(f frame) []menuLink {
		if !f.Supports(member.OrderCorrections) {
			return nil
		}
		return []menuLink{{moneyMenu, owedPath, f.say("Owed amounts")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		owed := taskStyle{tab: moneyMenu, heading: f.say("Owed amounts"), action: f.say("Accept or dispute"),
			path: fixedPath(owedPath)}
		disputed := owed
		disputed.action = f.say("Waive or ask again")
		return map[desk.TaskKind]taskStyle{desk.TaskAnswerDebt: owed, desk.TaskResolveDebt: disputed}
	},
}

// The fields of these forms that name an article, and those that hold a quantity of one.
var (
	articleFields  = []string{"other", "article-*"}
	quantityFields = []string{"arrived", "case", "step", "count-*", "g:*"}
)
