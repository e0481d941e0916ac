package words

// moneyMessages has the messages about amounts, payments and the treasury.
var moneyMessages = Table{
	// Amounts that a member typed.
	"amount/below-zero": {Text: "{0q} is negative", Hint: "enter an amount greater than zero", Status: Usage},
	"amount/comma-or-list": {
		Text:   "{0q} could be one amount or two separate values",
		Hint:   "for one amount, write {1} or add the currency: {0} UNIT",
		Status: Usage,
	},
	"amount/endless": {
		Text:   "{0q} cannot be written exactly with decimals",
		Hint:   "enter a decimal amount, such as {1n}",
		Status: Usage,
	},
	"amount/needless-zero": {Text: "{0q} starts with an extra zero", Status: Usage},
	"amount/none":          {Text: "{0q} is not an amount", Hint: "enter a number, such as 12 or 12.50", Status: Usage},
	"amount/nothing":       {Text: "{0q} is zero", Hint: "enter an amount greater than zero", Status: Usage},
	"amount/other-marks":   {Text: "{0q} does not use the expected decimal separator, {1q}", Status: Usage},
	"amount/other-unit":    {Text: "{0q} is in {1}, not in {2}", Status: Usage},
	"amount/out-of-range":  {Text: "the amount must be between {1} and {2} of the currency's smallest unit, not {0}"},
	"amount/part-or-price": {
		Text:   "{0q} could be a fraction or a price for {1}",
		Hint:   `enter for example 0.5 {2}, or name the currency before "/{1}"`,
		Status: Usage,
	},
	"amount/shortened": {
		Text:   "{0q} was shortened by a spreadsheet and may have lost digits",
		Hint:   "enter the full number",
		Status: Usage,
	},
	"amount/time": {Text: "{0q} is a length of time, not an amount in {1}", Status: Usage},
	"amount/too-fine": {
		Text:   "{0} has too many decimal places ({1} allows {2})",
		Hint:   "round the amount",
		Status: Usage,
	},
	"amount/too-long": {
		Text:   "the amount is too long ({0} characters)",
		Hint:   "enter a number, such as 12.50",
		Status: Usage,
	},
	"amount/rounded":  {Text: "{0q} is rounded to {1n} h, because time is recorded in decimal hours"},
	"amount/too-much": {Text: "{0} is more than the maximum of {1}", Status: Usage},
	"amount/unclear": {
		Text:   "{0q} could mean {1} or {2n}",
		Hint:   "enter {1}, or {3n} if you meant decimals",
		Status: Usage,
	},

	// Payments and payment requests.
	"account/full": {Text: "the {1} account of {0} would exceed the maximum balance"},
	"ledger/short": {
		Text: "{0} is more than the {1} that {2} has available (balance {3}, reserved for pending payments {4}, " +
			"credit limit {5})",
		Hint: "pay less, cancel a pending payment, or wait until you have been paid",
	},
	"member/gone": {Text: "{0} is no longer in the co-op"},
	"note/too-long": {
		Text:   "the note is too long ({0} bytes; the limit is {1})",
		Hint:   "shorten it",
		Status: Usage,
	},
	"payment/answered":   {Text: "payment {0#} has already been {1}"},
	"payment/is-request": {Text: "{0#} is a payment request", Hint: "to accept it, pay it"},
	"payment/many-waiting": {
		Text: "{1} has reached the limit of {0} unanswered payments and requests",
		Hint: "cancel some of them",
	},
	"payment/no-request": {Text: "there is no payment request {0#}", Status: NotFound},
	"payment/offline":    {Text: "{0} ({1})"},
	"payment/offline-limit": {
		Text: "{0} is over the offline limit: {1} can spend up to {2} until payments are confirmed, and {3} is " +
			"already pending",
		Hint: "pay less, or wait until your pending payments are confirmed",
	},
	"payment/other-answers":     {Text: "only {0} can accept or decline {1#}"},
	"payment/other-cancels":     {Text: "only {0} can cancel {1#}"},
	"payment/pays-and-reverses": {Text: "a refund cannot also pay a request", Hint: "make two separate payments"},
	"payment/request-differs": {
		Text: "request {0#} asks {1} to pay {2} to {3}",
		Hint: "pay exactly that, or make a separate payment",
	},
	"payment/request-over": {Text: "request {0#} has already been {1}", Hint: "make a separate payment instead"},
	"payment/request-paid": {Text: "request {0#} has already been paid (payment {1#})"},
	"payment/to-oneself":   {Text: "you cannot pay yourself", Hint: "choose another person"},
	"payment/unknown":      {Text: "there is no payment or request {0#}", Status: NotFound},

	// Refunds.
	"reversal/differs":      {Text: "payment {0#} went from {1} to {2}, so only {2} can refund it, and only in {3}"},
	"reversal/none":         {Text: "there is no payment {0#} to refund", Status: NotFound},
	"reversal/not-accepted": {Text: "payment {0#} is {1}, and only accepted payments can be refunded"},
	"reversal/too-much":     {Text: "{0} is more than the {1} left to refund of payment {2#}"},

	// Auto-accept.
	"rule/many-clauses": {Text: "auto-accept allows up to {1} rules, not {0}"},
	"rule/many-people":  {Text: "an auto-accept rule can name up to {1} people, not {0}"},
	"rule/unsorted":     {Text: "the people in an auto-accept rule are repeated or out of order"},

	// The treasury.
	"budget/ended": {Text: "budget item {1} of {0} was ended by a later decision, so nothing more can be paid from it"},
	"budget/many-instalments": {
		Text: "{0} cannot be paid in {1} instalments: the limit is {2}, and each must be greater than zero",
	},
	"budget/no-line": {
		Text:   "{1q} is not a budget item",
		Hint:   "use budget-end:{0#},LINE with a line number from `coop ledger`",
		Status: Usage,
	},
	"budget/none": {
		Text:   "{0} has no budget item {1}",
		Hint:   "run `coop proposal show {0#}` to see what it approved",
		Status: NotFound,
	},
	"budget/paid-out": {Text: "budget item {1} of {0} has been paid in full"},
	"budget/which-line": {
		Text:   "{0} has several budget items",
		Hint:   "use budget-end:{0#},LINE with a line number from `coop ledger`",
		Status: Usage,
	},
	"instalment/early": {Text: "instalment {0} of budget item {1} cannot be paid before instalment {2}"},
	"instalment/just-paid": {
		Text: "the last instalment was paid {0}, and instalments are due {1 day days} apart",
		Hint: "to pay the next one now, add --early",
	},
	"instalment/paid": {Text: "instalment {0} of budget item {1} has already been paid. The next one is number {2}"},
	"instalment/too-much": {
		Text: "{0} is more than the {3} allowed for instalment {1} of budget item {2}, which has {4} left",
	},
	"instalment/zero":        {Text: "instalment numbers start at 1"},
	"treasury/not-treasurer": {Text: "only a treasurer can pay from the treasury, and {0} is not one"},
	"treasury/overdrawn": {
		Text: "the treasury has {0}, so paying {1} would overdraw it to {2}",
		Hint: "to pay anyway, add --overdraw",
	},
	"treasury/undecided": {Text: "the treasury can only pay from an approved budget", Hint: "propose a budget first"},

	// Currencies.
	"unit/code": {
		Text: "the currency code {0q} must be up to {1} lowercase letters, digits or hyphens, starting with a " +
			"letter",
		Status: Usage,
	},
	"unit/decimals": {
		Text:   "in the currency {0q}, the colon must be followed by the number of decimal places",
		Status: Usage,
	},
	"unit/none":    {Text: "{0q} is not a currency of this co-op, which uses {1}", Status: NotFound},
	"unit/number":  {Text: "a co-op can have 1 to {1} currencies, not {0}", Status: Usage},
	"unit/scale":   {Text: "the currency {0} can have up to {2} decimal places, not {1}", Status: Usage},
	"unit/twice":   {Text: "the currency {0} is listed twice", Status: Usage},
	"unit/unknown": {Text: "{0q} is not a currency of this co-op", Status: Usage},
}
