package web

// importPath is the page that imports listings from a price list.
const importPath = "/offers/import"

// uploadSection has the pages for price list imports.
var uploadSection = section{
	routes: []page{{importPath, showImport, acts{"": previewImport, "import": importListings}}},
	links:  func(f frame) []menuLink { return []menuLink{{offersMenu, importPath, f.say("Import")}} },
}
