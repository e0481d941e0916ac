package web

// reportSection has the pages for reports and exports.
var reportSection = section{
	routes: []page{{booksMenu, showFinancialReport, acts{"export": downloadLedger}}},
	links:  func(f frame) []menuLink { return []menuLink{{booksMenu, booksMenu, f.say("Reports")}} },
}
