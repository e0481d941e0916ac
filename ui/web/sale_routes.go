package web

import (
	"coop/crdt/member"
	"coop/node/desk"
)

// Paths of the pages for selling to the public.
const (
	storefrontPath     = "/storefront"
	storefrontEditPath = "/storefront/edit"
	salesPath          = "/sales"
)

// saleSection declares the pages for selling to the public.
var saleSection = section{
	routes: []page{
		{storefrontPath, showStorefront, actions{"publish": publishListings, "unpublish": publishListings}},
		{storefrontEditPath, showStorefrontForm, actions{"save": editStorefront}},
		{salesPath, showSales, nil},
		{"/sales/new", showNewSale, actions{"add": addSale, "search": redisplay}},
		{"/sales/{id}", showSale, actions{
			"complete": closeSale, "cancel": closeSale, "reprice": repriceSale, "pay": paySale, "refund": paySale,
			"customer": saveCustomer, "forget": forgetCustomer,
		}},
		{"/requests/{id}", showCustomerRequest, actions{
			"accept": acceptCustomer, "decline": declineCustomer, "forget": forgetCustomer,
		}},
	},
	tab:         offersMenu,
	otherTabs:   map[string]string{storefrontPath: manageTab},
	rawPictures: []string{storefrontEditPath},
	subjects:    map[string]subject{"sale": {"/sales/", "store"}, "request": {"/requests/", "store"}},
	errorFields: errorFields{
		"amount": {"total"}, "booking": {"from:*"}, "deal/moment": {"from:*", "until:*"}, "deal/period": {"until:*"},
		"sale/lines": {"listing"}, "sale/no-price": {"total"}, "sale/nothing-due": {"amount"},
		"sale/refund": {"amount"}, "request/customer": {"name"},
		"storefront/address": {"address"}, "storefront/colour": {"colour"}, "storefront/logo": {"logo"},
		"storefront/too-long": {"name", "tagline", "contact", "pickup", "legal", "privacy", "licence"},
	},
	links: func(f frame) (links []menuLink) {
		if f.Supports(member.Storefront) {
			links = append(links, menuLink{setupMenu, storefrontPath, f.say("Storefront")})
		}
		if f.Status.Setup.Storefront {
			links = append(links, menuLink{offersMenu, salesPath, f.say("Customer orders")})
		}
		return links
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		style := taskStyle{tab: salesPath, heading: f.say("Customer orders"), more: salesPath}
		return map[desk.TaskKind]taskStyle{
			desk.TaskRefundSale: style, desk.TaskUnpaidSale: style,
			desk.TaskRequest: {tab: salesPath, heading: f.say("Customers’ requests"), more: salesPath},
		}
	},
}
