package api

import "coop/node/wish"

// saleCommands lists the commands for the storefront and its sales.
var saleCommands = []CommandSpec{
	declareCommand[wish.EditStorefront]("edit-storefront", "correct the storefront's name, look and notices"),
	declareCommand[wish.PublishListings]("publish-listings", "show listings in the storefront, or take them out"),
	declareCommand[wish.OpenSale]("open-sale", "record a sale to a customer"),
	declareCommand[wish.RepriceSale]("reprice-sale", "correct the total of a sale"),
	declareCommand[wish.CloseSale]("close-sale", "complete or cancel a sale"),
	declareCommand[wish.PaySale]("pay-sale", "enter a customer's payment or refund"),
	declareCommand[wish.PaySales]("pay-sales", "enter that several customers paid in full and have their goods"),
	declareCommand[wish.HandOver]("hand-over", "record who has collected their goods, and who paid in cash"),
	declareCommand[wish.ReopenSale]("reopen-sale", "take back that a customer has their goods"),
	declareCommand[wish.AddOwnGoods]("add-own-goods", "start a list of products that the co-op makes itself"),
}

// The endpoints for the storefront and its sales.
var (
	StorefrontRoute = query(getStorefront, Route[Nothing, StorefrontResponse]{Path: "storefront",
		Does: "get the settings of the public storefront"})
	ProductsRoute = query(listProducts, Route[ProductsRequest, ProductsResponse]{Path: "products",
		Does: "list what the storefront offers"})
	SalesRoute = query(listSales,
		Route[SalesRequest, SalesResponse]{Path: "sales", Does: "list sales to customers, newest first"})
	SaleRoute    = query(getSale, Route[IDRequest, SaleResponse]{Path: "sale", Does: "get a sale with its payments"})
	SaleDayRoute = query(getSaleDay, Route[SaleDayRequest, SaleDayResponse]{Path: "sale-day",
		Does: "get what to make and hand over on a pickup day, and its takings"})
)
