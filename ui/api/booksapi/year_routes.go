package booksapi

import (
	"coop/node/service/years"
	"coop/ui/api"
)

// yearCommands lists the commands for financial years.
var yearCommands = []api.CommandSpec{
	api.DeclareCommand[years.SignYear]("sign-year", "approve the accounts of a financial year, as an auditor"),
	api.DeclareCommand[years.WithdrawYearSignature]("withdraw-year-signature", "take back that approval"),
	api.DeclareCommand[years.ProposeOpening]("propose-opening", "propose the opening balance sheet"),
}

// The endpoints for financial years.
var (
	YearsRoute = api.DeclareQuery(ListYears, api.Route[api.Nothing, YearsResponse]{
		Path: "years",
		Does: "list the financial years",
	})
	YearRoute = api.DeclareQuery(getYear, api.Route[YearRequest, YearResponse]{
		Path: "year",
		Does: "get a financial year, with its totals and what its accounts still lack",
	})
	OpeningSheetRoute = api.DeclareCall(previewOpening, api.Route[years.ProposeOpening, OpeningSheetResponse]{
		Path: "year/opening", Acts: true,
		Does: "preview an opening balance sheet, which signs nothing",
	})
)
