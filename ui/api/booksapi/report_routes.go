package booksapi

import "coop/ui/api"

// The endpoints for reports and exports.
var (
	ReportRoute = api.DeclareQuery(getReport, api.Route[ReportRequest, ReportResponse]{
		Path: "report", Screen: screenReport,
		Does: "get the balance sheet, income and spending by fund, debts and circulation",
	})
	ReportFileRoute = api.DeclareQuery(getReportFile, api.Route[ReportRequest, ReportFileResponse]{
		Path: "report-file",
		Does: "export a report as xlsx",
	})
	TradingRoute = api.DeclareQuery(getTrading, api.Route[TradingRequest, TradingResponse]{
		Path: "report/trading",
		Does: "list what each person received and paid in a range of days, and who has not traded",
	})
	LedgerFileRoute = api.DeclareDownload(writeLedgerFile, api.Download[LedgerFileRequest]{
		Path:    "ledger-file",
		Guarded: func(LedgerFileRequest) bool { return false },
		Does:    "export the whole ledger for hledger or beancount, or as ValueFlows",
	})
	YearReportRoute = api.DeclareQuery(yearQuery(yearWriter.annual), api.Route[YearReportRequest, YearReportResponse]{
		Path: "report/year",
		Does: "get a financial year's balance sheet and income statement, beside the previous year's",
	})
	ReportEntriesRoute = api.DeclareQuery(listReportEntries, api.Route[ReportEntriesRequest, ReportEntriesResponse]{
		Path: "report/entries", Screen: screenReportEntries,
		Does: "list the entries and receipts behind a figure of a year's report",
	})
	TaxSalesRoute = api.DeclareQuery(yearQuery(yearWriter.taxSales), api.Route[YearReportRequest, TaxSalesResponse]{
		Path: "report/tax",
		Does: "get a financial year's sales by tax rate",
	})
	UnusualRoute = api.DeclareQuery(listUnusual, api.Route[UnusualRequest, UnusualResponse]{
		Path: "report/unusual", Screen: screenUnusual,
		Does: "list a financial year's unusual payments",
	})
	AccountsFileRoute = api.DeclareDownload(writeAccountsFile, api.Download[AccountsFileRequest]{
		Path:    "accounts-file",
		Guarded: func(AccountsFileRequest) bool { return false },
		Does:    "export the co-op's own books for an accountant or auditor",
	})
)
