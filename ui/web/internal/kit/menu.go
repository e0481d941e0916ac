package kit

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/member"
	"coop/crdt/menu"
	"coop/ui/api"
)

// The tabs. A menu has the name of its tab.
const (
	OffersMenu    = "/offers" // the tab of the co-op's main job, whichever that is
	DecisionsMenu = "/decisions"
	MoneyMenu     = "/money"
	PeopleMenu    = "/people"
	SettingsMenu  = "/settings"
	MessagesTab   = "/messages"
	ManageTab     = "/manage" // the officers' tools
	MoreTab       = "/more"   // lists all pages
)

// The menus under [ManageTab].
const (
	BuyingMenu  = ManageTab + "#buying"
	BooksMenu   = ManageTab + "#books"
	ReportsMenu = ManageTab + "#reports"
	SetupMenu   = ManageTab + "#setup"
)

// MenuLink is an entry of a menu.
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

// ListWhen names the pages that their menu lists only while a condition holds, and returns s. The conditions run for
// every page, so they must be cheap.
func (s *Site) ListWhen(conditions map[string]func(*api.View) bool) *Site {
	s.listedWhen = conditions
	return s
}

// unusedPages returns the paths whose conditions in [Site.ListWhen] do not hold.
func (s *Site) unusedPages(v *api.View) (paths []string) {
	for path, holds := range s.listedWhen {
		if v.State == nil || !holds(v) {
			paths = append(paths, path)
		}
	}
	return paths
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
	all = append(all, MenuLink{ManageTab, ManageTab, f.Say("Overview")})
	for _, s := range f.Site.Subjects {
		if s.Links != nil {
			all = append(all, s.Links(f)...)
		}
	}
	all = append(all, MenuLink{DecisionsMenu, "/bylaws", f.Say("Bylaws")})
	all = slices.DeleteFunc(f.openLinks(all), func(l MenuLink) bool { return f.Phone && f.Site.needsComputer(l.Path) })
	job := f.jobTab().Path
	if i := slices.IndexFunc(all, func(l MenuLink) bool { return l.Path == job }); i >= 0 {
		all = slices.Concat([]MenuLink{{OffersMenu, job, all[i].Label}}, all[:i], all[i+1:])
	}
	return all
}

// entriesOf returns the entries of one menu, without those of hidden parts.
func (f Frame) entriesOf(all []MenuLink, name string) (shown []MenuLink) {
	for _, l := range all {
		if l.Menu == name && f.Uses(f.Site.merged.Parts[l.Path]) {
			shown = append(shown, l)
		}
	}
	return shown
}

// pagesOf returns the pages of a tab that are in use, and the one that is open. It returns nil if there is no choice.
func (f Frame) pagesOf(all []MenuLink, tab string) (pages []Tab) {
	open, job := nearestLink(all, f.Path).Path, f.jobTab().Path
	for _, l := range all {
		used := f.Uses(f.Site.merged.Parts[l.Path]) && !slices.Contains(f.unused, l.Path)
		if l.tab() == tab && (used || l.Path == open || l.Path == job) {
			pages = append(pages, Tab{Path: l.Path, Word: l.Label, Here: l.Path == open})
		}
	}
	if len(pages) < 2 {
		return nil
	}
	return pages
}

// nearestLink returns the nearest menu entry at or above a path, if any.
func nearestLink(all []MenuLink, path string) (nearest MenuLink) {
	for _, l := range all {
		if rest, ok := strings.CutPrefix(path, l.Path); ok && (rest == "" || rest[0] == '/') &&
			len(l.Path) > len(nearest.Path) {
			nearest = l
		}
	}
	return nearest
}

// tabFor returns the tab of a path's nearest menu entry, or else the one that its subject declares.
func (s *Site) tabFor(all []MenuLink, path string) string {
	return cmp.Or(nearestLink(all, path).tab(), s.TabOf(path))
}

// Tab is an entry of the navigation.
type Tab struct {
	Path, Icon string
	Word       template.HTML
	Count      int  // number of tasks
	Here       bool // whether the page belongs to it
}

// navigation has the tabs. On a narrow screen, More stands in for Others.
type navigation struct {
	Main, Others []Tab
	More         Tab
	UnderMore    bool  // whether the page belongs to one of Others
	Pages        []Tab // those of the open tab
	Listed       bool  // whether the page is itself a menu entry
}

// Navigation returns the tabs. Every task counts on exactly one of those that a screen shows.
func (f Frame) Navigation() navigation {
	all := f.allLinks()
	styles := f.TaskStyles()
	counts := map[string]int{}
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
		More:  newTab(MoreTab, "ellipsis", f.Say("More")),
		Pages: f.pagesOf(all, here), Listed: nearestLink(all, f.Path).Path == f.Path,
	}
	if f.entriesOf(all, MessagesTab) != nil {
		n.Others = append(n.Others, newTab(MessagesTab, "message-circle", f.Say("Messages")))
	}
	n.Others = append(n.Others, newTab(PeopleMenu, "users", f.Say("People")))
	if f.Supports(member.Bookkeeping) {
		n.Others = append(n.Others, newTab(ManageTab, "list-checks", f.Say("Manage")))
	}
	n.Others = append(n.Others, newTab(SettingsMenu, "settings", f.Say("Settings")))
	for _, t := range n.Others {
		n.More.Count, n.UnderMore = n.More.Count+t.Count, n.UnderMore || t.Here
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
