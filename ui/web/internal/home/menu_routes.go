package home

import (
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// menuSubject declares More, and the page that sets up the co-op.
var menuSubject = kit.Subject{
	Name: "menu",
	Routes: []kit.Route{
		{Path: kit.MoreTab, Show: showMore},
		{Path: kit.SetupPath, Show: showSetup, Actions: kit.Actions{"save": saveParts, "add": addFeature}},
	},
	Tab:         kit.ManageTab,
	OtherTabs:   map[string]string{kit.MoreTab: kit.MoreTab},
	ErrorFields: kit.ErrorFields{"parts/no-job": {"main"}, "parts/unknown": {"show"}, "parts/unchanged": {"show"}},
}

func showMore(*api.Presenter, *kit.Request) (kit.Page, error) {
	return kit.Page{Template: "menu-more", Title: "More", Live: "more"}, nil
}
