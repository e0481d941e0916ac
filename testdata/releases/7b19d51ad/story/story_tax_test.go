package compat

// tellTaxReturns has a late invoice correct a tax return that was filed, and exports the next quarter.
func tellTaxReturns(s *story) {
	eva := func(args ...string) { s.do("eva", args...) }
	eva("create", "--name", "Fernside", "--as", "Eva", "--template", "worker", "--unit", "euro")
	eva("tax", "set", "20", "--from", "2025-01-01")
	eva("invoice", "issued", "Surgery", "1200", "--new", "--day", "2025-03-10", "--number", "A-1",
		"--category", "services", "--tax", "20")
	eva("tax", "filed", "2025-01-01", "2025-01-31")
	eva("tax", "withdraw", "2025-01-01")
	eva("tax", "filed", "2025-01-01", "2025-03-31")
	eva("invoice", "add", "Skips", "48", "--new", "--day", "2025-03-20", "--category", "repairs", "--tax", "20")
	eva("tax", "filed", "2025-04-01", "2025-06-30")
	total := s.field("filed.0.total", "eva", "tax", "report", "--from", "2025-04-01", "--until", "2025-06-30")
	if total != "-8.00" {
		s.t.Errorf("the second return is for %s", total)
	}
	eva("tax", "exempt", "dues")
	eva("tax", "export", "files/quarter.xlsx", "--from", "2025-07-01", "--until", "2025-09-30")
	exported := s.field("exported.total", "eva", "tax", "report", "--from", "2025-07-01", "--until", "2025-09-30")
	if exported != "0.00" {
		s.t.Errorf("the export is recorded with %q", exported)
	}
	s.ask("eva", "status --full", "tax report --from 2025-01-01 --until 2025-03-31")
}
