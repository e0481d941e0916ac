package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/wish"
)

// shelfSection has the pages for the shop shelf and for QR codes.
var shelfSection = section{
	routes: []page{
		{"/shop", showShop, actions{"look": reviewBooking, "change": redisplay, "sign": bookGoods}},
		{"/shop/stock", showShelfStock, actions{
			"save": saveShelfItem, "remove": removeShelfItem, "surplus": signForm[wish.ShelveSurplus](noID),
		}},
		{"/shop/labels", showShelfLabels, nil},
		{"/shop/bookings/{id}", showBooking, actions{
			"pay": signForm[wish.PayBooking]("booking"), "refund": signForm[wish.RefundBooking]("booking"),
		}},
		{qrCodePath, showQRCode, actions{"scan": scanPaymentCode}},
	},
	tab:             offersMenu,
	otherTabs:       map[string]string{"/payments": moneyMenu},
	forHelpers:      []string{"/shop", "/shop/bookings/{id}", qrCodePath},
	rawPictures:     []string{qrCodePath},
	skipsStartCheck: []string{qrCodePath + " scan"},
	subjects:        map[string]subject{"booking": {path: "/shop/bookings/"}},
	errorFields: errorFields{
		"amount": {"price", "add", "counted", "take:*"}, "order/pieces": {"add", "counted", "take:*"},
		"order/weight": {"add", "counted", "take:*"}, "shelf/add-or-count": {"counted"}, "shelf/name": {"name"},
		"shelf/no-price": {"price"}, "shelf/quantity": {"add", "counted", "take:*"},
		"shelf/needs-count": {"counted"}, "shelf/needs-price": {"price"}, "shelf/per": {"per"},
	},
	parts: map[string]menu.Part{"/shop": menu.Shop},
	links: func(f frame) []menuLink {
		return []menuLink{{offersMenu, "/shop", f.say("Shop")}, {moneyMenu, qrCodePath, f.say("QR code")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskPayBooking: {tab: offersMenu, heading: f.say("Shop"), action: f.say("Review and pay")},
			desk.TaskRecount: {
				tab: offersMenu, heading: f.say("Shop"), action: f.say("Manage stock"),
				path: fixedPath("/shop/stock"),
			},
		}
	},
}
