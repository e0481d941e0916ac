package web

// always lists the pages that work with or without a co-op.
var always = []page{
	{"/homes", homes, acts{"open": openHome, "upgrade": upgradeHome}},
	sampleRoute,
}
