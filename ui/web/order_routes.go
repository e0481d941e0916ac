package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
)

// orderSection has the pages for suppliers and collective orders.
var orderSection = section{
	routes: []page{
		{"/orders", listOrders, nil},
		{"/orders/new", showOrderForm, actions{"open": openOrder}},
		{"/orders/pickup", showPickup, nil},
		{"/orders/{id}/edit", showOrderEdit,
			actions{"edit": editOrder, "reopen": reopenOrder, "next": openNextOrder, "stop": stopRepeating}},
		{"/orders/{id}/lists", showOrderLists, nil},
	},
	tab:        offersMenu,
	forHelpers: []string{"/orders"},
	errorFields: errorFields{
		"amount": {"minimum", "p:*"}, "order/article-similar": {"article"}, "order/closes": {"closes", "until"},
		"order/closes-past": {"closes", "until"}, "order/empty-field": {namedField}, "order/fund": {"fund"},
		"order/long-field": {namedField}, "order/markup": {"markup"}, "order/no-article": {"article"},
		"order/no-category": {"category"}, "order/pieces": {"count", "n:*", "t:*", "q:*", "w:*"},
		"order/refund-count": {"count"}, "order/step": {"count", "n:*", "t:*", "q:*", "w:*"},
		"order/step-grams": {"count", "n:*", "t:*", "q:*", "w:*"},
		"order/weight":     {"count", "n:*", "t:*", "q:*", "w:*"},

		"order/pickup": {"pickup"}, "order/pickup-past": {"pickup"}, "order/pickup-early": {"pickup", "until"},
		"order/repeat-deadline": {"closes", "repeat"},
	},
	parts: map[string]menu.Part{"/orders": menu.Orders},
	links: func(f frame) []menuLink {
		return []menuLink{{offersMenu, "/orders", f.say("Orders")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		heading := f.say("Orders")
		return map[desk.TaskKind]taskStyle{
			desk.TaskCheckBasket:  {tab: offersMenu, heading: heading, action: f.say("Check your basket")},
			desk.TaskFillBasket:   {tab: offersMenu, heading: heading, action: f.say("Fill your basket")},
			desk.TaskDeliverOrder: {tab: offersMenu, heading: heading, action: f.say("View order")},
			desk.TaskOrderMinimum: {
				tab: offersMenu, heading: heading, action: f.say("Edit or reopen"), suffix: "/edit",
			},
			desk.TaskNextOrder: {
				tab: offersMenu, heading: heading, action: f.say("Open the next order"), suffix: "/edit",
			},
			desk.TaskSettleOrder: {
				tab: offersMenu, heading: heading, action: f.say("Review and settle"), suffix: "/review",
			},
		}
	},
}

// orderStyle is the style sheet of these pages.
const orderStyle = "order"
