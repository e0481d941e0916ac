package compat

// taxFolder holds the data folder of [tellTaxReturns] in a fixture.
const taxFolder = "rules7-tax/"

// tellTaxReturns plays a story of rules 7, in which a late invoice corrects a tax return that was filed.
func tellTaxReturns(l *lab) *lab {
	eva := func(args ...string) { l.do("eva", args...) }
	eva("create", "--name", "Fernside", "--as", "Eva", "--template", "worker", "--unit", "euro")
	eva("tax", "set", "20", "--from", "2025-01-01")
	eva("invoice", "issued", "Surgery", "1200", "--new", "--day", "2025-03-10", "--number", "A-1",
		"--category", "services", "--tax", "20")
	eva("tax", "filed", "2025-01-01", "2025-01-31")
	eva("tax", "withdraw", "2025-01-01")
	eva("tax", "filed", "2025-01-01", "2025-03-31")
	eva("invoice", "add", "Skips", "48", "--new", "--day", "2025-03-20", "--category", "repairs", "--tax", "20")
	eva("tax", "filed", "2025-04-01", "2025-06-30")
	total := l.field("filed.0.total", "eva", "tax", "report", "--from", "2025-04-01", "--until", "2025-06-30")
	if total != "-8.00" {
		l.t.Errorf("the second return is for %s", total)
	}
	return l
}
