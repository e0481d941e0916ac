package kit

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
	OffersMenu    = "/offers" // the tab of the co-op's main job, whichever that is
	DecisionsMenu = "/decisions"
	MoneyMenu     = "/money"
	PeopleMenu    = "/people"
	SettingsMenu  = "/settings"
	ManageTab     = "/manage" // the officers' tools
	MoreTab       = "/more"   // on a narrow screen, it leads to the tabs for which there is no room
)

// The menus under [ManageTab].
const (
	BuyingMenu  = ManageTab + "#buying"
	BooksMenu   = ManageTab + "#books"
	ReportsMenu = ManageTab + "#reports"
	SetupMenu   = ManageTab + "#setup"
)

// MenuLink is an entry of the menu above a page.
type MenuLink struct {
	Menu  string
	Path  string
	Label template.HTML
}

func (l MenuLink) tab() string {
	tab, _, _ := strings.Cut(l.Menu, "#")
	return tab
}

// Uses reports whether the user's menus show a part.
func (f Frame) Uses(p menu.Part) bool {
	if p == menu.Clients {
		return f.Status.Setup.Clients
	}
	return !slices.Contains(f.Status.Setup.Hidden, string(p))
}

// allLinks returns the entries of all menus, including those of hidden parts. The main job's entry comes first.
func (f Frame) allLinks() []MenuLink {
	all := []MenuLink{
		{DecisionsMenu, DecisionsMenu, f.Say("Proposals")},
		{MoneyMenu, MoneyMenu, f.Say("Account")},
		{PeopleMenu, PeopleMenu, f.Say("Members")},
		{SettingsMenu, SettingsMenu, f.Say("Settings")},
	}
	if !f.Supports(member.Trading) {
		return all // rules version 1 has none of the other pages' features
	}
	for _, s := range f.Site.Subjects {
		if s.Links != nil {
			all = append(all, s.Links(f)...)
		}
	}
	all = f.openLinks(all)
	job := f.jobTab().Path
	if i := slices.IndexFunc(all, func(l MenuLink) bool { return l.Path == job }); i >= 0 {
		all = slices.Concat([]MenuLink{{OffersMenu, job, all[i].Label}}, all[:i], all[i+1:])
	}
	return all
}

// entriesOf returns the entries of one menu that the user sees. The open page is listed even if its part is hidden.
func (f Frame) entriesOf(all []MenuLink, name string) (shown []MenuLink) {
	for _, l := range all {
		hidden := !f.Uses(f.Site.merged.Parts[l.Path]) && l.Path != f.Path || f.Phone && f.Site.needsComputer(l.Path)
		if l.Menu == name && !hidden {
			shown = append(shown, l)
		}
	}
	return shown
}

// sectionMenu is the row of links above a page.
type sectionMenu struct {
	Links  []MenuLink
	Manage bool // whether it starts with a link back to the officers' tools
}

// Menu returns the menu that lists this page, or nil if there is none or it leads nowhere else.
func (f Frame) Menu() *sectionMenu {
	all := f.allLinks()
	here := slices.IndexFunc(all, func(l MenuLink) bool { return l.Path == f.Path })
	if here < 0 {
		return nil
	}
	m := &sectionMenu{f.entriesOf(all, all[here].Menu), all[here].tab() == ManageTab}
	if len(m.Links) < 2 && !m.Manage {
		return nil
	}
	return m
}

// tabFor returns the tab of the nearest menu entry at or above a path, or else the one that its subject declares.
func (s *Site) tabFor(all []MenuLink, path string) string {
	var nearest MenuLink
	for _, l := range all {
		if rest, ok := strings.CutPrefix(path, l.Path); ok && (rest == "" || rest[0] == '/') &&
			len(l.Path) > len(nearest.Path) {
			nearest = l
		}
	}
	return cmp.Or(nearest.tab(), s.TabOf(path))
}

// Tab is an entry of the navigation.
type Tab struct {
	Path, Icon string
	Word       template.HTML
	Count      int  // number of tasks
	Here       bool // whether the page belongs to it
}

// navigation has the tabs. A narrow screen shows More in place of People and Tools.
type navigation struct {
	Main         []Tab
	People, More Tab
	Tools        []Tab
}

// Navigation returns the tabs. Every task counts on exactly one of those that a screen shows.
func (f Frame) Navigation() navigation {
	all, styles, counts := f.allLinks(), f.TaskStyles(), map[string]int{}
	for _, group := range f.Status.TaskGroups() {
		counts[f.Site.tabFor(all, cmp.Or(styles[group.Kind].Tab, "/"))] += len(group.Tasks) + group.More
	}
	here := f.Site.tabFor(all, f.Path)
	newTab := func(path, icon string, word template.HTML) Tab {
		return Tab{path, icon, word, counts[path], path == here}
	}
	job := f.jobTab()
	job.Count, job.Here = counts[OffersMenu], here == OffersMenu
	n := navigation{
		Main: []Tab{
			newTab("/", "house", f.Say("Home")), job, newTab(DecisionsMenu, "vote", f.Say("Decisions")),
			newTab(MoneyMenu, "wallet", f.Say("Money")),
		},
		People: newTab(PeopleMenu, "users", f.Say("People")), More: newTab(MoreTab, "ellipsis", f.Say("More")),
	}
	if f.Supports(member.Bookkeeping) {
		n.Tools = []Tab{newTab(ManageTab, "list-checks", f.Say("Manage"))}
	}
	n.Tools = append(n.Tools, newTab(SettingsMenu, "settings", f.Say("Settings")))
	for _, t := range append([]Tab{n.People}, n.Tools...) {
		n.More.Count, n.More.Here = n.More.Count+t.Count, n.More.Here || t.Here
	}
	return n
}

func (f Frame) jobTab() Tab {
	switch menu.Part(f.Status.Setup.Main) {
	case menu.Orders:
		return Tab{Path: "/orders", Icon: "shopping-basket", Word: f.Say("Order")}
	case menu.Shop:
		return Tab{Path: "/shop", Icon: "store", Word: f.Say("Shop")}
	case menu.Shifts:
		return Tab{Path: "/shifts", Icon: "calendar", Word: f.Say("Shifts")}
	case menu.Hours:
		return Tab{Path: "/hours", Icon: "clock", Word: f.Say("Hours")}
	}
	return Tab{Path: "/offers", Icon: "store", Word: f.Say("Offers")}
}

// toolGroup is one menu of the officers' tools.
type toolGroup struct {
	Icon  string
	Title template.HTML
	Links []MenuLink
}

// ToolGroups returns the officers' menus that have entries.
func (f Frame) ToolGroups() []toolGroup {
	all := f.allLinks()
	return slices.DeleteFunc([]toolGroup{
		{"truck", f.Say("Buying"), f.entriesOf(all, BuyingMenu)},
		{"landmark", f.Say("Bookkeeping"), f.entriesOf(all, BooksMenu)},
		{"chart-column", f.Say("Reports and closing"), f.entriesOf(all, ReportsMenu)},
		{"settings", f.Say("Setup and imports"), f.entriesOf(all, SetupMenu)},
	}, func(g toolGroup) bool { return g.Links == nil })
}

// HiddenLinks returns the entries that the user's menus leave out, except for a part that must be turned on.
func (f Frame) HiddenLinks() []MenuLink {
	return slices.DeleteFunc(f.allLinks(), func(l MenuLink) bool {
		part := f.Site.merged.Parts[l.Path]
		return f.Uses(part) || part == menu.Clients
	})
}
