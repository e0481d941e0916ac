package words

// invoiceWording has the messages about suppliers' invoices.
var invoiceWording = wording{
	messages: Table{
		"invoice/none":        {Text: "no invoice has the ID {0q}", Status: NotFound},
		"invoice/long-number": {Text: "an invoice number can have at most {0} bytes", Status: Usage},
		"invoice/day":         {Text: "the invoice date must be between 1970 and 2199", Status: Usage},
		"invoice/orders":      {Text: "an invoice must cover 1 to {0} different orders", Status: Usage},
		"invoice/many-photos": {Text: "an invoice can have at most {0} photos", Status: Usage},
		"invoice/no-photo": {
			Text: "there is no photo {0}, because this invoice has {1 photo photos}", Status: NotFound,
		},
		"invoice/range": {Text: "an amount of the invoice is out of range", Status: Usage},
		"invoice/zero":  {Text: "enter the invoice's total", Status: Usage},
		"invoice/negative": {
			Text: "{0q} can't be negative", Hint: "enter deposits and discounts without a minus sign", Status: Usage,
		},
		"invoice/sharing": {
			Text: "{0q} is not a way to share an amount", Hint: "choose value, equally or fund", Status: Usage,
		},
		"invoice/exceeds-total": {
			Text:   "the charges, deposits and goods for the shelf come to {0}, which is more than the total of {1}",
			Hint:   "enter the whole invoice's total, which includes them",
			Status: Usage,
		},
		"invoice/goods-differ": {
			Text:   "the amounts for the orders add up to {0}, but the invoice has {1} for goods",
			Hint:   "leave one order's amount empty, and it gets the rest",
			Status: Usage,
		},
		"invoice/no-supplier": {Text: "the order {0q} names no supplier, so it can't have an invoice"},
		"invoice/still-open":  {Text: "the order {0q} is still open", Hint: "close it before you enter its invoice"},
		"invoice/other-supplier": {
			Text: "the order {0q} has another supplier or currency", Hint: "enter a separate invoice for it",
		},
		"invoice/too-many": {
			Text: "the order {0q} already has {1} invoices", Hint: "correct one of them instead",
		},
		"invoice/number-twice": {
			Text: "the invoice {0q} from {1} was already entered",
			Hint: "to see it: coop order invoices show {2}. If the supplier reuses numbers, add the year",
		},
		"invoice/total-twice": {
			Text: "the order {0q} already has an invoice with the same amount ({1})",
			Hint: "to see it: coop order invoices show {2}. If this is another one, use --additional",
		},
		"invoice/second": {
			Text: "the goods of the order {0q} were already invoiced with {1}",
			Hint: "to correct that: coop order invoices correct {2} TOTAL. If this comes on top, use --additional",
		},
		"invoice/changed": {
			Text: "{0} has changed this invoice in the meantime",
			Hint: "look at the invoice again before you change it",
		},
		"invoice/withdrawn": {Text: "this invoice was withdrawn", Hint: "you can enter it again"},
		"invoice/held": {
			Text: "{0} of this is booked only once a second person approves it",
			Hint: "it exceeds its author's spending allowance. If an amount is wrong, correct the invoice",
		},
		"invoice/held-declined": {
			Text: "{0} of this is not booked, because {1} declined a cost",
			Hint: "correct the invoice, or ask for the cost to be approved",
		},
		"invoice/paid-difference": {Text: "invoice difference for the order {0q}"},
		"invoice/says-enter":      {Text: "enters an invoice from {0}"},
		"invoice/says-correct":    {Text: "corrects an invoice from {0}"},
		"invoice/says-withdraw":   {Text: "withdraws an invoice"},
		"invoice/news-entered":    {Text: "{0} entered an invoice from {1} for {2}"},
		"invoice/news-credit":     {Text: "{0} entered a credit note from {1} for {2}"},
		"invoice/news-corrected":  {Text: "{0} corrected an invoice from {1}. Its total was {3} and is now {2}"},
		"invoice/news-withdrawn":  {Text: "{0} withdrew an invoice from {1} for {2}"},
		"invoice/news-rejected":   {Text: "your invoice or your change to it was not saved: {0}"},
		"allowance/replaced": {
			Text: "this cost no longer exists, because its invoice was corrected",
			Hint: "review the current costs instead",
		},

		// Invoices without an order, and receipts.
		"expense/day":           {Text: "the receipt's date must be between 1970 and 2199", Status: Usage},
		"invoice/not-treasurer": {Text: "only a treasurer can record or change an issued invoice"},
		"invoice/not-officer": {
			Text: "only treasurers and buyers can enter or change an invoice",
			Hint: "if you paid it yourself, claim an expense",
		},
		"invoice/other-type": {
			Text: "an invoice can't change its type", Hint: "withdraw it and enter it again",
		},
		"invoice/has-order": {
			Text: "this invoice belongs to an order", Hint: "coop order invoices correct {0}", Status: Usage,
		},
		"invoice/has-no-order": {
			Text: "this invoice has no order", Hint: "coop invoice correct {0}", Status: Usage,
		},
		"invoice/no-number": {Text: "enter the number of the invoice that was issued", Status: Usage},
		"invoice/unnamed": {
			Text: "this credit note names no invoice, so Coop assumes one. That can change which invoices earlier " +
				"payments seem to have paid",
			Hint: "correct the credit note and give the number of its invoice",
		},
		"invoice/reduces": {
			Status: Usage,
			Text:   "this cannot be a credit note for {0q}",
			Hint:   "name an invoice of this party that is at least as large, was written elsewhere and has no order",
		},
		"invoice/no-party": {Text: "choose the supplier or customer, or enter a new name", Status: Usage},
		"invoice/unknown-party": {
			Text:   "there is no supplier or customer {0q}",
			Hint:   "check the spelling, or add them with --new",
			Status: NotFound,
		},
		"invoice/name": {Text: "the name must be one line of at most {0} bytes", Status: Usage},
		"invoice/name-taken": {
			Text: "{0q} is a person or an account in the co-op",
			Hint: "use the business's name. For a member, use a bill or an expense claim, or add a word such as " +
				"Customer to keep their invoices in a separate account",
			Status: Usage,
		},
		"invoice/issued-twice": {
			Text: "the issued invoice {0q} was already recorded", Hint: "coop invoice show {1}",
		},
		"invoice/twice": {
			Text: "an invoice from {0} with this date and total was already entered",
			Hint: "to see it: coop invoice show {1}. If this is another one, use --additional",
		},
		"invoice/many-corrections": {
			Text: "this invoice was corrected too often", Hint: "withdraw it and enter it again",
		},
		"invoice/withdraw-first": {
			Text: "moving this amount to another account exceeds your spending allowance",
			Hint: "withdraw the invoice and enter it again. A second person then approves the withdrawal",
		},
		"invoice/from":                  {Text: "the invoice {0q} from {1}"},
		"invoice/to":                    {Text: "the invoice {0q} to {1}"},
		"invoice/says-issued":           {Text: "records an invoice issued to {0}"},
		"invoice/news-issued":           {Text: "{0} recorded an invoice to {1} for {2}"},
		"invoice/news-issued-corrected": {Text: "{0} corrected an invoice to {1}. Its total was {3} and is now {2}"},
		"invoice/news-issued-withdrawn": {Text: "{0} withdrew an invoice to {1} for {2}"},
	},
	pageHints: map[string]string{
		"invoice/has-order":     "",
		"invoice/has-no-order":  "",
		"invoice/unknown-party": "",
		"invoice/issued-twice":  "",
		"invoice/twice":         "if this is another one, select that it comes on top",
		"invoice/number-twice":  "look it up under Invoices. If the supplier reuses numbers, add the year",
		"invoice/total-twice":   "if this is another one, select that it comes on top",
		"invoice/second":        "to fix a mistake, correct that invoice. Otherwise select that this one comes on top",
	},
}
