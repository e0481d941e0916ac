package web

import (
	"cmp"
	"html/template"
	"maps"
	"slices"
	"strings"

	"coop/crdt/menu"
	"coop/node/desk"
	"coop/ui/api"
)

// section is a group of pages, with everything that the shared layout, Home and the forms need to know about it.
type section struct {
	routes []page

	// tab is the path of the tab under which the pages are, or [noTab]. otherTabs has the exceptions, by the first
	// segment of their paths. A page at or below a menu entry is under that entry's tab instead.
	tab       string
	otherTabs map[string]string

	// subjects describes the things that have a page here, by the Kind of an [api.Thing].
	subjects map[string]subject

	// errorFields says which field of a rejected form to mark. Its entries apply to the forms of all sections.
	errorFields errorFields

	// streamedFields maps the path of a page to its field for files of unlimited size. That field must be the last in
	// its form, because the action streams the files and holds none in memory.
	streamedFields map[string]string

	// rawPictures lists the pages whose actions read an uploaded picture themselves. All others store it as a photo.
	rawPictures []string

	// secretForms maps the path of a page whose form is secret to the one field that [sentForms] may remember.
	secretForms map[string]string

	// forHelpers lists the pages that follow the account that a helper has chosen. All others belong to the user.
	forHelpers []string

	// partlyForHelpers has those of forHelpers that also show the user's own duties. It maps each to the only actions
	// that concern the chosen account.
	partlyForHelpers map[string][]string

	// forNonMembers lists the pages that someone who is not in the co-op may open. A former member may also open those
	// in forFormerMembers.
	forNonMembers, forFormerMembers []string

	// needsComputer lists what a phone lacks: a page as its path, and an action as its path, a space and its name.
	needsComputer []string

	// skipsStartCheck lists, in the same form, the actions that a phone runs without waiting for its [startCheck].
	skipsStartCheck []string

	// parts has the part that a menu entry belongs to, by its path. Every co-op has the other entries.
	parts map[string]menu.Part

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
	homeSection, listingSection, decisionSection, moneySection, peopleSection, settingsSection, menuSection,
	bankSection, dealSection, orderSection, basketSection, correctionSection, supplierSection, invoiceSection,
	shelfSection, shiftSection, pollSection, meetingSection, proxySection, joiningSection, reportSection,
	fundSection, allowanceSection, moveinSection, uploadSection,
	categorySection, booksSection, yearSection, hoursSection, attachmentSection,
	helperSection, hostingSection, reminderSection, roomSection, boardSection, classSection,
	saleSection, rulesSection,
}

// declarations holds what all sections declare. Code that a section refers to must not use [declared], because that
// would be an initialization cycle.
type declarations struct {
	tabs             map[string]string // by the first segment of a path
	subjects         map[string]subject
	errorFields      errorFields
	streamedFields   map[string]string
	rawPictures      []string
	secretForms      map[string]string
	forHelpers       []string
	partlyForHelpers map[string][]string
	forNonMembers    []string
	forFormerMembers []string
	needsComputer    []string
	skipsStartCheck  []string
	parts            map[string]menu.Part
}

var declared = mergeSections(allSections())

func mergeSections(all []section) declarations {
	d := declarations{
		tabs: map[string]string{}, subjects: map[string]subject{}, errorFields: errorFields{},
		streamedFields: map[string]string{}, secretForms: map[string]string{}, parts: map[string]menu.Part{},
		partlyForHelpers: map[string][]string{},
	}
	for _, s := range all {
		for _, p := range s.routes {
			d.tabs[firstSegment(p.path)] = s.tabOf(p.path)
		}
		for code, fields := range s.errorFields {
			d.errorFields[code] = append(d.errorFields[code], fields...)
		}
		maps.Copy(d.parts, s.parts)
		maps.Copy(d.subjects, s.subjects)
		maps.Copy(d.streamedFields, s.streamedFields)
		maps.Copy(d.secretForms, s.secretForms)
		maps.Copy(d.partlyForHelpers, s.partlyForHelpers)
		d.rawPictures = append(d.rawPictures, s.rawPictures...)
		d.forHelpers = append(d.forHelpers, s.forHelpers...)
		d.forNonMembers = append(d.forNonMembers, s.forNonMembers...)
		d.forFormerMembers = append(d.forFormerMembers, s.forFormerMembers...)
		d.needsComputer = append(d.needsComputer, s.needsComputer...)
		d.skipsStartCheck = append(d.skipsStartCheck, s.skipsStartCheck...)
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

// taskStyle says how Home shows a kind of task. The task's own sentence is its title.
type taskStyle struct {
	tab     string // a page of the tab that counts it, or "" for Home
	heading template.HTML
	action  template.HTML         // the label of its button
	path    func(api.Task) string // where the button leads; nil means the page of its subject
	suffix  string                // is appended to the page of its subject
	id      string                // the HTML id of the heading, if other pages link to it
	more    string                // the page that lists the tasks for which there is no room, if any

	word func(frame, *taskCard) // if set, gives the card its own title, text and button
}

// fixedPath is the path of a [taskStyle] whose tasks all lead to one page.
func fixedPath(path string) func(api.Task) string { return func(api.Task) string { return path } }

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
