package web

import "coop/crdt/menu"

// importPath is the page that imports listings from a price list.
const importPath = "/offers/import"

// uploadSection has the pages for price list imports.
var uploadSection = section{
	routes:         []page{{importPath, showImport, actions{"": previewImport, "import": importListings}}},
	tab:            offersMenu,
	errorFields:    errorFields{"table": {"table"}},
	streamedFields: map[string]string{importPath: tableField},
	parts:          map[string]menu.Part{importPath: menu.Offers},
	links: func(f frame) []menuLink {
		return []menuLink{{setupMenu, importPath, f.say("Import your listings")}}
	},
}
