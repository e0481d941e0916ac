package words

// money is what crdt/ledger and crdt/amount say of payments and amounts.
var money = Table{
	// What somebody typed.
	"amount/below-zero": {Text: "{0q} is below zero", Hint: "write an amount above zero", Status: Usage},
	"amount/endless": {
		Text: "{0q} cannot be written exactly with decimals",
		Hint: "enter a decimal amount, such as {1n}", Status: Usage,
	},
	"amount/needless-zero": {Text: "{0q} begins with a zero too many", Status: Usage},
	"amount/none":          {Text: "{0q} is not an amount", Hint: "write for example 12 or 12.50", Status: Usage},
	"amount/other-marks":   {Text: "{0q} does not fit: here {1q} marks decimals", Status: Usage},
	"amount/other-unit":    {Text: "{0q} is an amount of {1}, not of {2}", Status: Usage},
	"amount/part-or-price": {
		Text:   "{0q} may be a part of one, or a price for {1}",
		Hint:   "enter for example 0.5 {2}, or name the currency before \"/{1}\"",
		Status: Usage,
	},
	"amount/shortened": {
		Text:   "{0q} is how a spreadsheet shortens a number, and it may have lost digits",
		Hint:   "write it in full",
		Status: Usage,
	},
	"amount/time":     {Text: "{0q} is a time, not an amount of {1}", Status: Usage},
	"amount/too-fine": {Text: "{0} has too many decimals: {1} has {2}", Hint: "round it", Status: Usage},
	"amount/too-long": {Text: "an amount of {0} characters is too long", Hint: "write for example 12.50",
		Status: Usage},
	"amount/too-much": {Text: "{0} is more than {1}, the most there can be at once", Status: Usage},
	"amount/unclear": {
		Text:   "{0q} may be {1} or {2n}",
		Hint:   "enter {1}, or {3n} if you meant decimals",
		Status: Usage,
	},

	"account/full":        {Text: "the account of {0} in {1} cannot hold so much"},
	"amount/out-of-range": {Text: "an amount of {0} minor units, not {1} to {2}"},
	"ledger/short": {
		Text: "{0} is more than the {1} that {2} has available " +
			"(balance {3}, reserved for pending payments {4}, credit limit {5})",
		Hint: "pay less, cancel a pending payment, or earn something first",
	},
	"member/gone":   {Text: "{0} is not in the co-op any more"},
	"note/too-long": {Text: "the note is {0} bytes, more than {1}", Hint: "shorten it", Status: Usage},

	"payment/answered":   {Text: "{0#} is {1} already"},
	"payment/is-request": {Text: "{0#} is a request", Hint: "accept it by paying it"},
	"payment/many-waiting": {
		Text: "{0} payments and requests of {1} wait for an answer, as many as may",
		Hint: "cancel some",
	},
	"payment/no-request": {Text: "there is no request {0#}", Status: NotFound},
	"payment/offline-limit": {
		Text: "{0} is more than {1} may pay before the minutes confirm it: " +
			"the bylaws allow {2}, of which {3} waits to be confirmed",
		Hint: "pay less, or wait until the node meets the tellers",
	},
	"payment/other-answers":     {Text: "only {0} can accept or decline {1#}"},
	"payment/other-cancels":     {Text: "only {0} can cancel {1#}"},
	"payment/pays-and-reverses": {Text: "a payment that reverses another pays no request", Hint: "write two payments"},
	"payment/request-differs": {
		Text: "the request {0#} asks {1} to pay {2} to {3}",
		Hint: "pay exactly that, or pay without naming it",
	},
	"payment/request-over": {Text: "the request {0#} is {1}", Hint: "pay without naming it"},
	"payment/request-paid": {Text: "the request {0#} is paid already, by payment {1#}"},
	"payment/to-oneself":   {Text: "nobody pays themselves", Hint: "name somebody else"},
	"payment/unknown":      {Text: "there is no payment or request {0#}", Status: NotFound},

	"reversal/differs": {
		Text: "the payment {0#} was from {1} to {2} in {3}: only {2} can reverse it, with a payment back in {3}",
	},
	"reversal/none":         {Text: "there is no payment {0#} to reverse", Status: NotFound},
	"reversal/not-accepted": {Text: "the payment {0#} is {1}: only what was accepted can be reversed"},
	"reversal/too-much":     {Text: "{0} is more than {1}, what is left of payment {2#} to reverse"},

	"rule/many-clauses": {Text: "a standing rule of {0} clauses, more than {1}"},
	"rule/many-people":  {Text: "a clause names {0} people, more than {1}"},
	"rule/unsorted":     {Text: "the people of a clause are not sorted and unique"},

	"budget/many-instalments": {
		Text: "a budget line of {0} in {1} instalments: at most {2}, each of at least one minor unit",
	},
	"instalment/early": {Text: "instalment {0} of line {1} cannot come before {2}"},
	"instalment/paid":  {Text: "instalment {0} of line {1} was paid already; the next is {2}"},
	"instalment/too-much": {
		Text: "{0} is more than instalment {1} of line {2} may be: {3}, of {4} left in the line",
	},
	"instalment/zero":        {Text: "instalments are counted from 1"},
	"treasury/not-treasurer": {Text: "{0} is no treasurer: only treasurers pay from the treasury"},
	"treasury/undecided":     {Text: "the treasury pays only what a decision granted", Hint: "propose a budget line"},
}
