package ordersapi

import (
	"coop/node/service/sales"
	"coop/ui/api"
)

// saleCommands lists the commands for the storefront and its sales.
var saleCommands = []api.CommandSpec{
	api.DeclareCommand[sales.EditStorefront]("edit-storefront", "correct the storefront's name, look and notices"),
	api.DeclareCommand[sales.PublishListings]("publish-listings", "show listings in the storefront, or take them out"),
	api.DeclareCommand[sales.OpenSale]("open-sale", "record a sale to a customer"),
	api.DeclareCommand[sales.RepriceSale]("reprice-sale", "correct the total of a sale"),
	api.DeclareCommand[sales.CloseSale]("close-sale", "complete or cancel a sale"),
	api.DeclareCommand[sales.PaySale]("pay-sale", "enter a customer's payment or refund"),
	api.DeclareCommand[sales.PaySales]("pay-sales", "enter that several customers paid in full and have their goods"),
	api.DeclareCommand[sales.HandOver]("hand-over", "record who has collected their goods, and who paid in cash"),
	api.DeclareCommand[sales.ReopenSale]("reopen-sale", "take back that a customer has their goods"),
	api.DeclareCommand[sales.AddOwnGoods]("add-own-goods", "start a list of products that the co-op makes itself"),
}

// The endpoints for the storefront and its sales.
var (
	StorefrontRoute = api.DeclareQuery(getStorefront, api.Route[api.Nothing, StorefrontResponse]{
		Path: "storefront",
		Does: "get the settings of the public storefront",
	})
	ProductsRoute = api.DeclareQuery(listProducts, api.Route[ProductsRequest, ProductsResponse]{
		Path: "products",
		Does: "list what the storefront offers",
	})
	SalesRoute = api.DeclareQuery(listSales, api.Route[SalesRequest, SalesResponse]{
		Path: "sales",
		Does: "list sales to customers, newest first",
	})
	SaleRoute = api.DeclareQuery(getSale, api.Route[api.IDRequest, SaleResponse]{
		Path: "sale",
		Does: "get a sale with its payments",
	})
	SaleDayRoute = api.DeclareQuery(getSaleDay, api.Route[SaleDayRequest, SaleDayResponse]{
		Path: "sale-day",
		Does: "get what to make and hand over on a pickup day, and its takings",
	})
)
