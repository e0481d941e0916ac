package web

// always has the pages that are there with a co-op and without one.
var always = []page{
	{"/homes", homes, acts{"open": openHome, "upgrade": upgradeHome}},
}
