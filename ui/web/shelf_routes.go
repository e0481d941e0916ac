package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// shelfSection has the pages for the shop shelf and for QR codes.
var shelfSection = section{
	routes: []page{
		{"/shop", shop, acts{"look": reviewBooking, "change": changeBooking, "sign": bookGoods}},
		{"/shop/stock", shopStock, acts{"save": saveShelfItem, "remove": removeShelfItem, "surplus": shelveSurplus}},
		{"/shop/labels", shopLabels, nil},
		{"/shop/bookings/{id}", shopBooking, acts{"pay": payBooking, "refund": refundBooking}},
		{qrCodePath, qrCodes, acts{"scan": scanPaymentCode}},
	},
	links: func(f frame) []menuLink {
		return []menuLink{{offersMenu, "/shop", f.say("Shop")}, {moneyMenu, qrCodePath, f.say("QR code")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskPayBooking: {tab: offersMenu, heading: f.say("Shop"), action: f.say("Review and pay")},
			desk.TaskRecount: {
				tab: offersMenu, heading: f.say("Shop"), action: f.say("Manage stock"),
				path: func(api.Task) string { return "/shop/stock" },
			},
		}
	},
}
