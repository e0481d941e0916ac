package kit

import (
	"html"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/menu"
	"coop/crdt/text"
)

// linkGroup is one menu with all its entries, whether in use or not.
type linkGroup struct {
	Icon  string
	Title template.HTML
	Links []MenuLink
}

// ToolGroups returns the officers' menus that have entries.
func (f Frame) ToolGroups() []linkGroup { return f.toolGroups(f.allLinks()) }

func (f Frame) toolGroups(all []MenuLink) []linkGroup {
	return slices.DeleteFunc([]linkGroup{
		{"truck", f.Say("Buying"), f.entriesOf(all, BuyingMenu)},
		{"landmark", f.Say("Bookkeeping"), f.entriesOf(all, BooksMenu)},
		{"chart-column", f.Say("Reports and closing"), f.entriesOf(all, ReportsMenu)},
		{"settings", f.Say("Setup and imports"), f.entriesOf(all, SetupMenu)},
	}, func(g linkGroup) bool { return g.Links == nil })
}

// HiddenLinks returns the entries that the user's menus leave out, except for a part that must be turned on.
func (f Frame) HiddenLinks() []MenuLink {
	return slices.DeleteFunc(f.allLinks(), func(l MenuLink) bool {
		part := f.Site.merged.Parts[l.Path]
		return f.Uses(part) || part == menu.Clients
	})
}

// Directory returns the members' menus, followed by the officers'.
func (f Frame) Directory() []linkGroup {
	all, job := f.allLinks(), f.jobTab()
	return slices.DeleteFunc(append([]linkGroup{
		{job.Icon, job.Word, f.entriesOf(all, OffersMenu)},
		{"vote", f.Say("Decisions"), f.entriesOf(all, DecisionsMenu)},
		{"wallet", f.Say("Money"), f.entriesOf(all, MoneyMenu)},
		{"users", f.Say("People"), f.entriesOf(all, PeopleMenu)},
	}, f.toolGroups(all)...), func(g linkGroup) bool { return g.Links == nil })
}

// FindPages returns the menu entries, including hidden ones, whose labels contain a text.
func (f Frame) FindPages(search string) []MenuLink {
	search = text.Fold(search)
	all := append(f.allLinks(), MenuLink{Path: "/sync", Label: f.Say("Sync")})
	return slices.DeleteFunc(all, func(l MenuLink) bool {
		label := strings.ReplaceAll(html.UnescapeString(string(l.Label)), "\u00ad", "")
		return search == "" || !strings.Contains(text.Fold(label), search)
	})
}
