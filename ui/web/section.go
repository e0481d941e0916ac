package web

import (
	"html/template"
	"maps"
	"slices"

	"coop/node/desk"
	"coop/ui/api"
)

// section is a group of pages, with its entries in the menus and on Home.
type section struct {
	routes []page
	links  func(frame) []menuLink                  // its menu entries; may be nil
	tasks  func(frame) map[desk.TaskKind]taskStyle // how Home shows its kinds of tasks; may be nil
}

// sections lists the sections in the order of their menu entries.
var sections = []section{
	{routes: slices.Concat(homeRoutes, offersRoutes, decisionsRoutes, moneyRoutes, peopleRoutes, settingsRoutes)},
	dealSection, orderSection, shelfSection, shiftSection, pollSection,
	meetingSection, proxySection, joiningSection, reportSection, bankSection,
	fundSection, booksSection, moveinSection, uploadSection,
	rulesSection,
}

// table lists the pages of a co-op.
var table = routesOf(sections)

func routesOf(sections []section) (all []page) {
	for _, s := range sections {
		all = append(all, s.routes...)
	}
	return all
}

// The menus, each named by the path of its first page.
const (
	offersMenu    = "/offers"
	decisionsMenu = "/decisions"
	moneyMenu     = "/money"
	peopleMenu    = "/people"
	booksMenu     = "/books" // reached from the money menu
)

// menuLink is an entry of the menu above a page.
type menuLink struct {
	menu  string
	Path  string
	Label template.HTML
}

// Menu returns the menu that lists this page, or nil. A co-op with rules version 1 has no menus, because it has none
// of their features.
func (f frame) Menu() []menuLink {
	if f.Status.Rules < 2 {
		return nil
	}
	all := []menuLink{
		{offersMenu, offersMenu, f.say("Listings")},
		{decisionsMenu, decisionsMenu, f.say("Proposals")},
		{moneyMenu, moneyMenu, f.say("Account")},
		{peopleMenu, peopleMenu, f.say("Members")},
		{booksMenu, moneyMenu, f.say("Account")},
	}
	for _, s := range sections {
		if s.links != nil {
			all = append(all, s.links(f)...)
		}
	}
	all = append(all, menuLink{moneyMenu, booksMenu, f.say("Books")})
	here := slices.IndexFunc(all, func(l menuLink) bool { return l.Path == f.Path })
	if here < 0 {
		return nil
	}
	menu := all[here].menu
	return slices.DeleteFunc(all, func(l menuLink) bool { return l.menu != menu || f.Phone && needsComputer(l.Path) })
}

// taskStyle says how Home shows a kind of task. The task's own sentence is its title.
type taskStyle struct {
	tab     string // the path of the tab that counts it
	heading template.HTML
	action  template.HTML         // the label of its button
	path    func(api.Task) string // where the button leads; nil means the page of its subject
}

// taskStyles returns the styles of all sections.
func (f frame) taskStyles() map[desk.TaskKind]taskStyle {
	all := map[desk.TaskKind]taskStyle{}
	for _, s := range sections {
		if s.tasks != nil && len(f.Status.Tasks) > 0 {
			maps.Copy(all, s.tasks(f))
		}
	}
	return all
}

// pathPrefixes maps the kind of a subject to the path below which each one has a page.
var pathPrefixes = map[string]string{
	"listing": "/offers/", "proposal": "/decisions/", "payment": "/payments/", "member": "/people/",
	"deal": "/deals/", "order": "/orders/", "supplier": "/suppliers/", "booking": "/shop/bookings/",
	"shift": "/shifts/", "meeting": "/meetings/", "expense": "/expenses/", "round": "/rounds/", "bill": "/bills/",
	"fund": "/books/funds/", "bank": "/books/bank/", "period": "/books/periods/", "dividend": "/dividends/",
	"journal": "/bills/journal/", "draft": "/drafts/",
}

// PathOf returns the path of a thing's page.
func (frame) PathOf(t *api.Thing) string { return pathOfThing(t) }

func pathOfThing(t *api.Thing) string { return pathPrefixes[t.Kind] + t.ID.String() }
