package web

import "coop/crdt/menu"

// supplierSection has the pages for suppliers and their catalogues.
var supplierSection = section{
	routes: []page{
		{"/suppliers", listSuppliers, actions{"add": addSupplier}},
		{"/suppliers/import", showCatalogueImport, actions{"look": previewCatalogue, "sign": importCatalogue}},
		{"/suppliers/{id}", showSupplier, nil},
		{"/suppliers/{id}/article", showCatalogueArticle,
			actions{"save": saveCatalogueArticle, "remove": removeCatalogueArticle}},
	},
	tab:            manageTab,
	subjects:       map[string]subject{"supplier": {path: "/suppliers/"}},
	parts:          map[string]menu.Part{"/suppliers": menu.Orders},
	links:          func(f frame) []menuLink { return []menuLink{{buyingMenu, "/suppliers", f.say("Suppliers")}} },
	streamedFields: map[string]string{"/suppliers/import": tableField},
	errorFields: errorFields{
		"order/case-step": {"step"}, "supplier/ask-basis": {"basis"}, "supplier/ask-case-size": {"basis"},
		"supplier/ask-prices": {"prices"}, "supplier/ask-tax-codes": {"rate:*"}, "supplier/code-taken": {"code"},
		"supplier/exists": {"supplier"}, "supplier/field": {namedField}, "supplier/not-in-file": {"supplier"},
		"supplier/tax-rate": {"tax_rate", "rate:*"}, "supplier/unnamed": {"supplier"},
	},
}
