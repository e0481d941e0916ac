package networkapi

import (
	"coop/node/service/networks"
	"coop/node/service/sales"
	"coop/ui/api"
)

// Commands lists the commands for networks of co-ops. The command "pay" takes an address as its payee.
var Commands = []api.CommandSpec{
	api.DeclareCommand[networks.ProposeNetwork]("propose-network", "propose joining a network, or other terms with it").
		PreparedBy(consultNetwork),
	api.DeclareCommand[sales.ImportSale]("import-sale", "record another co-op's order file as one sale"),
	api.DeclareCommand[networks.AskNetwork]("ask-network", "ask about a listing from another co-op"),
	api.DeclareCommand[networks.PassOnQuestion]("pass-on-question",
		"pass a question on to another co-op, as a delegate"),
	api.DeclareCommand[networks.FinishNetworkPayment]("finish-network-payment",
		"state by hand that a payment between co-ops has arrived, or return it").
		PreparedBy(consultNetwork),
	api.DeclareCommand[networks.AnswerNetworkRequest]("answer-network-request",
		"approve or decline money from the network for a delegate"),
}
