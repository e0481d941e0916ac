package words

// inputWording has the reasons that any field of a kind can give.
var inputWording = wording{
	messages: Table{
		"date/ambiguous": {Text: "{0q} could mean two different dates", Hint: "enter {1} or {2}", Status: Usage},
		"date/skipped": {
			Text:   "{0q} does not exist, because the clocks go forward then",
			Hint:   "choose an earlier or a later time",
			Status: Usage,
		},
	},
}
