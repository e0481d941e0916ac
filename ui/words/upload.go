package words

// uploadWording has the messages about price list imports that differ between commands and pages.
var uploadWording = wording{
	messages: Table{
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
	},
	pageHints: map[string]string{
		"table/several-sheets":  "choose a sheet",
		"table/unsure-encoding": "choose the encoding",
		"text/unsure-encoding":  "choose the encoding",
	},
}
