package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// orderSection has the pages for suppliers and collective orders.
var orderSection = section{
	routes: []page{
		{"/orders", listOrders, nil},
		{"/orders/new", newOrder, acts{"open": openOrder}},
		{"/orders/{id}", showOrder, acts{"browse": browseOrder, "save": saveBasket, "repeat": repeatBasket}},
		{"/orders/{id}/review", reviewOrder,
			acts{"close": closeOrder, "price": changeOrderPrice, "settle": settleOrder, "cancel": cancelOrder}},
		{"/orders/{id}/delivery", orderDelivery, acts{"deliver": deliverOrder, "weigh": weighPortions}},
		{"/orders/{id}/refund", orderRefund, acts{"look": browseOrder, "sign": refundOrder}},
		{"/orders/{id}/lists", orderLists, nil},
		{"/suppliers", listSuppliers, nil},
		{"/suppliers/import", catalogueImport, acts{"look": previewCatalogue, "sign": importCatalogue}},
		{"/suppliers/{id}", showSupplier, nil},
	},
	links: func(f frame) []menuLink {
		return []menuLink{{offersMenu, "/orders", f.say("Orders")}, {offersMenu, "/suppliers", f.say("Suppliers")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		heading := f.say("Orders")
		settle := func(t api.Task) string { return pathOfThing(t.About) + "/review" }
		return map[desk.TaskKind]taskStyle{
			desk.TaskCheckBasket:  {offersMenu, heading, f.say("Check your basket"), nil},
			desk.TaskFillBasket:   {offersMenu, heading, f.say("Fill your basket"), nil},
			desk.TaskDeliverOrder: {offersMenu, heading, f.say("View order"), nil},
			desk.TaskSettleOrder:  {offersMenu, heading, f.say("Review and settle"), settle},
		}
	},
}

// orderStyle is the style sheet of these pages.
const orderStyle = "order"
