package web

// moneyRoutes lists the pages of the Money section.
var moneyRoutes = []page{
	{"/money", money, moneyActs},
	{"/money/{unit}", money, moneyActs},
	{"/money/pay", pay, payActs},
	{"/money/ask", pay, payActs},
	{"/money/statement", statement, nil},
	{"/money/unpaid", unpaid, nil},
	{"/payments/{id}", payment, acts{"accept": acceptThis, "decline": declineThis, "cancel": cancelThis,
		"back": refundPayment}},
	{"/treasury", treasury, acts{"stay": stay}},
	{"/treasury/pay", payExpense, acts{"sign": signExpense}},
}
