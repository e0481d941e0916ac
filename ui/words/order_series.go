package words

// seriesWording has the messages about schedules, pauses, empties, the details of articles and doubtful quantities.
var seriesWording = wording{
	messages: Table{
		"task/time-zone": {
			Text: "the co-op has no time zone",
			Hint: "until it has one, customers see times in UTC, and repeating orders ignore summer time",
		},
		"task/review-supplier": {
			Text: "pay {1} to the supplier {0}",
			Hint: "{2} of it is waiting for a second person's approval",
		},
		"order/cycle-early":       {Text: "the order after {0q} is not due yet"},
		"order/says-details":      {Text: "changes the photo, description or limit of the article {0q}"},
		"order/says-own":          {Text: "says whether {0} supplies the co-op's own goods"},
		"order/left-out-replaced": {Text: "{0} (that code is now {1q})"},
		"order/requests-wait": {
			Text: "customers' requests for this order that are still unanswered: {0}",
			Hint: "answer them before you send the order to the supplier",
		},
		"order/every": {
			Text:   "{0q} is not a schedule",
			Hint:   "enter a number of weeks up to {1}, month or month-end",
			Status: Usage,
		},
		"order/pause-day": {
			Text:   "{0q} is not a day in the future",
			Hint:   "enter the day when you are back, such as 2030-05-17",
			Status: Usage,
		},
		"order/empties-count": {
			Text: "{0} can return at most {1} of {2q}",
			Hint: "enter no more than were bought with a deposit",
		},
		"order/limit-case": {
			Text:   "the limit is less than one case of {0q}",
			Hint:   "raise it, or leave it empty",
			Status: Usage,
		},
		"order/doubt-kg": {
			Text:   "{0} kg of {1q} would cost {2}",
			Hint:   "if you meant grams, add g to the number",
			Status: Usage,
		},
		"order/doubt-pieces": {
			Text:   "{0} pieces of {1q} would cost {2}",
			Hint:   "check the quantity",
			Status: Usage,
		},
		"order/doubt-arrived": {
			Text:   "{1} pieces of {0q} would be delivered, but {2} were ordered",
			Hint:   "check the quantity",
			Status: Usage,
		},
		"order/doubt-arrived-grams": {
			Text:   "{1} g of {0q} would be delivered, but {2} g were ordered",
			Hint:   "if you meant grams, add g to the number",
			Status: Usage,
		},
		"order/doubt-price": {
			Text:   "{0q} would cost {1}, but it was ordered at {2}",
			Hint:   "enter the price of one piece or kilogram",
			Status: Usage,
		},
		"order/doubt-weight": {
			Text:   "a portion of {0q} would weigh {1} g, but {2} g were ordered",
			Hint:   "if you meant grams, add g to the number",
			Status: Usage,
		},
		"supplier/contradicts": {
			Text: "row {0} ({1q}) contradicts itself: a case at {2} makes {3} each, but the row says {4}",
			Hint: "check the size of its case",
		},
		"supplier/more-doubts": {Text: "further rows whose prices contradict each other: {0}"},
		"supplier/expired": {
			Text: "this price list was valid only until {0}",
			Hint: "ask the supplier for the current one",
		},
		"order/above-maximums": {
			Text: "these baskets cost {1} more than their members agreed to: {0}",
			Hint: "check the prices before you order from the supplier, because members can dispute that part",
		},
		"supplier/price-jumps": {
			Text: "{0q} is in baskets, and its price rises from {1} to {2}",
			Hint: "check that this is no mistake",
		},
		"supplier/leaves-baskets": {
			Text: "{0q} leaves the baskets of {1}",
			Hint: "they are told, and must order again",
		},
		"supplier/not-renamed": {
			Text: "{0q} has no new name in this file",
			Hint: "if an earlier import took it out of baskets, their members must order it again",
		},
	},
}
