package words

// weeklyWording has the messages about an order's deadline, pickup and repetition.
var weeklyWording = wording{
	messages: Table{
		"order/unchanged": {
			Text:   "nothing was changed",
			Hint:   "change at least one of the order's terms",
			Status: Usage,
		},
		"order/reopen-first": {
			Text: "the order {0q} has closed, so its closing time can't be edited",
			Hint: "to reopen it: coop order reopen {1#} --until WHEN",
		},
		"order/open-already": {Text: "the order {0q} is already open"},
		"order/pickup": {
			Text:   "{0q} is not a pickup time",
			Hint:   "enter a date and a time, such as 2030-05-17 16:00",
			Status: Usage,
		},
		"order/pickup-past": {
			Text:   "the pickup time {0q} has already passed",
			Hint:   "choose a later time",
			Status: Usage,
		},
		"order/pickup-early": {
			Text:   "the pickup {0} would be before the order closes {1}",
			Hint:   "choose a later pickup or an earlier closing time",
			Status: Usage,
		},
		"order/pickup-day": {
			Text:   "{0q} is not a day",
			Hint:   "enter a date such as 2030-05-17",
			Status: Usage,
		},
		"order/no-pickups": {
			Text:   "no order has a pickup time",
			Hint:   "a buyer can add one by editing the order",
			Status: NotFound,
		},
		"order/repeat-deadline": {
			Text:   "an order that repeats needs a closing time",
			Hint:   "enter one, or turn off repeating",
			Status: Usage,
		},
		"order/no-repeat": {
			Text: "the order {0q} does not repeat",
			Hint: "edit it to repeat every week, or open a new order",
		},
		"order/continued": {
			Text: "the order after {0q} has already been opened",
			Hint: "use the latest one instead: coop order show {1#}",
		},
		"order/nothing-offered": {
			Text: "the catalogue of {0} has no articles for this order",
			Hint: "import a price list, or stop repeating the order",
		},
		"task/order-minimum": {
			Text: "the order {0q} closed at {1}, below its minimum of {2}",
			Hint: "reopen it, lower the minimum, add cases, or cancel it",
		},
		"task/next-order": {
			Text: "the repeating order {0q} is due to open",
			Hint: "it will close {1}",
		},
		"order/due-closing":         {Text: "the order {0q} closes {1}"},
		"order/due-pickup":          {Text: "the pickup for the order {0q} is {1}"},
		"order/news-repeated":       {Text: "the repeating order {0q} is open"},
		"order/news-deadline":       {Text: "the order {0q} now closes {1}"},
		"order/news-no-deadline":    {Text: "the order {0q} now stays open until a buyer closes it"},
		"order/news-reopened":       {Text: "the order {0q} is open again"},
		"order/news-reopened-until": {Text: "the order {0q} is open again and closes {1}"},
		"order/news-pickup":         {Text: "the pickup for the order {0q} is now {1}"},
		"order/news-no-pickup":      {Text: "the pickup time of the order {0q} was removed"},
		"order/news-closed":         {Text: "the order {0q} has closed"},
		"order/news-below-minimum": {
			Text: "the order {0q} closed below its minimum and is waiting for a buyer to decide",
		},
		"order/news-arrived": {Text: "the goods of the order {0q} have arrived"},
		"order/news-ready":   {Text: "the goods of the order {0q} have arrived, for pickup {1}"},
		"order/event-closes": {Text: "Order closes"},
		"order/event-pickup": {Text: "Pickup"},
		"order/says-edit":    {Text: "edits the order {0q}"},
		"order/says-overdue": {Text: "states that the delivery of the order {0q} is overdue"},
	},
	pageHints: map[string]string{
		"order/reopen-first": "reopen it with a new closing time",
		"order/continued":    "use the latest one instead",
	},
}
