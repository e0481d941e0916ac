package api

import "coop/node/service/orders"

// supplierCommands lists the commands for suppliers and their catalogues.
var supplierCommands = []CommandSpec{
	declareCommand[orders.AddCatalogueArticle]("add-catalogue-article", "add an article to a catalogue, as a buyer"),
	declareCommand[orders.EditCatalogueArticle]("edit-catalogue-article",
		"change an article of a catalogue, as a buyer"),
	declareCommand[orders.RemoveCatalogueArticles]("remove-catalogue-articles",
		"remove articles from a catalogue, as a buyer"),
	declareCommand[orders.DescribeArticle]("describe-article",
		"give an article or a shelf item a photo, a description or a limit, as a buyer"),
	declareCommand[orders.SetSupplierNote]("set-supplier-note", "set what each order tells a supplier, as a buyer"),
	declareCommand[orders.SetOwnGoods]("set-own-goods",
		"say whether a supplier stands for the co-op itself, as a buyer"),
}
