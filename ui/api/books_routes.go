package api

import "coop/node/wish"

// booksCommands lists the commands for levies, periods and shares.
var booksCommands = []Wish{
	want[wish.ProposePeriods]("propose-periods", "propose the start and length of the accounting periods"),
	want[wish.ClosePeriod]("close-period", "state that the open period is over, as a teller"),
	want[wish.SignPeriod]("sign-period", "approve a closed period, as an auditor"),
	want[wish.BuyShares]("buy-shares", "buy member shares"),
	want[wish.ReturnShares]("return-shares", "give notice to have member shares redeemed"),
	want[wish.TransferShares]("transfer-shares", "give member shares to another member"),
}

// The endpoints for levies, periods and shares.
var (
	PeriodsR = Route[Nothing, PeriodsA]{Path: "periods", Does: "list the accounting periods", read: (*View).periods}
	PeriodR  = Route[IDQ, PeriodA]{Path: "period", Does: "get a period by number or ID, with every account's figures",
		read: (*View).periodByID}
	LeviesR = Route[WhoQ, LeviesA]{Path: "levies", Does: "list the levies, and what they would cost one person now",
		read: (*View).levies}
	LimitsR = Route[Nothing, LimitsA]{Path: "limits", Does: "list the accounts that are near a limit or beyond it",
		read: (*View).limitWarnings}
	SharesR = Route[WhoQ, SharesA]{Path: "shares", Does: "get the share register, and one person's shares in detail",
		read: (*View).shares}
	DividendsR = Route[Nothing, DividendsA]{Path: "dividends", Does: "list the paid and proposed dividends",
		read: (*View).dividends}
	DividendR = Route[DividendQ, DividendA]{Path: "dividend", Does: "get a dividend and how each part is computed",
		read: (*View).dividendByID}
	LeaversR = Route[Nothing, LeaversA]{Path: "leavers", Does: "list what is unsettled with former members",
		read: (*View).leavers}
	UnsettledR = Route[WhoQ, Unsettled]{Path: "unsettled", Does: "list what would be unsettled if a person left",
		read: (*View).unsettledOf}
)

// booksRoutes pairs the endpoints for levies, periods and shares with their handlers.
func (s *Server) booksRoutes() []served {
	return []served{
		reads(s, PeriodsR), reads(s, PeriodR), reads(s, LeviesR), reads(s, LimitsR), reads(s, SharesR),
		reads(s, DividendsR), reads(s, DividendR), reads(s, LeaversR), reads(s, UnsettledR),
	}
}
