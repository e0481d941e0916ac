package web

// always lists the pages that work with or without a co-op.
var always = []page{
	{"/homes", showAccounts, acts{"open": openHome, "upgrade": upgradeHome}},
	sampleRoute,
}
