package web

// basketSection has the page on which members order.
var basketSection = section{
	routes: []page{
		{"/orders/{id}", showOrder, actions{
			"browse": redisplay, "save": saveBasket, "repeat": repeatBasket, "release": releaseBasket,
		}},
	},
	tab:        offersMenu,
	forHelpers: []string{"/orders/{id}"},
	subjects:   map[string]subject{"order": {"/orders/", "shopping-basket"}},
	errorFields: errorFields{
		"amount": {"max", "m:*"}, "order/limit-low": {"m:*"}, "order/standing-orders": {"orders"},
		"order/standing-max": {"max"},
	},
}
