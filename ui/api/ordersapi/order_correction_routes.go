package ordersapi

import (
	"coop/node/service/orders"
	"coop/ui/api"
)

// correctionCommands lists the commands for correcting orders.
var correctionCommands = []api.CommandSpec{
	api.DeclareCommand[orders.AmendOrder]("amend-order", "add, correct or withdraw articles of an order, as a buyer"),
	api.DeclareCommand[orders.SetOrderCases]("set-order-cases",
		"set the number of cases in a closed order, as a buyer"),
	api.DeclareCommand[orders.EnterBasket]("enter-basket",
		"add or change a member's basket in a closed order, as a buyer"),
	api.DeclareCommand[orders.HandOut]("hand-out", "record who got how much of a delivered order, as a buyer"),
	api.DeclareCommand[orders.AdjustOrder]("adjust-order", "refund or charge members for a settled order, as a buyer"),
	api.DeclareCommand[orders.ReweighOrder]("reweigh-order", "correct the weights of a settled order, as a buyer"),
	api.DeclareCommand[orders.AcceptDebt]("accept-debt", "pay an amount beyond the maximum of the user's basket"),
	api.DeclareCommand[orders.DisputeDebt]("dispute-debt", "dispute an amount beyond the maximum of the user's basket"),
	api.DeclareCommand[orders.WaiveDebt]("waive-debt", "drop an amount that a member owes for an order, as a buyer"),
	api.DeclareCommand[orders.RenewDebt]("renew-debt", "ask a member again for an amount that they owe, as a buyer"),
}

// The endpoints for corrections to orders, other than commands.
var (
	DebtsRoute = api.DeclareQuery(listDebts, api.Route[DebtsRequest, DebtsResponse]{
		Path: "order-debts", Guests: true,
		Does: "list the amounts that members are asked to accept beyond their baskets' maximums",
	})
	SettlementRoute = api.DeclareQuery(getSettlement, api.Route[api.IDRequest, SettlementResponse]{
		Path: "order-settlement",
		Does: "get an order's invoiced total and, once it is settled, each member's payments and later adjustments",
	})
	AdjustmentPreviewRoute = api.DeclareQuery(previewAdjustment,
		api.Route[orders.AdjustOrder, AdjustmentPreviewResponse]{
			Path: "order-adjustment-preview", Acts: true,
			Does: "show what the command adjust-order would refund, charge and ask for",
		})
)
