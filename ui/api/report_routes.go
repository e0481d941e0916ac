package api

// The endpoints for reports and exports.
var (
	ReportRoute = query(getReport, Route[ReportRequest, ReportResponse]{
		Path: "report", Screen: screenReport,
		Does: "get the balance sheet, income and spending by fund, debts and circulation",
	})
	ReportFileRoute = query(getReportFile, Route[ReportRequest, ReportFileResponse]{
		Path: "report-file",
		Does: "export a report as xlsx",
	})
	TradingRoute = query(getTrading, Route[TradingRequest, TradingResponse]{
		Path: "report/trading",
		Does: "list what each person received and paid in a range of days, and who has not traded",
	})
	LedgerFileRoute = download((*Server).writeLedgerFile, Download[LedgerFileRequest]{
		Path:    "ledger-file",
		Guarded: func(LedgerFileRequest) bool { return false },
		Does:    "export the whole ledger for hledger or beancount, or as ValueFlows",
	})
	YearReportRoute = query(yearQuery(yearWriter.annual), Route[YearReportRequest, YearReportResponse]{
		Path: "report/year",
		Does: "get a financial year's balance sheet and income statement, beside the previous year's",
	})
	ReportEntriesRoute = query(listReportEntries, Route[ReportEntriesRequest, ReportEntriesResponse]{
		Path: "report/entries", Screen: screenReportEntries,
		Does: "list the entries and receipts behind a figure of a year's report",
	})
	TaxSalesRoute = query(yearQuery(yearWriter.taxSales), Route[YearReportRequest, TaxSalesResponse]{
		Path: "report/tax",
		Does: "get a financial year's sales by tax rate",
	})
	UnusualRoute = query(listUnusual, Route[UnusualRequest, UnusualResponse]{
		Path: "report/unusual", Screen: screenUnusual,
		Does: "list a financial year's unusual payments",
	})
	AccountsFileRoute = download((*Server).writeAccountsFile, Download[AccountsFileRequest]{
		Path:    "accounts-file",
		Guarded: func(AccountsFileRequest) bool { return false },
		Does:    "export the co-op's own books for an accountant or auditor",
	})
	TableRoute = query(getTable, Route[TableRequest, TableResponse]{
		Path: "table",
		Does: "get a page of one of the tables that a full export writes",
	})
)
