package orders

import (
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/web/internal/kit"
)

// orderSubject has the pages for suppliers and collective orders.
var orderSubject = kit.Subject{
	Name: "order",
	Routes: []kit.Route{
		{Path: "/orders", Show: listOrders},
		{Path: "/orders/new", Show: showOrderForm, Actions: kit.Actions{"open": openOrder}},
		{Path: "/orders/pickup", Show: showPickup, Actions: kit.Actions{"collect": collectGoods}},
		{Path: emptiesPath, Show: showEmpties, Actions: kit.Actions{"return": returnEmpties}},
		{Path: "/orders/{id}/edit", Show: showOrderEdit,
			Actions: kit.Actions{
				"edit": editOrder, "reopen": reopenOrder, "next": openNextOrder, "stop": stopRepeating,
				"skip": skipDates, "unskip": skipDates,
			}},
		{Path: "/orders/{id}/lists", Show: showOrderLists, Actions: kit.Actions{"collect": collectGoods}},
	},
	Tab:        kit.OffersMenu,
	ForHelpers: []string{"/orders"},
	ErrorFields: kit.ErrorFields{
		"amount": {"minimum", "p:*"}, "order/article-similar": {"article"}, "order/closes": {"closes", "until"},
		"order/closes-past": {"closes", "until"}, "order/empty-field": {kit.NamedField}, "order/fund": {"fund"},
		"order/long-field": {kit.NamedField}, "order/markup": {"markup"}, "order/no-article": {"article"},
		"order/no-category": {"category"}, "order/pieces": {"count", "n:*", "t:*", "q:*", "w:*"},
		"order/refund-count": {"count"}, "order/step": {"count", "n:*", "t:*", "q:*", "w:*"},
		"order/step-grams": {"count", "n:*", "t:*", "q:*", "w:*"},
		"order/weight":     {"count", "n:*", "t:*", "q:*", "w:*"},

		"order/pickup": {"pickup"}, "order/pickup-past": {"pickup"}, "order/pickup-early": {"pickup", "until"},
		"order/repeat-deadline": {"closes", "repeat"}, "order/every": {"every"}, "order/pause-day": {"back"},
		"order/doubt-kg": {"n:*"}, "order/doubt-pieces": {"n:*"}, "order/doubt-weight": {"w:*"},
		"order/doubt-arrived": {"q:*"}, "order/doubt-arrived-grams": {"q:*"}, "order/doubt-price": {"p:*"},
		"order/empties-count": {"n:*"}, "order/limit-case": {"limit"},
		"order/limit-zero": {"limit"}, "order/shelf-limit-zero": {"limit"}, "supplier/email": {"email"},
		"order/break": {"first", "last"}, "order/fund-sold": {"fund"}, "order/volume": {"w:*"},
		"order/doubt-reweighed": {"w:*"}, "order/reweigh-zero": {"w:*"}, "order/reweigh-refunded": {"w:*"},
		"order/doubt-measure": {"w:*"}, "order/collected": {"q:*", "g:*"}, "order/loose": {"c:*", "cases"},
	},
	Parts: map[string]menu.Part{"/orders": menu.Orders},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.OffersMenu, Path: "/orders", Label: f.Say("Orders")}}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		heading := f.Say("Orders")
		return map[view.TaskKind]kit.TaskStyle{
			orders.TaskCheckBasket: {Tab: kit.OffersMenu, Heading: heading, Action: f.Say("Check your basket")},
			orders.TaskFillBasket:  {Tab: kit.OffersMenu, Heading: heading, Action: f.Say("Fill your basket")},
			orders.TaskLateBasket:  {Tab: kit.OffersMenu, Heading: heading, Action: f.Say("View order")},
			orders.TaskDeliverOrder: {
				Tab: kit.OffersMenu, Heading: heading, Action: f.Say("View order"), Suffix: nextStep,
			},
			orders.TaskOrderMinimum: {
				Tab: kit.OffersMenu, Heading: heading, Action: f.Say("Edit or reopen"), Suffix: "/edit",
			},
			orders.TaskNextOrder: {
				Tab: kit.OffersMenu, Heading: heading, Action: f.Say("Open the next order"), Suffix: "/edit",
			},
			orders.TaskTimeZone: {
				Heading: heading, Action: f.Say("Propose a time zone"),
				Path: kit.FixedPath("/decisions/new?what=bylaw&clause=" + member.TimeZone),
			},
			orders.TaskSettleOrder: {
				Tab: kit.OffersMenu, Heading: heading, Action: f.Say("Review and settle"), Suffix: nextStep,
			},
		}
	},
}

// orderStyle is the style sheet of these pages.
const orderStyle = "order"

// nextStep makes the page of an order lead a buyer to where its next step is taken.
const nextStep = "?step=next"
