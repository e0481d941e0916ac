package api

import "coop/node/wish"

// correctionCommands lists the commands for correcting orders.
var correctionCommands = []CommandSpec{
	declareCommand[wish.AmendOrder]("amend-order", "add, correct or withdraw articles of an order, as a buyer"),
	declareCommand[wish.SetOrderCases]("set-order-cases", "set the number of cases in a closed order, as a buyer"),
	declareCommand[wish.EnterBasket]("enter-basket", "add or change a member's basket in a closed order, as a buyer"),
	declareCommand[wish.HandOut]("hand-out", "record who got how much of a delivered order, as a buyer"),
	declareCommand[wish.AdjustOrder]("adjust-order", "refund or charge members for a settled order, as a buyer"),
	declareCommand[wish.ReweighOrder]("reweigh-order", "correct the weights of a settled order, as a buyer"),
	declareCommand[wish.AcceptDebt]("accept-debt", "pay an amount beyond the maximum of the user's basket"),
	declareCommand[wish.DisputeDebt]("dispute-debt", "dispute an amount beyond the maximum of the user's basket"),
	declareCommand[wish.WaiveDebt]("waive-debt", "drop an amount that a member owes for an order, as a buyer"),
	declareCommand[wish.RenewDebt]("renew-debt", "ask a member again for an amount that they owe, as a buyer"),
}

// The endpoints for corrections to orders, other than commands.
var (
	DebtsRoute = query(listDebts, Route[DebtsRequest, DebtsResponse]{Path: "order-debts",
		Does: "list the amounts that members are asked to accept beyond their baskets' maximums"})
	SettlementRoute = query(getSettlement, Route[IDRequest, SettlementResponse]{Path: "order-settlement",
		Does: "get an order's invoiced total and, once it is settled, each member's payments and later adjustments"})
	AdjustmentPreviewRoute = query(previewAdjustment, Route[wish.AdjustOrder, AdjustmentPreviewResponse]{
		Path: "order-adjustment-preview", Acts: true,
		Does: "show what the command adjust-order would refund, charge and ask for"})
)
