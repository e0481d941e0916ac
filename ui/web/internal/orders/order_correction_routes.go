package orders

import (
	"coop/crdt/rules/menu"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/web/internal/kit"
)

const owedPath = "/owed"

// correctionSubject has the pages for correcting orders.
var correctionSubject = kit.Subject{
	Name: "correction",
	Routes: []kit.Route{
		{Path: "/orders/{id}/review", Show: showOrderReview,
			Actions: kit.Actions{
				"close": closeOrder, "price": changeOrderPrice, "settle": settleOrder, "cancel": cancelOrder,
				"invoice": enterPlainInvoice,
			}},
		{Path: "/orders/{id}/delivery", Show: showDelivery, Actions: kit.Actions{
			"deliver": deliverOrder, "weigh": weighPortions,
		}},
		{Path: "/orders/{id}/refund", Show: showRefund, Actions: kit.Actions{
			"look": kit.Redisplay, "sign": refundOrder, "undo": undoRefunds,
		}},
		{Path: "/orders/{id}/articles", Show: showOrderArticles,
			Actions: kit.Actions{"add": addOrderArticle, "correct": correctOrderArticle,
				"withdraw": withdrawOrderArticle, "instead": addSubstitute}},
		{Path: "/orders/{id}/cases", Show: showCases, Actions: kit.Actions{"cases": setCases}},
		{Path: "/orders/{id}/baskets", Show: showEnteredBasket, Actions: kit.Actions{"enter": enterBasket}},
		{Path: "/orders/{id}/hand-out", Show: showHandOut, Actions: kit.Actions{"hand-out": handOut}},
		{Path: "/orders/{id}/adjust", Show: showAdjustment,
			Actions: kit.Actions{
				"fill": kit.Redisplay, "look": reviewAdjustment, "change": kit.Redisplay, "sign": adjustOrder,
			}},
		{Path: owedPath, Show: showOwed,
			Actions: kit.Actions{"accept": acceptDebt, "dispute": disputeDebt, "waive": waiveDebt, "renew": renewDebt}},
	},
	Tab:        kit.OffersMenu,
	OtherTabs:  map[string]string{owedPath: kit.MoneyMenu},
	ForHelpers: []string{owedPath},
	ErrorFields: kit.ErrorFields{
		"amount": {"net", "deposit", "each", "amount", "r:*", "x:*"}, "order/article-in-use": {"step"},
		"order/article-similar": articleFields, "order/case-step": {"case"}, "order/cases-number": {"c:*", "cases"},
		"order/code-taken": {"code"}, "order/code-twice": articleFields, "order/member-twice": {"x:*"},
		"order/new-article": {"name"}, "order/no-adjustment": {"amount"}, "order/no-article": articleFields,
		"order/no-quantity": {"count"}, "order/overweight": {"g:*"}, "order/pieces": quantityFields,
		"order/refund-too-much": {"r:*"}, "order/step": {"count-*"}, "order/step-grams": {"count-*"},
		"order/tax-rate": {"tax"}, "order/too-many-pieces": {"g:*", "count"}, "order/weight": quantityFields,
		"order/whose-portion": {"who", "count", "amount"}, "order/quantity-alone": {"count-*", "cases"},
	},
	Parts: map[string]menu.Part{owedPath: menu.Orders},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.MoneyMenu, Path: owedPath, Label: f.Say("Owed amounts")}}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		owed := kit.TaskStyle{Tab: kit.MoneyMenu, Heading: f.Say("Owed amounts"), Action: f.Say("Accept or dispute"),
			Path: kit.FixedPath(owedPath)}
		disputed := owed
		disputed.Action = f.Say("Waive or ask again")
		return map[view.TaskKind]kit.TaskStyle{orders.TaskAnswerDebt: owed, orders.TaskResolveDebt: disputed}
	},
}

// The fields of these forms that name an article, and those that hold a quantity of one.
var (
	articleFields  = []string{"other", "article-*"}
	quantityFields = []string{"arrived", "case", "step", "count-*", "g:*", "c:*"}
)
