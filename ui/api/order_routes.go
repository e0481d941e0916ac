package api

import "coop/node/service/orders"

// orderCommands lists the commands for collective orders.
var orderCommands = []CommandSpec{
	declareCommand[orders.AddSupplier]("add-supplier", "add a supplier with an empty catalogue, as a buyer"),
	declareCommand[orders.ImportCatalogue]("import-catalogue", "update catalogues from a price list, without a report"),
	declareCommand[orders.OpenOrder]("open-order", "open orders from a catalogue or a price list, without a report"),
	declareCommand[orders.EditOrder]("edit-order", "change the deadline or other terms of an order, as a buyer"),
	declareCommand[orders.ReopenOrder]("reopen-order", "open a closed order again, as a buyer"),
	declareCommand[orders.OpenNextOrder]("open-next-order", "continue a repeating order now, as a buyer"),
	declareCommand[orders.FillBasket]("fill-basket", "replace or change the user's basket in an open order"),
	declareCommand[orders.RepeatBasket]("repeat-basket", "make the user's basket a standing order, or stop that"),
	declareCommand[orders.PauseStanding]("pause-standing", "pause the user's standing order until a day, or resume it"),
	declareCommand[orders.ReturnEmpties]("return-empties", "refund the deposit of a member's empties, as a buyer"),
	declareCommand[orders.ReleaseBasket]("release-basket", "release the user's reservation in an overdue order"),
	declareCommand[orders.ChangeOrderPrices]("change-order-prices", "change prices in an open order, as a buyer"),
	declareCommand[orders.CloseOrder]("close-order", "close an order, as a buyer"),
	declareCommand[orders.CancelOrder]("cancel-order", "cancel an order that is not settled, as a buyer"),
	declareCommand[orders.DeliverOrder]("deliver-order", "record the delivery of an order, as a buyer"),
	declareCommand[orders.CollectOrder]("collect-order", "record that members have collected their goods, as a buyer"),
	declareCommand[orders.SkipOrderDates]("skip-order-dates", "make a repeating order skip holidays, as a buyer"),
	declareCommand[orders.SettleOrder]("settle-order", "charge the members for a delivered order, as a buyer"),
	declareCommand[orders.AdvanceOrders]("advance-orders", "close, deliver, invoice or settle several orders at once"),
	declareCommand[orders.RefundOrder]("refund-order",
		"refund spoiled goods or deposits from a settled order, as a buyer"),
}

// The endpoints for suppliers and collective orders.
var (
	OrdersRoute = query(listOrders, Route[OrdersRequest, OrdersResponse]{
		Path: "orders", Guests: true,
		Does: "list collective orders",
	})
	OrderRoute = query(getOrder, Route[OrderRequest, OrderResponse]{
		Path: "order", Guests: true,
		Does: "get one order with its articles and who gets what",
	})
	OrderFileRoute = query(getOrderFile, Route[OrderFileRequest, OrderFileResponse]{
		Path: "order-file",
		Does: "export the supplier's order, the packing lists or the amounts as CSV or xlsx",
	})
	OrderDatesRoute = query(listOrderDates, Route[Nothing, OrderDatesResponse]{
		Path: "order-dates",
		Does: "list the coming deadlines and pickups of orders",
	})
	PickupRoute = query(getPickup, Route[PickupRequest, PickupResponse]{
		Path: "pickup",
		Does: "get one packing list for all orders of a pickup day",
	})
	PickupFileRoute = query(getPickupFile, Route[PickupFileRequest, OrderFileResponse]{
		Path: "pickup-file",
		Does: "export the packing list of a pickup day as CSV or xlsx",
	})
	OpenOrderRoute = call((*Server).openOrder, Route[OpenOrderRequest, StockedResponse]{
		Path: "open-order", Acts: true,
		Does: "open orders from a catalogue or a price list, as a buyer",
	})

	SuppliersRoute = query(listSuppliers, Route[Nothing, SuppliersResponse]{
		Path: "suppliers",
		Does: "list the suppliers",
	})
	CatalogueRoute = query(getCatalogue, Route[CatalogueRequest, CatalogueResponse]{
		Path: "catalogue",
		Does: "get a supplier's catalogue",
	})
	ImportCatalogueRoute = call((*Server).importCatalogue, Route[ImportCatalogueRequest, StockedResponse]{
		Path: "import-catalogue", Acts: true,
		Does: "update suppliers' catalogues from a price list, as a buyer",
	})
)
