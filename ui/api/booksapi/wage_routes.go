package booksapi

import (
	"coop/node/service/payroll"
	"coop/ui/api"
)

// wageCommands lists the commands for workers' pay.
var wageCommands = []api.CommandSpec{
	api.DeclareCommand[payroll.ProposePayRate]("propose-pay-rate", "propose a rate of pay"),
	api.DeclareCommand[payroll.EnterWages]("enter-wages", "enter, correct or cancel a month's pay list"),
	api.DeclareCommand[payroll.ReviewWages]("review-wages", "sign or discard a month's waiting pay list"),
	api.DeclareCommand[payroll.AdvanceWage]("advance-wage", "record an advance on a worker's pay"),
}

// The endpoints for workers' pay.
var (
	WagesRoute = api.DeclareQuery(listWages, api.Route[api.Nothing, WagesResponse]{
		Path: "wages",
		Does: "list the months' pay lists, the rates of pay and the advances",
	})
	PayListRoute = api.DeclareQuery(getPayList, api.Route[PayListRequest, PayListResponse]{
		Path: "wages/month",
		Does: "get a month's pay list, or its draft",
	})
)
