package home

import (
	"slices"

	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

const partsPath = kit.ManageTab + "/menus"

// menuSubject declares the pages that list other pages, and the choice of the parts that a co-op uses.
var menuSubject = kit.Subject{
	Name: "menu",
	Routes: []kit.Route{
		{Path: kit.MoreTab, Show: showMore},
		{Path: partsPath, Show: showParts, Actions: kit.Actions{"save": saveParts}},
	},
	Tab:         kit.ManageTab,
	OtherTabs:   map[string]string{kit.MoreTab: kit.MoreTab},
	ErrorFields: kit.ErrorFields{"parts/no-job": {"main"}, "parts/unknown": {"show"}, "parts/unchanged": {"show"}},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.SetupMenu, Path: partsPath, Label: f.Say("Menus")}}
	},
}

func showMore(*api.View, *kit.Visit) (kit.Page, error) {
	return kit.Page{Template: "menu-more", Style: "menus", Title: "More", Live: "more"}, nil
}

func showParts(v *api.View, _ *kit.Visit) (kit.Page, error) {
	parts, err := api.PartsR.Answer(v, api.Nothing{})
	return kit.Page{Template: "menu-parts", Style: "menus", Title: "Menus", Data: parts}, err
}

// saveParts hides the parts that are not ticked, except the main job.
func saveParts(v *kit.Visit) (string, error) {
	w := wish.ChooseParts{Main: v.Typed("main"), Show: v.PostForm["show"]}
	parts, err := kit.Ask(v, api.PartsR, api.Nothing{})
	if err != nil {
		return "", err
	}
	for _, p := range parts.Parts {
		if name := p.Name; name != w.Main && !slices.Contains(w.Show, name) {
			w.Hide = append(w.Hide, name)
		}
	}
	return v.SignAndConfirm(w, v.Say("The menus are saved for everyone."), "")
}
