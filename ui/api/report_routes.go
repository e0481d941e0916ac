package api

// The endpoints for reports and exports.
var (
	ReportR = Route[ReportQ, ReportA]{Path: "report", read: (*View).report,
		Does: "get the balance sheet, income and spending by fund, debts and circulation"}
	ReportFileR = Route[ReportQ, ReportFileA]{Path: "report-file", Does: "export a report as xlsx",
		read: (*View).reportFile}
	LedgerFileR = Given[LedgerFileQ]{Path: "ledger-file", Guarded: func(LedgerFileQ) bool { return false },
		Does: "export the whole ledger for hledger or beancount, or as ValueFlows"}
)

// reportRoutes pairs the endpoints for reports and exports with their handlers.
func (s *Server) reportRoutes() []served {
	return []served{reads(s, ReportR), reads(s, ReportFileR), gives(s, LedgerFileR, s.writeLedgerFile)}
}
