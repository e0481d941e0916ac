// Package network has the pages for networks of co-ops.
package network

import (
	"embed"

	"coop/node/service/market"
	"coop/node/service/networks"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

//go:embed pages
var templates embed.FS

// Area holds the package's part of the site.
var Area = &kit.Area{Subjects: []kit.Subject{subject}, Uses: []*kit.Area{shared.Area}, Templates: templates}

var subject = kit.Subject{
	Name: "network",
	Routes: []kit.Route{
		{Path: "/network", Show: showNetwork, Actions: kit.Actions{
			"pass": passOn, "arrived": finishPayment, "return": finishPayment,
			"approve": answerNetworkRequest, "decline": answerNetworkRequest,
			"vote-yes": voteOnAdmission, "vote-no": voteOnAdmission,
		}},
		{Path: setupPath, Show: showSetup, Actions: kit.Actions{
			"found": foundNetwork, "join": joinNetwork, "propose": proposeTerms,
			"invite": createCode, "device": createCode,
			"admit": admitCoop, "refuse": refuseCoop, "vote-yes": voteOnAdmission, "vote-no": voteOnAdmission,
		}},
		{Path: "/network/terms", Show: showTerms, Actions: kit.Actions{"propose": proposeTerms}},
		{Path: "/network/leave", Show: showLeaving, Actions: kit.Actions{"close": proposeLeaving}},
		{Path: "/network/about/{id}", Show: redirectToNetwork},
		{Path: "/network/pay", Show: showPayForm, Actions: kit.Actions{
			"look": reviewAddress, "change": kit.Redisplay, "sign": payAddress,
		}},
		{Path: "/shared/{id}", Show: showListing, Actions: kit.Actions{
			"ask": askAboutListing, "hide": kit.SignForm[market.Hide]("id"),
		}},
		{Path: "/order-file", Show: showOrderFile, Actions: kit.Actions{"": importOrderFile}},
	},
	StreamedFields:   map[string]string{"/order-file": "file"},
	Tab:              kit.MoneyMenu,
	OtherTabs:        map[string]string{"/shared": kit.OffersMenu, "/order-file": kit.OffersMenu},
	ForHelpers:       []string{"/network", "/network/about/{id}", "/network/pay"},
	PartlyForHelpers: map[string][]string{"/network": {}},
	NeedsComputer:    []string{"/network pass", setupPath},
	Items:            map[string]kit.ItemPages{"network": {Path: "/network/about/", Icon: "handshake"}},
	ErrorFields: kit.ErrorFields{
		"outside/address": {"to"}, "outside/no-coop": {"to"}, "outside/own-coop": {"to"}, "outside/code": {"code"},
		"outside/decimals": {"amount"}, "outside/limit": {"amount"}, "outside/no-limit": {"amount"},
		"outside/delegates": {"who", "delegate-1"}, "sale/not-an-order": {"file"}, "outside/name": {"name"},
		"outside/other-code": {"code"}, "outside/device-code": {"code"},
		"slip/day": {"day"}, "slip/old": {"day"}, "payment/day": {"day"}, "note": {"note"},
	},
	Links: func(f kit.Frame) []kit.MenuLink {
		if !f.Status.Setup.Network {
			return nil
		}
		return []kit.MenuLink{{Menu: kit.MoneyMenu, Path: "/network", Label: f.Say("Other co-ops")}}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{networks.TaskNetwork: {
			Tab: kit.MoneyMenu, Heading: f.Say("Other co-ops"), Action: f.Say("View"), Path: pathOfTask,
			FoldFrom: 8, // they are seldom alike
		}}
	},
}

func pathOfTask(t allapi.Task) string {
	switch t.What.Code {
	case "task/network-waits", "task/network-terms", "task/network-applicants", "task/network-add":
		return setupPath
	case "task/network-rate", "task/network-no-rate":
		return "/network/terms"
	}
	return "/network"
}
