package people

import "coop/ui/web/internal/kit"

const moveInPath = "/books/move-in"

// moveinSubject has the pages for imports from other programs.
var moveinSubject = kit.Subject{
	Name: "movein",
	Routes: []kit.Route{
		{Path: moveInPath, Show: showMoveIn, Actions: kit.Actions{"preview": previewMove, "import": importMove}},
	},
	Tab:           kit.ManageTab,
	ErrorFields:   kit.ErrorFields{"movein/supplier": {"supplier"}, "movein/unit": {"unit"}},
	NeedsComputer: []string{moveInPath},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.ManageTab, Path: moveInPath, Label: f.Say("Move in")}}
	},
}
