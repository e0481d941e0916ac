package web

// Paths of the two uses of the pay form.
const (
	sendPaymentPath    = "/money/pay"
	requestPaymentPath = "/money/ask"
)

// moneyRoutes lists the pages of the Money section.
var moneyRoutes = []page{
	{"/money", money, moneyActs},
	{"/money/{unit}", money, moneyActs},
	{sendPaymentPath, pay, payActs},
	{requestPaymentPath, pay, payActs},
	{"/money/statement", statement, nil},
	{"/money/unpaid", unpaid, nil},
	{"/payments/{id}", payment, paymentActs},
	{"/treasury", treasury, acts{"stay": stay}},
	{"/treasury/pay", payExpense, acts{"sign": signExpense}},
}
