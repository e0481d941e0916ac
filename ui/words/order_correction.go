package words

// correctionWording has the messages about corrections to orders.
var correctionWording = wording{
	messages: Table{
		// Bad input.
		"order/nothing-changed": {
			Text:   "nothing would change",
			Hint:   "enter at least one new value",
			Status: Usage,
		},
		"order/cases-number": {
			Text:   "{1q} is not a number of cases of {0q}",
			Hint:   "enter a whole number, such as 2",
			Status: Usage,
		},
		"order/no-quantity": {
			Text:   "the quantity of {0q} is missing",
			Hint:   "enter one, or 0 for none",
			Status: Usage,
		},
		"order/whose-portion":  {Text: "{0q} was entered for nobody", Hint: "choose a person", Status: Usage},
		"order/quantity-alone": {Text: "{0q} was entered without an article", Hint: "name the article", Status: Usage},
		"order/member-twice": {
			Text:   "{0} is listed twice",
			Hint:   "give each person one amount",
			Status: Usage,
		},
		"order/many-changes": {
			Text:   "{0} changes are too many for one step",
			Hint:   "make up to {1} at a time",
			Status: Usage,
		},
		"order/new-article": {Text: "a new article needs a name and a net price", Status: Usage},
		"order/code-taken": {
			Text:   "the code {0q} already belongs to {1q}",
			Hint:   "enter another code, or correct that article",
			Status: Usage,
		},
		"order/tax-rate": {
			Text:   "{0q} is not a tax rate",
			Hint:   "enter a percentage between 0 and 100, such as 7",
			Status: Usage,
		},
		"order/handed-out": {
			Text: "replacing the delivery of {0q} would undo what was handed out",
			Hint: "to correct the delivery and keep that, use --add",
		},
		"order/no-adjustment": {
			Text:   "nobody would be refunded or charged",
			Hint:   "enter an amount for at least one person",
			Status: Usage,
		},
		"order/adjust-all": {
			Status: Usage,
			Text:   "give one total to share, and no article",
		},
		"order/adjust-each": {
			Text:   "the article or its amount is missing",
			Hint:   "name an article, and either a refund or a charge for each piece or kilogram",
			Status: Usage,
		},

		// Tasks.
		"task/answer-debt": {
			Text: "you are asked to pay {0} more for the order {1q}",
			Hint: "to answer: coop order owed accept {2#}, or coop order owed dispute {2#}",
		},
		"task/resolve-debt": {
			Text: "{0} disputes {1} for the order {2q}",
			Hint: "to answer: coop order owed waive {3#}, or coop order owed ask {3#} REASON",
		},

		// Notifications.
		"order/news-corrected":  {Text: "{0} corrected {2q}, which you ordered in {1q}"},
		"order/news-withdrawn":  {Text: "{0} withdrew {2q}, which you ordered in {1q}"},
		"order/news-cases":      {Text: "{0} changed the number of cases of {2q}, which you ordered in {1q}"},
		"order/news-entered":    {Text: "{0} changed your basket in the order {1q}"},
		"order/news-handed-out": {Text: "{0} changed what you got from the order {1q}"},
		"order/news-set-off":    {Text: "{0} took {1} off what you were asked to pay for the order {2q}: {3q}"},
		"order/news-refunded":   {Text: "{0} refunded you {1} for the order {2q}: {3q}"},
		"order/news-extra":      {Text: "{0} charged you {1} more for the order {2q}: {3q}"},
		"order/news-asked":      {Text: "{0} asks you to accept {1} more for the order {2q}: {3q}"},
		"order/news-disputed":   {Text: "{0} disputed {1} for the order {2q}"},
		"order/news-waived":     {Text: "{0} waived the {1} that you owed for the order {2q}"},

		// Payments and records.
		"order/paid-extra":    {Text: "additional charge for the order {0q}"},
		"order/says-amend":    {Text: "changes articles of the order {0q}"},
		"order/says-cases":    {Text: "sets the number of cases in the order {0q}"},
		"order/says-enter":    {Text: "enters a member's basket in the order {0q}"},
		"order/says-hand-out": {Text: "records who got what from the order {0q}"},
		"order/says-adjust":   {Text: "refunds or charges members for the order {0q}"},
		"order/says-accept":   {Text: "accepts an owed amount for the order {0q}"},
		"order/says-dispute":  {Text: "disputes an owed amount for the order {0q}"},
		"order/says-waive":    {Text: "waives an owed amount for the order {0q}"},
	},
	pageHints: map[string]string{
		"order/handed-out":  "",
		"task/answer-debt":  "a buyer cannot charge this without asking, so it is charged only if you accept it",
		"task/resolve-debt": "nothing is charged until they accept it",
	},
}
