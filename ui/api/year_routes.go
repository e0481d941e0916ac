package api

import "coop/node/service/years"

// yearCommands lists the commands for financial years.
var yearCommands = []CommandSpec{
	declareCommand[years.SignYear]("sign-year", "approve the accounts of a financial year, as an auditor"),
	declareCommand[years.WithdrawYearSignature]("withdraw-year-signature", "take back that approval"),
	declareCommand[years.ProposeOpening]("propose-opening", "propose the opening balance sheet"),
}

// The endpoints for financial years.
var (
	YearsRoute = query(listYears, Route[Nothing, YearsResponse]{
		Path: "years",
		Does: "list the financial years",
	})
	YearRoute = query(getYear, Route[YearRequest, YearResponse]{
		Path: "year",
		Does: "get a financial year, with its totals and what its accounts still lack",
	})
	OpeningSheetRoute = call((*Server).previewOpening, Route[years.ProposeOpening, OpeningSheetResponse]{
		Path: "year/opening", Acts: true,
		Does: "preview an opening balance sheet, which signs nothing",
	})
)
