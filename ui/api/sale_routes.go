package api

import "coop/node/service/sales"

// saleCommands lists the commands for the storefront and its sales.
var saleCommands = []CommandSpec{
	declareCommand[sales.EditStorefront]("edit-storefront", "correct the storefront's name, look and notices"),
	declareCommand[sales.PublishListings]("publish-listings", "show listings in the storefront, or take them out"),
	declareCommand[sales.OpenSale]("open-sale", "record a sale to a customer"),
	declareCommand[sales.RepriceSale]("reprice-sale", "correct the total of a sale"),
	declareCommand[sales.CloseSale]("close-sale", "complete or cancel a sale"),
	declareCommand[sales.PaySale]("pay-sale", "enter a customer's payment or refund"),
	declareCommand[sales.PaySales]("pay-sales", "enter that several customers paid in full and have their goods"),
	declareCommand[sales.HandOver]("hand-over", "record who has collected their goods, and who paid in cash"),
	declareCommand[sales.ReopenSale]("reopen-sale", "take back that a customer has their goods"),
	declareCommand[sales.AddOwnGoods]("add-own-goods", "start a list of products that the co-op makes itself"),
}

// The endpoints for the storefront and its sales.
var (
	StorefrontRoute = query(getStorefront, Route[Nothing, StorefrontResponse]{
		Path: "storefront",
		Does: "get the settings of the public storefront",
	})
	ProductsRoute = query(listProducts, Route[ProductsRequest, ProductsResponse]{
		Path: "products",
		Does: "list what the storefront offers",
	})
	SalesRoute = query(listSales, Route[SalesRequest, SalesResponse]{
		Path: "sales",
		Does: "list sales to customers, newest first",
	})
	SaleRoute = query(getSale, Route[IDRequest, SaleResponse]{
		Path: "sale",
		Does: "get a sale with its payments",
	})
	SaleDayRoute = query(getSaleDay, Route[SaleDayRequest, SaleDayResponse]{
		Path: "sale-day",
		Does: "get what to make and hand over on a pickup day, and its takings",
	})
)
