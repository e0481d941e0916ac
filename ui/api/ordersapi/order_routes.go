package ordersapi

import (
	"coop/node/service/orders"
	"coop/ui/api"
)

// orderCommands lists the commands for collective orders.
var orderCommands = []api.CommandSpec{
	api.DeclareCommand[orders.AddSupplier]("add-supplier", "add a supplier with an empty catalogue, as a buyer"),
	api.DeclareCommand[orders.ImportCatalogue]("import-catalogue",
		"update catalogues from a price list, without a report"),
	api.DeclareCommand[orders.OpenOrder]("open-order",
		"open orders from a catalogue or a price list, without a report"),
	api.DeclareCommand[orders.EditOrder]("edit-order", "change the deadline or other terms of an order, as a buyer"),
	api.DeclareCommand[orders.ReopenOrder]("reopen-order", "open a closed order again, as a buyer"),
	api.DeclareCommand[orders.OpenNextOrder]("open-next-order", "continue a repeating order now, as a buyer"),
	api.DeclareCommand[orders.FillBasket]("fill-basket", "replace or change the user's basket in an open order"),
	api.DeclareCommand[orders.RepeatBasket]("repeat-basket", "make the user's basket a standing order, or stop that"),
	api.DeclareCommand[orders.PauseStanding]("pause-standing",
		"pause the user's standing order until a day, or resume it"),
	api.DeclareCommand[orders.ReturnEmpties]("return-empties", "refund the deposit of a member's empties, as a buyer"),
	api.DeclareCommand[orders.ReleaseBasket]("release-basket", "release the user's reservation in an overdue order"),
	api.DeclareCommand[orders.ChangeOrderPrices]("change-order-prices", "change prices in an open order, as a buyer"),
	api.DeclareCommand[orders.CloseOrder]("close-order", "close an order, as a buyer"),
	api.DeclareCommand[orders.CancelOrder]("cancel-order", "cancel an order that is not settled, as a buyer"),
	api.DeclareCommand[orders.DeliverOrder]("deliver-order", "record the delivery of an order, as a buyer"),
	api.DeclareCommand[orders.CollectOrder]("collect-order",
		"record that members have collected their goods, as a buyer"),
	api.DeclareCommand[orders.SkipOrderDates]("skip-order-dates", "make a repeating order skip holidays, as a buyer"),
	api.DeclareCommand[orders.SettleOrder]("settle-order", "charge the members for a delivered order, as a buyer"),
	api.DeclareCommand[orders.AdvanceOrders]("advance-orders",
		"close, deliver, invoice or settle several orders at once"),
	api.DeclareCommand[orders.RefundOrder]("refund-order",
		"refund spoiled goods or deposits from a settled order, as a buyer"),
}

// The endpoints for collective orders.
var (
	OrdersRoute = api.DeclareQuery(listOrders, api.Route[OrdersRequest, OrdersResponse]{
		Path: "orders", Guests: true,
		Does: "list collective orders",
	})
	OrderRoute = api.DeclareQuery(getOrder, api.Route[OrderRequest, OrderResponse]{
		Path: "order", Guests: true,
		Does: "get one order with its articles and who gets what",
	})
	OrderFileRoute = api.DeclareQuery(getOrderFile, api.Route[OrderFileRequest, OrderFileResponse]{
		Path: "order-file",
		Does: "export the supplier's order, the packing lists or the amounts as CSV or xlsx",
	})
	OrderDatesRoute = api.DeclareQuery(listOrderDates, api.Route[api.Nothing, OrderDatesResponse]{
		Path: "order-dates",
		Does: "list the coming deadlines and pickups of orders",
	})
	PickupRoute = api.DeclareQuery(getPickup, api.Route[PickupRequest, PickupResponse]{
		Path: "pickup",
		Does: "get one packing list for all orders of a pickup day",
	})
	PickupFileRoute = api.DeclareQuery(getPickupFile, api.Route[PickupFileRequest, OrderFileResponse]{
		Path: "pickup-file",
		Does: "export the packing list of a pickup day as CSV or xlsx",
	})
	OpenOrderRoute = api.DeclareCall(openOrder, api.Route[OpenOrderRequest, StockedResponse]{
		Path: "open-order", Acts: true,
		Does: "open orders from a catalogue or a price list, as a buyer",
	})
)
