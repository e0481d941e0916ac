package web

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/menu"
	"coop/node/wish"
	"coop/ui/api"
)

const partsPath = manageTab + "/menus"

// menuSection declares the pages that list other pages, and the choice of the parts that a co-op uses.
var menuSection = section{
	routes: []page{
		{moreTab, showMore, nil},
		{manageTab, showTools, nil},
		{partsPath, showParts, actions{"save": saveParts}},
	},
	tab:         manageTab,
	otherTabs:   map[string]string{moreTab: moreTab},
	errorFields: errorFields{"parts/no-job": {"main"}, "parts/unknown": {"show"}, "parts/unchanged": {"show"}},
	links:       func(f frame) []menuLink { return []menuLink{{setupMenu, partsPath, f.say("Menus")}} },
}

func showMore(*api.View, *visit) (pageResult, error) {
	return pageResult{file: "menu-more", style: "menus", title: "More", live: "more"}, nil
}

func showTools(v *api.View, _ *visit) (pageResult, error) {
	return pageResult{file: "menu-tools", style: "menus", title: "Manage"}, v.State.People.Need(member.Bookkeeping)
}

func showParts(v *api.View, _ *visit) (pageResult, error) {
	if err := v.State.People.Need(member.Menus); err != nil {
		return pageResult{}, err
	}
	parts, err := api.PartsR.Answer(v, api.Nothing{})
	return pageResult{file: "menu-parts", style: "menus", title: "Menus", data: parts}, err
}

// saveParts hides the parts that are not ticked, except the main job.
func saveParts(v *visit) (string, error) {
	w := wish.ChooseParts{Main: v.typed("main"), Show: v.PostForm["show"]}
	for _, p := range menu.Parts() {
		if name := string(p); name != w.Main && !slices.Contains(w.Show, name) {
			w.Hide = append(w.Hide, name)
		}
	}
	return v.signAndConfirm(w, v.say("The menus are saved for everyone."), "")
}
