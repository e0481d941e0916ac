package web

import (
	"cmp"
	"html/template"
	"maps"
	"slices"
	"strings"

	"coop/crdt/member"
	"coop/node/desk"
	"coop/ui/api"
)

// section is a group of pages, with everything that the shared layout, Home and the forms need to know about it.
type section struct {
	routes []page

	// tab is the path of the tab under which the pages are, or [noTab]. otherTabs has the exceptions, by the first
	// segment of their paths.
	tab       string
	otherTabs map[string]string

	// subjects describes the things that have a page here, by the Kind of an [api.Thing].
	subjects map[string]subject

	// errorFields says which field of a rejected form to mark. Its entries apply to the forms of all sections.
	errorFields errorFields

	// streamedFields maps the path of a page to its field for files of unlimited size. That field must be the last in
	// its form, because the action streams the files and holds none in memory.
	streamedFields map[string]string

	// needsComputer lists what a phone lacks: a page as its path, and an action as its path, a space and its name.
	needsComputer []string

	links func(frame) []menuLink                  // its menu entries; may be nil
	tasks func(frame) map[desk.TaskKind]taskStyle // how Home shows its kinds of tasks; may be nil
}

// noTab is the tab of a page that belongs to none.
const noTab = "none"

// subject describes a kind of thing that tasks and notifications link to.
type subject struct {
	path string // the path below which each one has a page
	icon string // the icon of its notifications, or "" for a bell
}

// sections lists the sections of a co-op in the order of their menu entries.
var sections = []section{
	homeSection, listingSection, decisionSection, moneySection, peopleSection, settingsSection,
	dealSection, orderSection, basketSection, correctionSection, supplierSection, invoiceSection,
	shelfSection, shiftSection, pollSection, meetingSection, proxySection, joiningSection, reportSection, bankSection,
	fundSection, allowanceSection, booksSection, moveinSection, uploadSection,
	categorySection, yearSection, hoursSection, attachmentSection,
	helperSection, menuSection, hostingSection, reminderSection, roomSection, boardSection, classSection,
	rulesSection,
}

// declarations holds what all sections declare. Code that a section refers to must not use [declared], because that
// would be an initialization cycle.
type declarations struct {
	tabs           map[string]string // by the first segment of a path
	subjects       map[string]subject
	errorFields    errorFields
	streamedFields map[string]string
	needsComputer  []string
}

var declared = mergeSections(allSections())

func mergeSections(all []section) declarations {
	d := declarations{map[string]string{}, map[string]subject{}, errorFields{}, map[string]string{}, nil}
	for _, s := range all {
		for _, p := range s.routes {
			d.tabs[firstSegment(p.path)] = s.tabOf(p.path)
		}
		for code, fields := range s.errorFields {
			d.errorFields[code] = append(d.errorFields[code], fields...)
		}
		maps.Copy(d.subjects, s.subjects)
		maps.Copy(d.streamedFields, s.streamedFields)
		d.needsComputer = append(d.needsComputer, s.needsComputer...)
	}
	return d
}

// allSections returns [sections], and those that work without a co-op.
func allSections() []section { return slices.Concat(sections, []section{startSection, accountSection}) }

func (s section) tabOf(path string) string { return cmp.Or(s.otherTabs[firstSegment(path)], s.tab) }

// tabOf returns the path of the tab that a page belongs to.
func tabOf(path string) string { return declared.tabs[firstSegment(path)] }

// firstSegment returns "/books" for "/books/bank".
func firstSegment(path string) string {
	segment, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return "/" + segment
}

// coopRoutes lists the pages of a co-op.
var coopRoutes = routesOf(sections)

func routesOf(sections []section) (all []page) {
	for _, s := range sections {
		all = append(all, s.routes...)
	}
	return all
}

// The tabs and their menus, each named by the path of its first page.
const (
	offersMenu    = "/offers"
	decisionsMenu = "/decisions"
	moneyMenu     = "/money"
	peopleMenu    = "/people"
	settingsMenu  = "/settings"
	manageTab     = "/manage" // the officers' tools
)

// The menus under [manageTab].
const (
	buyingMenu  = "buying"
	booksMenu   = "/books"
	reportsMenu = "reports"
	setupMenu   = "setup"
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
	if !f.Supports(member.Trading) {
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
	tab     string // the path of the tab that counts it, or "" for Home
	heading template.HTML
	action  template.HTML         // the label of its button
	path    func(api.Task) string // where the button leads; nil means the page of its subject
	suffix  string                // is appended to the page of its subject
	id      string                // the HTML id of the heading, if other pages link to it
	more    string                // the page that lists the tasks for which there is no room, if any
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

// PathOf returns the path of a thing's page.
func (frame) PathOf(t *api.Thing) string { return pathOfThing(t) }

func pathOfThing(t *api.Thing) string { return declared.subjects[t.Kind].path + t.ID.String() }
