package web

const moveInPath = "/books/move-in"

// moveinSection has the pages for imports from other programs.
var moveinSection = section{
	routes: []page{{moveInPath, moveIn, acts{"preview": previewMove, "import": importMove}}},
	links:  func(f frame) []menuLink { return []menuLink{{booksMenu, moveInPath, f.say("Move in")}} },
}
