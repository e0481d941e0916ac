package api

import "coop/node/wish"

// orderCommands lists the commands for collective orders.
var orderCommands = []Wish{
	want[wish.AddSupplier]("add-supplier", "add a supplier with an empty catalogue, as a buyer"),
	want[wish.ImportCatalogue]("import-catalogue", "update catalogues from a price list, without a report"),
	want[wish.OpenOrder]("open-order", "open orders from a catalogue or a price list, without a report"),
	want[wish.FillBasket]("fill-basket", "replace the user's basket in an open order"),
	want[wish.RepeatBasket]("repeat-basket", "make the user's basket a standing order, or stop that"),
	want[wish.ChangeOrderPrices]("change-order-prices", "change prices in an open order, as a buyer"),
	want[wish.CloseOrder]("close-order", "close an order, as a buyer"),
	want[wish.CancelOrder]("cancel-order", "cancel an order that is not settled, as a buyer"),
	want[wish.DeliverOrder]("deliver-order", "record the delivery of an order, as a buyer"),
	want[wish.SettleOrder]("settle-order", "charge the members for a delivered order, as a buyer"),
	want[wish.RefundOrder]("refund-order", "refund spoiled goods or deposits from a settled order, as a buyer"),
}

// The endpoints for suppliers and collective orders.
var (
	OrdersR = Route[OrdersQ, OrdersA]{Path: "orders", Does: "list collective orders", read: (*View).orders}
	OrderR  = Route[OrderQ, OrderA]{Path: "order", Does: "get one order with its articles and who gets what",
		read: (*View).orderOf}
	OrderFileR = Route[OrderFileQ, OrderFileA]{Path: "order-file",
		Does: "export the supplier's order, the packing lists or the amounts as CSV or xlsx", read: (*View).orderFile}
	OpenOrderR = Route[OpenOrderQ, StockedA]{Path: "open-order", Acts: true,
		Does: "open orders from a catalogue or a price list, as a buyer"}

	SuppliersR = Route[Nothing, SuppliersA]{Path: "suppliers", Does: "list the suppliers", read: (*View).suppliers}
	CatalogueR = Route[CatalogueQ, CatalogueA]{Path: "catalogue", Does: "get a supplier's catalogue",
		read: (*View).catalogue}
	ImportCatalogueR = Route[ImportCatalogueQ, StockedA]{Path: "import-catalogue", Acts: true,
		Does: "update suppliers' catalogues from a price list, as a buyer"}
)

// orderRoutes pairs the endpoints for collective orders with their handlers.
func (s *Server) orderRoutes() []served {
	return []served{
		reads(s, OrdersR), reads(s, OrderR), reads(s, OrderFileR), calls(s, OpenOrderR, s.openOrder),
		reads(s, SuppliersR), reads(s, CatalogueR), calls(s, ImportCatalogueR, s.importCatalogue),
	}
}
