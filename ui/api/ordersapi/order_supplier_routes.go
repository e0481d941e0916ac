package ordersapi

import (
	"coop/node/service/orders"
	"coop/ui/api"
)

// supplierCommands lists the commands for suppliers and their catalogues.
var supplierCommands = []api.CommandSpec{
	api.DeclareCommand[orders.AddCatalogueArticle]("add-catalogue-article",
		"add an article to a catalogue, as a buyer"),
	api.DeclareCommand[orders.EditCatalogueArticle]("edit-catalogue-article",
		"change an article of a catalogue, as a buyer"),
	api.DeclareCommand[orders.RemoveCatalogueArticles]("remove-catalogue-articles",
		"remove articles from a catalogue, as a buyer"),
	api.DeclareCommand[orders.DescribeArticle]("describe-article",
		"give an article or a shelf item a photo, a description or a limit, as a buyer"),
	api.DeclareCommand[orders.SetSupplierNote]("set-supplier-note", "set what each order tells a supplier, as a buyer"),
	api.DeclareCommand[orders.SetOwnGoods]("set-own-goods",
		"say whether a supplier stands for the co-op itself, as a buyer"),
}

// The endpoints for suppliers and their catalogues.
var (
	SuppliersRoute = api.DeclareQuery(listSuppliers, api.Route[api.Nothing, SuppliersResponse]{
		Path: "suppliers",
		Does: "list the suppliers",
	})
	CatalogueRoute = api.DeclareQuery(getCatalogue, api.Route[CatalogueRequest, CatalogueResponse]{
		Path: "catalogue",
		Does: "get a supplier's catalogue",
	})
	ImportCatalogueRoute = api.DeclareCall(importCatalogue, api.Route[ImportCatalogueRequest, StockedResponse]{
		Path: "import-catalogue", Acts: true,
		Does: "update suppliers' catalogues from a price list, as a buyer",
	})
)
