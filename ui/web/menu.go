package web

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/member"
	"coop/crdt/menu"
)

// The tabs. Each but the last two has one menu of the same name.
const (
	offersMenu    = "/offers" // the tab of the co-op's main job, whichever that is
	decisionsMenu = "/decisions"
	moneyMenu     = "/money"
	peopleMenu    = "/people"
	settingsMenu  = "/settings"
	manageTab     = "/manage" // the officers' tools
	moreTab       = "/more"   // on a narrow screen, it leads to the tabs for which there is no room
)

// The menus under [manageTab].
const (
	buyingMenu  = manageTab + "#buying"
	booksMenu   = manageTab + "#books"
	reportsMenu = manageTab + "#reports"
	setupMenu   = manageTab + "#setup"
)

// menuLink is an entry of the menu above a page.
type menuLink struct {
	menu  string
	Path  string
	Label template.HTML
}

func (l menuLink) tab() string {
	tab, _, _ := strings.Cut(l.menu, "#")
	return tab
}

// Uses reports whether the user's menus show a part.
func (f frame) Uses(p menu.Part) bool { return !slices.Contains(f.Status.Setup.Hidden, string(p)) }

// allLinks returns the entries of all menus, including those of hidden parts. The main job's entry comes first.
func (f frame) allLinks() []menuLink {
	all := []menuLink{
		{decisionsMenu, decisionsMenu, f.say("Proposals")},
		{moneyMenu, moneyMenu, f.say("Account")},
		{peopleMenu, peopleMenu, f.say("Members")},
		{settingsMenu, settingsMenu, f.say("Settings")},
	}
	if !f.Supports(member.Trading) {
		return all // rules version 1 has none of the other pages' features
	}
	for _, s := range sections {
		if s.links != nil {
			all = append(all, s.links(f)...)
		}
	}
	job := f.jobTab().Path
	if i := slices.IndexFunc(all, func(l menuLink) bool { return l.Path == job }); i >= 0 {
		all = slices.Concat([]menuLink{{offersMenu, job, all[i].Label}}, all[:i], all[i+1:])
	}
	return all
}

// entriesOf returns the entries of one menu that the user sees. The open page is listed even if its part is hidden.
func (f frame) entriesOf(all []menuLink, name string) (shown []menuLink) {
	for _, l := range all {
		hidden := !f.Uses(declared.parts[l.Path]) && l.Path != f.Path || f.Phone && needsComputer(l.Path)
		if l.menu == name && !hidden {
			shown = append(shown, l)
		}
	}
	return shown
}

// sectionMenu is the row of links above a page.
type sectionMenu struct {
	Links  []menuLink
	Manage bool // whether it starts with a link back to the officers' tools
}

// Menu returns the menu that lists this page, or nil if there is none or it leads nowhere else.
func (f frame) Menu() *sectionMenu {
	all := f.allLinks()
	here := slices.IndexFunc(all, func(l menuLink) bool { return l.Path == f.Path })
	if here < 0 {
		return nil
	}
	m := &sectionMenu{f.entriesOf(all, all[here].menu), all[here].tab() == manageTab}
	if len(m.Links) < 2 && !m.Manage {
		return nil
	}
	return m
}

// tabFor returns the tab of the nearest menu entry at or above a path, or else the one that its section declares.
func tabFor(all []menuLink, path string) string {
	var nearest menuLink
	for _, l := range all {
		if rest, ok := strings.CutPrefix(path, l.Path); ok && (rest == "" || rest[0] == '/') &&
			len(l.Path) > len(nearest.Path) {
			nearest = l
		}
	}
	return cmp.Or(nearest.tab(), tabOf(path))
}

// tab is an entry of the navigation.
type tab struct {
	Path, Icon string
	Word       template.HTML
	Count      int  // number of tasks
	Here       bool // whether the page belongs to it
}

// navigation has the tabs. A narrow screen shows More in place of People and Tools.
type navigation struct {
	Main         []tab
	People, More tab
	Tools        []tab
}

// Navigation returns the tabs. Every task counts on exactly one of those that a screen shows.
func (f frame) Navigation() navigation {
	all, styles, counts := f.allLinks(), f.taskStyles(), map[string]int{}
	for _, group := range f.Status.TaskGroups() {
		counts[tabFor(all, cmp.Or(styles[group.Kind].tab, "/"))] += len(group.Tasks) + group.More
	}
	here := tabFor(all, f.Path)
	newTab := func(path, icon string, word template.HTML) tab {
		return tab{path, icon, word, counts[path], path == here}
	}
	job := f.jobTab()
	job.Count, job.Here = counts[offersMenu], here == offersMenu
	n := navigation{
		Main: []tab{
			newTab("/", "house", f.say("Home")), job, newTab(decisionsMenu, "vote", f.say("Decisions")),
			newTab(moneyMenu, "wallet", f.say("Money")),
		},
		People: newTab(peopleMenu, "users", f.say("People")), More: newTab(moreTab, "ellipsis", f.say("More")),
	}
	if f.Supports(member.Bookkeeping) {
		n.Tools = []tab{newTab(manageTab, "list-checks", f.say("Manage"))}
	}
	n.Tools = append(n.Tools, newTab(settingsMenu, "settings", f.say("Settings")))
	for _, t := range append([]tab{n.People}, n.Tools...) {
		n.More.Count, n.More.Here = n.More.Count+t.Count, n.More.Here || t.Here
	}
	return n
}

func (f frame) jobTab() tab {
	switch menu.Part(f.Status.Setup.Main) {
	case menu.Orders:
		return tab{Path: "/orders", Icon: "shopping-basket", Word: f.say("Order")}
	case menu.Shop:
		return tab{Path: "/shop", Icon: "store", Word: f.say("Shop")}
	case menu.Shifts:
		return tab{Path: "/shifts", Icon: "calendar", Word: f.say("Shifts")}
	case menu.Hours:
		return tab{Path: hoursPath, Icon: "clock", Word: f.say("Hours")}
	}
	return tab{Path: "/offers", Icon: "store", Word: f.say("Offers")}
}

// toolGroup is one menu of the officers' tools.
type toolGroup struct {
	Icon  string
	Title template.HTML
	Links []menuLink
}

// ToolGroups returns the officers' menus that have entries.
func (f frame) ToolGroups() []toolGroup {
	all := f.allLinks()
	return slices.DeleteFunc([]toolGroup{
		{"truck", f.say("Buying"), f.entriesOf(all, buyingMenu)},
		{"landmark", f.say("Bookkeeping"), f.entriesOf(all, booksMenu)},
		{"chart-column", f.say("Reports and closing"), f.entriesOf(all, reportsMenu)},
		{"settings", f.say("Setup and imports"), f.entriesOf(all, setupMenu)},
	}, func(g toolGroup) bool { return g.Links == nil })
}

// HiddenLinks returns the entries that the user's menus leave out.
func (f frame) HiddenLinks() []menuLink {
	return slices.DeleteFunc(f.allLinks(), func(l menuLink) bool { return f.Uses(declared.parts[l.Path]) })
}
