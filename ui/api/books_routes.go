package api

import "coop/node/service/books"

// booksCommands lists the commands for levies, periods and shares.
var booksCommands = []CommandSpec{
	declareCommand[books.ProposePeriods]("propose-periods", "propose the start and length of the accounting periods"),
	declareCommand[books.ClosePeriod]("close-period", "state that the open period is over, as a teller"),
	declareCommand[books.SignPeriod]("sign-period", "approve a closed period, as an auditor"),
	declareCommand[books.BuyShares]("buy-shares", "buy member shares"),
	declareCommand[books.ReturnShares]("return-shares", "give notice to have member shares redeemed"),
	declareCommand[books.TransferShares]("transfer-shares", "give member shares to another member"),
}

// The endpoints for levies, periods and shares.
var (
	PeriodsRoute = query(listPeriods, Route[Nothing, PeriodsResponse]{
		Path: "periods",
		Does: "list the accounting periods",
	})
	PeriodRoute = query(getPeriod, Route[IDRequest, PeriodResponse]{
		Path: "period", Screen: screenPeriod,
		Does: "get a period by number or ID, with every account's figures",
	})
	LeviesRoute = query(listLevies, Route[WhoRequest, LeviesResponse]{
		Path: "levies", Guests: true,
		Does: "list the levies, and what they would cost one person now",
	})
	LimitsRoute = query(listLimitWarnings, Route[Nothing, LimitsResponse]{
		Path: "limits", Guests: true,
		Does: "list the accounts that are near a limit or beyond it",
	})
	SharesRoute = query(getShares, Route[WhoRequest, SharesResponse]{
		Path: "shares", Guests: true,
		Does: "get the share register, and one person's shares in detail",
	})
	DividendsRoute = query(listDividends, Route[Nothing, DividendsResponse]{
		Path: "dividends",
		Does: "list the paid and proposed dividends",
	})
	DividendRoute = query(getDividend, Route[DividendRequest, DividendResponse]{
		Path: "dividend",
		Does: "get a dividend and how each part is computed",
	})
	LeaversRoute = query(listLeavers, Route[Nothing, LeaversResponse]{
		Path: "leavers",
		Does: "list what is unsettled with former members",
	})
	UnsettledRoute = query(getUnsettled, Route[WhoRequest, Unsettled]{
		Path: "unsettled", Guests: true,
		Does: "list what would be unsettled if a person left",
	})
)
