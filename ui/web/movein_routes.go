package web

const moveInPath = "/books/move-in"

// moveinSection has the pages for imports from other programs.
var moveinSection = section{
	routes:        []page{{moveInPath, showMoveIn, actions{"preview": previewMove, "import": importMove}}},
	tab:           manageTab,
	errorFields:   errorFields{"movein/supplier": {"supplier"}, "movein/unit": {"unit"}},
	needsComputer: []string{moveInPath},
	links:         func(f frame) []menuLink { return []menuLink{{setupMenu, moveInPath, f.say("Move in")}} },
}
