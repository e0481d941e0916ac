package kit

import (
	"cmp"
	"html/template"
	"maps"
	"net/http"
	"strings"

	"coop/crdt/rules/menu"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

// Subject is a group of pages, with everything that the shared layout, Home and the forms need to know about it.
type Subject struct {
	Name   string // identifies it in the order of the menus, see [NewSite]
	Routes []Route
	Stage  Stage // when its routes are served
	// Handlers registers what it serves besides pages, such as files and event streams. It may be nil.
	Handlers func(*Server, *http.ServeMux)

	// Tab is the path of the tab under which the pages are, or [NoTab]. OtherTabs has the exceptions, by the first
	// segment of their paths. A page at or below a menu entry is under that entry's tab instead.
	Tab       string
	OtherTabs map[string]string

	// Items describes the items that have a page here, by the Kind of an [api.Item].
	Items map[string]ItemPages

	// EditedOn lists the pages that show things which belong to no item, by the name of their [coop/node/edit.Type].
	EditedOn map[string][]string

	// ErrorFields says which field of a rejected form to mark. Its entries apply to the forms of all subjects.
	ErrorFields ErrorFields

	// StreamedFields maps the path of a page to its field for files of unlimited size. That field must be the last in
	// its form, because the action streams the files and holds none in memory.
	StreamedFields map[string]string

	// RawPictures lists the pages whose actions read an uploaded picture themselves. All others store it as a photo.
	RawPictures []string

	// SecretForms maps the path of a page whose form is secret to the one field that [sentForms] may remember.
	SecretForms map[string]string

	// ForHelpers lists the pages that follow the account that a helper has chosen. All others belong to the user.
	ForHelpers []string

	// PartlyForHelpers has those of ForHelpers that also show the user's own duties. It maps each to the only actions
	// that concern the chosen account.
	PartlyForHelpers map[string][]string

	// ForNonMembers lists the pages that someone who is not in the co-op may open. A former member may also open those
	// in ForFormerMembers.
	ForNonMembers, ForFormerMembers []string

	// NeedsComputer lists what a phone lacks: a page as its path, and an action as its path, a space and its name.
	NeedsComputer []string

	// SkipsStartCheck lists, in the same form, the actions that a phone runs without waiting for its [StartCheck].
	SkipsStartCheck []string

	// Parts has the part that a menu entry belongs to, by its path. Every co-op has the other entries.
	Parts map[string]menu.Part

	Links func(Frame) []MenuLink                  // its menu entries; may be nil
	Tasks func(Frame) map[view.TaskKind]TaskStyle // how Home shows its kinds of tasks; may be nil
}

// Stage says in which state of its data folder a server offers a page.
type Stage int

// The stages. At any other time, a request for the page is redirected.
const (
	WithCoop   Stage = iota // while a node is attached
	BeforeCoop              // while the folder waits to be set up
	AnyStage
)

// NoTab is the tab of a page that belongs to none.
const NoTab = "none"

// ItemPages describes a kind of item that tasks and notifications link to.
type ItemPages struct {
	Path string // the path below which each one has a page
	Icon string // the icon of its notifications, or "" for a bell
}

// TabOf returns the tab that the subject declares for one of its pages.
func (s Subject) TabOf(path string) string { return cmp.Or(s.OtherTabs[firstSegment(path)], s.Tab) }

// firstSegment returns "/books" for "/books/bank".
func firstSegment(path string) string {
	segment, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return "/" + segment
}

// TaskStyle says how Home shows a kind of task. The task's own sentence is its title.
type TaskStyle struct {
	Tab      string // a page of the tab that counts it, or "" for Home
	Heading  template.HTML
	Action   template.HTML            // the label of its button
	Path     func(allapi.Task) string // where the button leads; nil means the page of its item
	Suffix   string                   // is appended to the page of its item
	ID       string                   // the HTML id of the heading, if other pages link to it
	MorePath string                   // the page that lists the tasks for which there is no room, if any
	First    bool                     // whether it comes before other kinds, because someone is waiting for an answer
	FoldFrom int                      // the number of tasks from which they share one line, or 0 for the usual one

	Describe func(Frame, *TaskCard) // if set, gives the card its own title, text and button
}

// FixedPath is the path of a [TaskStyle] whose tasks all lead to one page.
func FixedPath(path string) func(allapi.Task) string { return func(allapi.Task) string { return path } }

// TaskStyles returns the styles of all subjects.
func (f Frame) TaskStyles() map[view.TaskKind]TaskStyle {
	all := map[view.TaskKind]TaskStyle{}
	for _, s := range f.Site.Subjects {
		if s.Tasks != nil && len(f.Status.Tasks) > 0 {
			maps.Copy(all, s.Tasks(f))
		}
	}
	return all
}

// PathOf returns the path of an item's page.
func (f Frame) PathOf(t *api.Item) string { return f.PageOf(t.Kind).Path + t.ID.String() }

// PageOf describes the pages of a kind of [api.Item].
func (f Frame) PageOf(kind string) ItemPages { return f.Site.merged.Items[kind] }

// TaskCard is a task with its wording.
type TaskCard struct {
	allapi.Task
	Title, Text  template.HTML
	Path         string        // the page on which the task is done, if any
	Action       template.HTML // the label of the main button
	DismissLabel template.HTML // empty for a cross
}
