package api

import "coop/node/service/payroll"

// wageCommands lists the commands for workers' pay.
var wageCommands = []CommandSpec{
	declareCommand[payroll.ProposePayRate]("propose-pay-rate", "propose a rate of pay"),
	declareCommand[payroll.EnterWages]("enter-wages", "enter, correct or cancel a month's pay list"),
	declareCommand[payroll.ReviewWages]("review-wages", "sign or discard a month's waiting pay list"),
	declareCommand[payroll.AdvanceWage]("advance-wage", "record an advance on a worker's pay"),
}

// The endpoints for workers' pay.
var (
	WagesRoute = query(listWages, Route[Nothing, WagesResponse]{
		Path: "wages",
		Does: "list the months' pay lists, the rates of pay and the advances",
	})
	PayListRoute = query(getPayList, Route[PayListRequest, PayListResponse]{
		Path: "wages/month",
		Does: "get a month's pay list, or its draft",
	})
)
