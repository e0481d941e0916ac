package words

// orderWording has the messages about suppliers and collective orders.
var orderWording = wording{
	messages: Table{
		// Articles and terms.
		"order/in-article":  {Text: "{0q}: {1}", Status: Usage},
		"order/empty-field": {Text: "the field {0q} is empty", Status: Usage},
		"order/long-field": {
			Text:   "the field {0q} is too long ({1} bytes; the limit is {2})",
			Status: Usage,
		},
		"order/range": {
			Text:   "the field {0q} is out of range ({1}; it must be between {2} and {3})",
			Status: Usage,
		},
		"order/case-step": {
			Text:   "the case size ({0}) is not a multiple of the ordering step ({1})",
			Hint:   "change one of them in the price list",
			Status: Usage,
		},
		"order/code-twice": {
			Text:   "the article {0q} is listed twice",
			Hint:   "remove one of the two",
			Status: Usage,
		},
		"order/unit": {Text: "the co-op has no currency {0q}", Status: Usage},
		"order/fund": {Text: "{0} is not a fund of the co-op that holds {1}", Status: Usage},
		"order/markup": {
			Text:   "{0q} is not a markup",
			Hint:   "enter a percentage between 0 and 100, such as 5",
			Status: Usage,
		},
		"order/closes": {
			Text:   "{0q} is not a closing time",
			Hint:   "enter a date and a time, such as 2030-05-14 18:00",
			Status: Usage,
		},
		"order/closes-past": {
			Text:   "the closing time {0q} has already passed",
			Hint:   "choose a later time",
			Status: Usage,
		},
		"order/article-count": {
			Text:   "an order needs between 1 and {1} articles, and this one would have {0}",
			Hint:   "choose other categories, or split the price list",
			Status: Usage,
		},
		"order/no-source": {
			Text:   "the order has no articles",
			Hint:   "choose a supplier or a price list",
			Status: Usage,
		},
		"order/no-category": {
			Text:   "no article is in the category {0q}",
			Hint:   "choose from: {1}",
			Status: NotFound,
		},
		"order/part":     {Text: "part {0} of the article list arrived instead of part {1}"},
		"order/unsorted": {Text: "the lines are out of order, or one is repeated"},
		"order/too-many": {
			Text: "{0} orders are already in progress",
			Hint: "settle or cancel one first",
		},
		"order/not-buyer": {
			Text: "only a buyer can manage suppliers and orders",
			Hint: "while nobody has that role, a treasurer can",
		},
		"order/none": {
			Text:   "there is no order {0q}",
			Hint:   "to list the orders: coop order list",
			Status: NotFound,
		},
		"order/no-article": {
			Text:   "the order has no article {0q}",
			Hint:   "to list its articles: coop order show ID",
			Status: NotFound,
		},
		"order/article-similar": {
			Text:   "the order has no article with the code {0q}",
			Hint:   "similar codes: {1,}",
			Status: NotFound,
		},
		"order/article-number": {Text: "the order has no article number {0}"},
		"order/no-deadline":    {Text: "{0} is not an order with a closing time"},
		"order/same-prices":    {Text: "no price was changed", Status: Usage},
		"order/list":           {Text: "there is no list {0q}", Hint: "choose one of: {1}", Status: Usage},
		"order/format": {
			Text:   "{0q} is not a file format for lists",
			Hint:   "choose csv or xlsx",
			Status: Usage,
		},

		// The stages of an order.
		"order/is-incomplete": {
			Text: "the articles of {0q} are still arriving",
			Hint: "try again after the next sync",
		},
		"order/is-open":   {Text: "the order {0q} is still open", Hint: "close it first"},
		"order/is-closed": {Text: "the order {0q} is already closed"},
		"order/undelivered": {
			Text: "the delivery of {0q} has not been recorded yet",
			Hint: "record the delivery first",
		},
		"order/unsettled": {
			Text: "the order {0q} has not been settled yet",
			Hint: "correct the delivery instead",
		},
		"order/is-settled":   {Text: "the order {0q} has already been settled"},
		"order/is-failed":    {Text: "the order {0q} did not reach its minimum, so nobody is charged"},
		"order/is-cancelled": {Text: "the order {0q} was cancelled, so nobody is charged"},

		// Baskets and standing orders.
		"order/pieces": {
			Text:   "{1q} is not a quantity of {0q}",
			Hint:   "enter a whole number, such as 2",
			Status: Usage,
		},
		"order/weight": {
			Text:   "{1q} is not a weight of {0q}",
			Hint:   "enter kilograms or grams, such as 1.5 or 500 g",
			Status: Usage,
		},
		"order/step": {
			Text:   "{0q} is ordered in multiples of {1}",
			Hint:   "change the quantity",
			Status: Usage,
		},
		"order/step-grams": {
			Text:   "{0q} is ordered in multiples of {1} g",
			Hint:   "change the quantity",
			Status: Usage,
		},
		"order/limit-low": {
			Text:   "{0q} costs {1}, which is above your price limit",
			Hint:   "raise the limit, or leave the article out",
			Status: Usage,
		},
		"order/short": {
			Text: "this basket needs to reserve {0}, which is {1} more than you have available",
			Hint: "order less, or add money to your account",
		},
		"order/basket-empty": {
			Text:   "your basket is empty",
			Hint:   "enter a quantity for at least one article",
			Status: Usage,
		},
		"order/too-many-lines": {
			Text:   "the basket has {0} articles, and the limit is {1}",
			Status: Usage,
		},
		"order/too-many-baskets": {Text: "{0} people have already ordered, which is the limit"},
		"order/too-many-standing": {
			Text: "you already have {0} standing orders",
			Hint: "stop one first",
		},
		"order/no-series": {
			Text: "the order {0q} is not part of a series, so baskets can't be repeated",
		},
		"order/no-standing": {Text: "you have no standing order for {0q}", Status: NotFound},

		// Delivery, settlement and refunds.
		"order/not-weighed": {Text: "{0q} is not sold by weight", Status: Usage},
		"order/no-portion":  {Text: "{0} did not order {1q}"},
		"order/overweight": {
			Text: "the portions of {0q} weigh {1} g in all, but only {2} g were delivered",
			Hint: "correct the weights or the delivered quantity",
		},
		"order/totals-changed": {
			Text: "the delivery of {0q} was corrected after you reviewed it",
			Hint: "review the new amounts and settle again",
		},
		"order/no-deposit": {Text: "{0q} has no deposit", Status: Usage},
		"order/refund-count": {
			Text:   "that quantity of {0q} can't be refunded",
			Hint:   "enter more than zero, and no more than the person received and has not been refunded for",
			Status: Usage,
		},
		"order/refund-nothing": {Text: "there is nothing left to refund for {0q}"},
		"order/refund-self":    {Text: "you can't refund yourself", Hint: "ask another buyer"},
		"order/refund-gone": {
			Text: "{0} is no longer in the co-op and can't be refunded here",
			Hint: "ask a treasurer to pay them back by bank or in cash, and to record that as an expense",
		},
		"order/refunded-meanwhile": {
			Text: "{0} has just received another refund for {1q}",
			Hint: "check it before you refund more",
		},

		// Suppliers.
		"supplier/none": {
			Text:   "there is no supplier {0q}",
			Hint:   "to list the suppliers: coop supplier list",
			Status: NotFound,
		},
		"supplier/exists":   {Text: "the supplier {0q} already exists"},
		"supplier/unit":     {Text: "the prices of {0q} are in {1}, not in {2}", Status: Usage},
		"supplier/too-many": {Text: "the co-op already has {0} suppliers, which is the limit"},
		"supplier/too-many-articles": {
			Text: "the catalogue of {0q} would have {1} articles, and the limit is {2}",
			Hint: "remove the rows that you never order",
		},
		"supplier/unnamed": {
			Text:   "row {0} of the price list names no supplier",
			Hint:   "name the supplier with --supplier",
			Status: Usage,
		},
		"supplier/not-in-file": {
			Text:   "the price list has no rows for {0q}",
			Hint:   "it has these suppliers: {1}",
			Status: NotFound,
		},
		"supplier/code-twice": {
			Text:   "rows {0} and {1} have the same article code, {2q}",
			Hint:   "give each article its own code",
			Status: Usage,
		},

		// The bylaws.
		"order/bylaws": {Text: "Collective orders"},
		"order/short-rule": {
			Text: "Sharing scarce goods",
			Hint: "who gets an article if there is not enough for everyone",
		},
		"order/short-share": {Text: "in proportion to what each person ordered"},
		"order/short-place": {Text: "first come, first served"},

		// Tasks and notifications.
		"task/fill-basket": {Text: "the order {0q} is open"},
		"task/standing-ended": {
			Text: "your standing order for {0q} fills no further baskets",
			Hint: "to continue, repeat your basket in this order",
		},
		"order/standing-terms": {Text: "the co-op's rules have changed", Hint: "save your standing order again"},
		"order/news-standing":  {Text: "your standing order filled a basket in {0q}, for at most {1}"},
		"task/standing-short": {
			Text: "your standing order was not placed in {0q}",
			Hint: "you didn't have enough available, or your helper reached their limit. Once that is solved, " +
				"open the order to place it",
		},
		"task/standing-missed": {
			Text: "part of your standing order is missing from {0q}",
			Hint: "no longer offered on the same terms: {1}",
		},
		"task/price-rose": {
			Text: "prices in {0q} rose above your limit",
			Hint: "to keep {1}, save your basket again",
		},
		"task/deliver-order": {
			Text: "the order {0q} is closed",
			Hint: "send it to the supplier, and record the delivery when it arrives",
		},
		"task/settle-order":   {Text: "the order {0q} was delivered and is ready to settle"},
		"order/news-open":     {Text: "{0} opened the order {1q}"},
		"order/news-rejected": {Text: "your latest basket was not accepted: {0}"},
		"order/news-charged":  {Text: "you were charged {1} for the order {0q}"},
		"order/news-refund":   {Text: "you received a refund for the order {0q}"},

		// Payments and records.
		"order/paid-charge":    {Text: "order: {0}"},
		"order/paid-supplier":  {Text: "delivery of the order {0q}"},
		"order/paid-refund":    {Text: "refund for the order {0q}"},
		"order/says-supplier":  {Text: "adds the supplier {0q}"},
		"order/says-catalogue": {Text: "updates the catalogue of {0}"},
		"order/says-open":      {Text: "opens the order {0q}"},
		"order/says-articles":  {Text: "adds articles to the order {0q}"},
		"order/says-basket":    {Text: "saves a basket in the order {0q}"},
		"order/says-standing":  {Text: "changes a standing order for {0q}"},
		"order/says-price":     {Text: "changes prices in the order {0q}"},
		"order/says-close":     {Text: "closes the order {0q}"},
		"order/says-cancel":    {Text: "cancels the order {0q}"},
		"order/says-deliver":   {Text: "records the delivery of the order {0q}"},
		"order/says-settle":    {Text: "settles the order {0q}"},
		"order/says-credit":    {Text: "refunds goods from the order {0q}"},

		// Price lists.
		"supplier/no-articles": {
			Text:   "the price list has no articles that can be ordered",
			Status: Usage,
		},
		"supplier/sold-out": {Text: "sold-out articles that were left out: {0}"},
		"supplier/case-weight": {
			Text: "the case size of {0 article articles} is in kilograms, but the price is per piece, so " +
				"members order single pieces",
			Hint: "to order by the case, give the number of pieces in a \"case\" column",
		},
		"supplier/one-kilogram": {
			Text: "the contents of {0 article articles} are given as \"1\" and \"kg\", so members order by weight",
			Hint: "for a pack, write \"1 kg\" in one cell",
		},
		"order/prices-changed": {
			Text: "prices changed while you were ordering",
			Hint: "check them, then save your basket again",
		},
	},
	pageHints: map[string]string{
		"order/none":       "",
		"order/no-article": "",
		"supplier/none":    "",
		"supplier/unnamed": "enter the supplier's name",
	},
}
