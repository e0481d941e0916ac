package words

// unpaidWording has the messages about what bank entries pay, the opening balance sheet and the auditors' reservations.
var unpaidWording = wording{
	messages: Table{
		"adopt/weekly-orders": {
			Text: "repeating orders open on their schedule, and customers' orders are baskets that share the " +
				"members' cases",
		},
		"adopt/any-order": {
			Text: "two signers can book a transfer to a member who has not requested it, reverse a claim and " +
				"undo an import. A member whom that debits can object",
		},
		"adopt/kept-years": {
			Text: "an audited year keeps its figures and the names of its categories, unless two signers " +
				"correct it",
		},
		"bank/many-parts": {Text: "a transfer can have at most {0} parts"},
		"bank/no-part": {
			Text:   "this is not a part of the entry's amount",
			Hint:   "enter less than the whole amount",
			Status: Usage,
		},
		"bank/other-sale": {
			Text: "this cash entry already belongs to another sale",
			Hint: "record the payment again",
		},
		"bank/parts-exceed": {
			Text: "the parts would add up to more than the transfer of {0}",
			Hint: "discard the parts that are too many",
		},
		"does/opening":        {Text: "state the opening balance sheet of {0} (lines: {1})"},
		"entry/news-paid-out": {Text: "the payout of {1} to {0} is booked"},
		"entry/news-payout": {
			Text: "{0} and {1} say that the co-op paid you {2}, and want to take it from your balance",
		},
		"entry/news-undone": {Text: "{0} and {1} undid an import of {2}"},
		"gap/dues-twice": {
			Text: "the account {0} has {1} booked as membership fees, but dues count as income when Coop charges " +
				"them. Assign each payment of dues to its member",
		},
		"gap/claimed-twice":      {Text: "{0} was credited {1} twice for {2}"},
		"gap/maybe-paid":         {Text: "{0} may be the same as the entry of {1} on {2}"},
		"gap/transfer":           {Text: "{0} lacks its side of the transfer of {1} on {2}"},
		"lack/category":          {Text: "some entries had no category"},
		"lack/claim":             {Text: "an expense claim was open"},
		"lack/cost":              {Text: "a cost was not approved"},
		"lack/entry":             {Text: "an entry or a correction was not booked"},
		"lack/order":             {Text: "a delivered order was not settled"},
		"lack/other":             {Text: "the list for the year end was not finished"},
		"lack/pending":           {Text: "some entries were not confirmed"},
		"lack/period":            {Text: "a period was not closed"},
		"lack/reconcile":         {Text: "an account was not reconciled"},
		"lack/suspense":          {Text: "some entries were not identified"},
		"lack/transfer":          {Text: "one side of a transfer was missing"},
		"lack/unsigned":          {Text: "some entries lacked their second signature"},
		"news/paid-out":          {Text: "a payout of {0} was taken from your balance"},
		"news/entries-discarded": {Text: "{0} discarded entries that you had signed for {1}"},
		"opening/account": {
			Text:   "{0} cannot have an opening balance",
			Status: Usage,
		},
		"opening/audited": {
			Text: "the accounts that include {0} are audited already",
			Hint: "ask the auditors to withdraw their signatures, or choose a later day",
		},
		"opening/bank-differs": {
			Text: "the entries of {0} give a balance of {1} on {2}",
			Hint: "correct the account's entries, or leave it out of the sheet",
		},
		"opening/category": {
			Text:   "{0} is not an asset or a liability",
			Hint:   "leave income and spending out of the sheet",
			Status: Usage,
		},
		"opening/columns": {
			Text:   "the table has no headings that Coop knows",
			Hint:   "name its columns Name, Balance and Shares",
			Status: Usage,
		},
		"opening/count": {
			Text:   "an opening balance sheet needs 1 to {0} lines with an amount",
			Status: Usage,
		},
		"opening/in-line": {
			Text:   "the line {0q}: {1}",
			Status: Usage,
		},
		"opening/item": {
			Text:   "a line of the opening balance sheet is repeated or invalid",
			Status: Usage,
		},
		"opening/negative": {
			Text:   "the value of {0} is negative",
			Hint:   "enter assets and liabilities without a minus sign",
			Status: Usage,
		},
		"opening/no-shares": {
			Text: "the co-op has no class of shares yet",
			Hint: "propose one first, with the price of a share",
		},
		"opening/other-day": {
			Text:   "the opening balance sheet is for {0}, and this would move only some of its lines",
			Hint:   "keep that day, or state all lines again",
			Status: Usage,
		},
		"opening/unchanged": {
			Text:   "no line changes the opening balance sheet",
			Hint:   "enter at least one new amount",
			Status: Usage,
		},
		"bank/being-reversed": {
			Text: "some entries in this file are booked, but a correction is waiting to reverse them ({0})",
			Hint: "this import does not keep them. Discard those corrections, or import the file again once " +
				"they are booked",
		},
		"opening/shares": {
			Text:   "{0q} is not a whole number of shares",
			Status: Usage,
		},
		"opening/title": {Text: "opening balance sheet"},
		"opening/unbalanced": {
			Text:   "the treasury is stated as {0}, but the other lines leave {1} for it",
			Hint:   "look for a missing line or a wrong sign",
			Status: Usage,
		},
		"opening/unknown": {
			Text:   "no member, account or category has this name",
			Hint:   "say what it means, or skip it with -",
			Status: Usage,
		},
		"opening/which-class": {
			Text:   "the class of the shares is missing or unknown",
			Hint:   "name it in a column Class",
			Status: Usage,
		},
		"opening/which-day": {
			Text:   "the day of the balances is missing",
			Hint:   "give the last day before the books begin",
			Status: Usage,
		},
		"task/answer-payout":  {Text: "confirm that the co-op paid you {0}, or object"},
		"task/check-for":      {Text: "check the correction that takes back {1} from {0}"},
		"task/confirm-undo":   {Text: "check the import of {1} that {0} wants to undo"},
		"task/other-side":     {Text: "record the other side of the transfer of {1} on {2} in {0}"},
		"task/third-signer":   {Text: "check that the co-op paid {1} to {0}"},
		"unpaid/balance":      {Text: "{0}: balance"},
		"unpaid/claim":        {Text: "{0}: expense claim {1q}"},
		"unpaid/invoice":      {Text: "{0}: invoice {1}"},
		"unpaid/leaver":       {Text: "{0}: balance of a former member"},
		"unpaid/order":        {Text: "{0}: order {1q}"},
		"unpaid/payout":       {Text: "{0}: requested payout"},
		"unpaid/sale":         {Text: "Sale {0}"},
		"unpaid/transfer":     {Text: "Transfer between {0} and {1}"},
		"year/lacks":          {Text: "the signature's list of reservations is invalid"},
		"year/own-entries":    {Text: "{0} also audited their own entries (entries that they signed: {1})"},
		"year/signed-despite": {Text: "{0} signed although {1}"},
		"gap/uncleared": {
			Text: "the account {0} ends the year at {1}, including {2} entered by hand. " +
				"If all of that cleared later, the bank's statement shows {3}",
		},
	},
}
