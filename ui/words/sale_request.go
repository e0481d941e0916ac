package words

// requestWording has the sentences about customers' requests, and those of the answers to them.
var requestWording = wording{
	messages: Table{
		"request/none":        {Text: "this device has no customer's request {0q}", Status: NotFound},
		"request/accepted":    {Text: "this request has been accepted", Hint: "cancel its sale instead"},
		"request/customer":    {Text: "enter the customer's details in at most {0} characters", Status: Usage},
		"task/answer-request": {Text: "answer the customer's request {0}"},
		"task/send-reply":     {Text: "send your answer to request {0} yourself, because it was not emailed"},
		"reply/subject":       {Text: "your order from {0}"},
		"reply/confirmed":     {Text: "thank you, your order is confirmed"},
		"reply/declined":      {Text: "we are sorry, but we can't fulfil your order"},
		"reply/pickup":        {Text: "pickup: {0}"},
		"reply/total":         {Text: "total: {0}"},
		"reply/transfer":      {Text: "please pay in cash, or by transfer to this account with the reference {0}"},
		"reply/cash":          {Text: "please pay in cash, and mention the reference {0}"},
		"task/cancel-sale":    {Text: "a customer asks to cancel the order {0}"},
		"sale/left-out":       {Text: "{0q} is no longer offered, and is left out"},
		"sale/lower-price":    {Text: "the customer saw {0q} at {1} and pays that, although it now costs {2}"},
		"sale/none-chosen": {
			Text:   "no customer is selected",
			Hint:   "select at least one",
			Status: Usage,
		},
		"reply/changed":      {Text: "there is news about your order"},
		"reply/cancelled":    {Text: "your order is cancelled"},
		"reply/not-final":    {Text: "please don't pay until we tell you the final total"},
		"reply/link":         {Text: "see your order"},
		"reply/refund":       {Text: "we will refund {0}"},
		"reply/paid":         {Text: "it is paid in full"},
		"reply/rest":         {Text: "still to pay: {0}"},
		"reply/estimate":     {Text: "this total is an estimate"},
		"reply/unavailable":  {Text: "not available"},
		"reply/waiting-list": {Text: "waiting list: at present, you would get {0}"},
		"sale/waiting-list":  {Text: "the order does not buy enough of {0q}, so the customer is on a waiting list"},
		"reply/prepaid":      {Text: "we have received {0}, and will tell you if the final total differs"},
		"sale/sold-out":      {Text: "there is not enough of {0q} in stock, so it is left out"},
		"order/from-shelf":   {Text: "from the shelf"},
		"sale/closed-meanwhile": {
			Text: "{0q} has closed since, and cancelling takes these goods off the supplier's list",
			Hint: "if you have already ordered them, enter what arrives when you record the delivery",
		},
		"sale/not-final": {
			Text: "the total of the sale {0} is not final",
			Hint: "record the delivery and the weights first",
		},
	},
}
