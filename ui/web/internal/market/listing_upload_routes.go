package market

import "coop/ui/web/internal/kit"

// importPath is the page that imports listings from a price list.
const importPath = "/offers/import"

// uploadSubject has the pages for price list imports.
var uploadSubject = kit.Subject{
	Name: "upload",
	Routes: []kit.Route{
		{Path: importPath, Show: showImport, Actions: kit.Actions{"": previewImport, "import": importListings}},
	},
	Tab:            kit.OffersMenu,
	ErrorFields:    kit.ErrorFields{"table": {"table"}},
	StreamedFields: map[string]string{importPath: kit.TableField},
}
