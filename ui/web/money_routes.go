package web

import "coop/node/desk"

// Paths of the two uses of the pay form.
const (
	sendPaymentPath    = "/money/pay"
	requestPaymentPath = "/money/ask"
)

// moneySection has the pages for accounts, payments and the treasury.
var moneySection = section{
	routes: []page{
		{"/money", showMoney, moneyActions},
		{"/money/{unit}", showMoney, moneyActions},
		{sendPaymentPath, showPayForm, payActions},
		{requestPaymentPath, showPayForm, payActions},
		{"/money/statement", showStatement, nil},
		{"/money/unpaid", showUnpaid, nil},
		{"/payments/{id}", showPayment, paymentActions},
		{"/treasury", showTreasury, actions{"stay": reloadPage}},
		{"/treasury/pay", showInstalmentForm, actions{"sign": payInstalment}},
	},
	tab: moneyMenu,
	forHelpers: []string{
		"/money", "/money/{unit}", sendPaymentPath, requestPaymentPath, "/money/statement", "/money/unpaid",
		"/payments/{id}",
	},
	forFormerMembers: []string{"/money/statement"},
	subjects:         map[string]subject{"payment": {"/payments/", "wallet"}},
	errorFields: errorFields{
		"about": {"for"}, "account": {"amount"}, "amount": {"amount", "max", "value"}, "budget": {"line"},
		"ledger/short": {"amount"}, "member/none": {"from"}, "member/several": {"from"}, "note": {"note", "why"},
		"payment/offline-limit": {"amount"}, "payment/to-oneself": {"to"}, "reversal/too-much": {"amount"},
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskConfirm: {tab: moneyMenu, heading: f.say("Payments"), id: "to-answer", more: moneyMenu},
			desk.TaskPayExpense: {
				tab: moneyMenu, heading: f.say("To pay"), more: "/treasury", word: wordInstalmentTask,
			},
		}
	},
}
