package api

import "coop/node/wish"

// wageCommands lists the commands for workers' pay.
var wageCommands = []CommandSpec{
	declareCommand[wish.ProposePayRate]("propose-pay-rate", "propose a rate of pay"),
	declareCommand[wish.EnterWages]("enter-wages", "enter, correct or cancel a month's pay list"),
	declareCommand[wish.ReviewWages]("review-wages", "sign or discard a month's waiting pay list"),
	declareCommand[wish.AdvanceWage]("advance-wage", "record an advance on a worker's pay"),
}

// The endpoints for workers' pay.
var (
	WagesRoute = query(listWages, Route[Nothing, WagesResponse]{Path: "wages",
		Does: "list the months' pay lists, the rates of pay and the advances"})
	PayListRoute = query(getPayList, Route[PayListRequest, PayListResponse]{Path: "wages/month",
		Does: "get a month's pay list, or its draft"})
)
