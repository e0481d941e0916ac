package words

// basketWording has the messages about baskets and receipts.
var basketWording = wording{
	messages: Table{
		"order/only": {Text: "{0q} is not a selection of articles", Hint: "choose one of: {1}", Status: Usage},
		"order/no-longer-offered": {
			Text: "no longer offered in this order: {0}",
			Hint: "save your basket without it",
		},
		"order/standing-orders": {
			Text:   "a standing order can fill between 1 and {0} orders",
			Hint:   "enter a number in that range",
			Status: Usage,
		},
		"order/standing-max": {
			Text:   "the maximum is less than this basket costs",
			Hint:   "enter at least {0}",
			Status: Usage,
		},

		// Tasks and notifications.
		"task/above-maximum": {
			Text: "your basket in {0q} now costs about {1}, which is above your maximum of {2}",
			Hint: "order less, or accept the new prices: coop order basket ID --renew",
		},
		"task/above-limit": {
			Text: "prices in {0q} rose above your limit",
			Hint: "to get {1}, raise the highest price that you accept",
		},
		"task/left-out": {
			Text: "left out of your basket in {0q}: {1}",
			Hint: "check your basket before the order closes",
		},
		"order/left-out-gone":     {Text: "{0} (no longer offered)"},
		"order/left-out-changed":  {Text: "{0} (it was changed, or withdrawn for a time)"},
		"order/left-out-supplier": {Text: "{0} (it comes from another supplier)"},
		"order/left-out-size":     {Text: "{0} (its size has changed)"},
		"order/left-out-price":    {Text: "{0} (its price rose to {1})"},
		"order/left-out-maximum":  {Text: "{0} (the basket would cost more than {1})"},
		"task/standing-ending": {
			Text: "your standing order for {0q} ends after {1 order orders}",
			Hint: "to continue, repeat your basket in this order",
		},
		"order/news-in-basket":      {Text: "{0} changed {1} in the order {2q} after you ordered"},
		"order/news-lines-rejected": {Text: "your change to {0} was not accepted: {1}"},
		"order/says-release":        {Text: "releases a reservation in the order {0q}"},

		"task/late-basket": {
			Text: "a basket for {0} arrived after {1q} had closed. If you still can, enter these quantities: {2}",
		},
		"order/late-count": {Text: "{1} × {0}"},
		"order/late-grams": {Text: "{1} g of {0}"},
		"order/late-ml":    {Text: "{1} ml of {0}"},
		"order/late-for":   {Text: "{0} for {1}"},
		"order/late-at":    {Text: "{0} at a net price of {1}"},
		"supplier/per-kilogram": {
			Text: "the price is for one kilogram. If it is for {0q}, sell the article by the piece. " +
				"You can still weigh each portion",
		},
		"task/after-settling": {
			Text: "{0q} was settled before these figures of yours arrived: {1}. " +
				"Refund or charge the members for any difference",
		},
	},
	pageHints: map[string]string{
		"task/above-maximum": "order less, or save your basket again to accept the new prices",
	},
}
