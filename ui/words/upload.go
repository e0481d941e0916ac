package words

// uploadWording has the messages about the tables that people upload.
var uploadWording = wording{
	messages: Table{
		"table/unread-text": {
			Text: "columns with text were not read ({1})",
			Hint: "to read one, add --map {0}=COLUMN",
		},
		"table/several-sheets": {
			Text:   "the workbook has price lists on several sheets: {0}",
			Hint:   "choose one with --sheet NAME",
			Status: Usage,
		},
		"table/unsure-encoding": {
			Text: "{0}\nnothing was imported",
			Hint: "if that looks right, confirm it with --encoding {1}. Otherwise name another encoding, or save the " +
				"file as UTF-8",
			Status: Usage,
		},
		"text/unsure-encoding": {
			Text:   "{0}",
			Hint:   "if that looks right, confirm it with --encoding {1}. Otherwise name another encoding",
			Status: Usage,
		},
		"table/which-sheet": {
			Text:   "several sheets could be meant: {0}",
			Hint:   "choose one with --sheet NAME",
			Status: Usage,
		},
		"table/which-sheets": {
			Text:   "several sheets could be meant: {0}",
			Hint:   "add --sheet NAME, or --sheet all if they continue each other",
			Status: Usage,
		},
		"table/which-column": {
			Text:   "several columns could be meant ({1})",
			Hint:   "choose one with --map {0}=COLUMN",
			Status: Usage,
		},
		"table/which-amount": {
			Text:   "several columns have amounts ({1})",
			Hint:   "choose one with --map {0}=COLUMN",
			Status: Usage,
		},
		"table/no-column": {
			Text:   "no heading was recognized for the field {0q}",
			Hint:   "add that heading, or choose a column with --map {0}=COLUMN",
			Status: Usage,
		},
		"table/unread-amounts": {
			Text: "columns with amounts were not read ({1})",
			Hint: "to read one, add --map {0}=COLUMN",
		},
		"table/which-decimals": {
			Text:   "{0q} could have decimals or a thousands separator",
			Hint:   "add --decimals point or --decimals comma",
			Status: Usage,
		},
		"table/guessed": {
			Text: "{0}. Coop assumed {1q}",
		},
		"table/unread-sheets": {
			Text: "these sheets lack the expected columns and were not read: {0}",
		},
		"table/other-sheet": {
			Text: "no sheet {0q} has entries, so {1q} was read",
		},
		"table/hidden-rows": {
			Text: "hidden rows that were read too: {0}",
		},
		"table/no-such-field": {
			Text:   "this table has no field {0q}",
			Hint:   "the fields are {1}",
			Status: Usage,
		},
		"table/other-currency": {
			Text:   "the table has amounts in {0q}, but the import is in {1q}",
			Hint:   "convert them, or name their currency with --unit",
			Status: Usage,
		},
		"statement/assumed-zero": {
			Text: "the file has no opening balance, and is assumed to start at zero",
			Hint: "if that is wrong, add a row with the opening balance",
		},
		"statement/late-balance": {
			Text: "the balance of {0} may include payments of that day which the file does not list",
			Hint: "compare the balances with your bank",
		},
		"supplier/unread-tax": {
			Text: "the column {0q} may have tax rates, and was not read",
			Hint: "to use it, add --map tax=COLUMN",
		},
		"supplier/offer-ended": {
			Text: "row {0}: the special offer for {1q} ended on {2} and was skipped",
		},
		"supplier/offer-later": {
			Text: "row {0}: the special offer for {1q} only begins on {2} and was skipped",
		},
		"supplier/offers-end": {
			Text: "prices that are special offers: {0}. The first one ends on {1}",
			Hint: "import the regular list again then",
		},
	},
	pageHints: map[string]string{
		"table/which-sheet":     "choose a sheet",
		"table/which-sheets":    "choose a sheet",
		"table/which-column":    "choose a column",
		"table/which-amount":    "choose a column",
		"table/no-column":       "add that heading to the file",
		"table/unread-text":     "to read one, give it the heading {0q}",
		"table/unread-amounts":  "to read one, give it the heading {0q}",
		"table/which-decimals":  "choose the number format",
		"table/other-currency":  "convert them, or correct the currency in the file",
		"supplier/unread-tax":   "to use it, choose it as the tax column",
		"table/several-sheets":  "choose a sheet",
		"table/unsure-encoding": "choose the encoding",
		"text/unsure-encoding":  "choose the encoding",
	},
}
