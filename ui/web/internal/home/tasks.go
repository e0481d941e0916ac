package home

import (
	"cmp"
	"html/template"
	"slices"

	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/books"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// taskSection is the part of Home that shows the tasks of one kind.
type taskSection struct {
	allapi.TaskGroup
	ID       string        // the HTML id of its heading
	Heading  template.HTML // for screen readers
	Icon     string
	Similar  int    // if the tasks are folded into one line, how many follow the first
	MorePath string // the page that lists the tasks for which there is no room, if any
}

// minFoldedTasks is the number of similar tasks from which Home shows them in one line.
const minFoldedTasks = 3

// taskIcons has the icons of tasks that are not about an [api.Item], by their tab.
var taskIcons = map[string]string{
	kit.OffersMenu: "store", kit.DecisionsMenu: "vote", kit.MoneyMenu: "wallet", kit.PeopleMenu: "users",
	kit.MessagesTab: "message-circle",
}

// TaskSections returns the sections of Home.
func (f homeHelpers) TaskSections() (sections []taskSection) {
	styles := f.TaskStyles()
	for _, group := range f.Status.TaskGroups() {
		style := styles[group.Kind]
		s := taskSection{TaskGroup: group, MorePath: style.MorePath, Icon: cmp.Or(taskIcons[style.Tab], "list-checks")}
		s.ID, s.Heading = cmp.Or(style.ID, "task-"+string(group.Kind)), cmp.Or(style.Heading, f.Say("To do"))
		if about := group.Tasks[0].About; about != nil {
			s.Icon = cmp.Or(f.PageOf(about.Kind).Icon, s.Icon)
		}
		if n := len(group.Tasks) + group.More; n >= cmp.Or(style.FoldFrom, minFoldedTasks) {
			s.Similar = n - 1
		}
		if style.First {
			sections = slices.Insert(sections, 0, s)
		} else {
			sections = append(sections, s)
		}
	}
	return sections
}

// TaskCard is [kit.Frame.TaskCard], and leads to a top-up if that would help.
func (f homeHelpers) TaskCard(task allapi.Task) kit.TaskCard {
	c := f.Frame.TaskCard(task)
	if task.What != nil && f.TopUpHelps(*task.What) {
		c.Path, c.Action = books.TopUpPath, f.Say("Top up")
	}
	return c
}

func dismissTask(r *kit.Request) (string, error) {
	_, err := kit.Call(r, allapi.DismissTaskRoute, allapi.DismissRequest{Key: r.Typed("key")})
	return "", err
}

// conflictingValues returns the distinct values of a field with conflicting edits. Two devices may have written the
// same one.
func conflictingValues(v kit.Translator, a api.Apart) (all []string) {
	for _, put := range a.Values {
		said := v.Language.Say("nothing")
		if put.Value != "" {
			said = kit.ShortenForCard(shared.FormatListingField(v, a.Field, put.Value))
		}
		if !slices.Contains(all, said) {
			all = append(all, said)
		}
	}
	return all
}
