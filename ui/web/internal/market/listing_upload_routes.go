package market

import (
	"coop/crdt/menu"
	"coop/ui/web/internal/kit"
)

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
	Parts:          map[string]menu.Part{importPath: menu.Offers},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.SetupMenu, Path: importPath, Label: f.Say("Import your listings")}}
	},
}
