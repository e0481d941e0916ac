package web

import (
	"cmp"
	"html/template"

	"coop/node/desk"
	"coop/ui/api"
)

// taskSection is the part of Home that shows the tasks of one kind.
type taskSection struct {
	api.TaskGroup
	ID       string // the HTML id of its heading
	Heading  template.HTML
	MorePath string // the page that lists the tasks for which there is no room, if any
}

// TaskSections returns the sections of Home. Adjacent kinds of tasks with the same heading share one.
func (f frame) TaskSections() (sections []taskSection) {
	styles := f.taskStyles()
	for _, group := range f.Status.TaskGroups() {
		style := styles[group.Kind]
		s := taskSection{TaskGroup: group, MorePath: style.more}
		s.ID, s.Heading = cmp.Or(style.id, "task-"+string(group.Kind)), cmp.Or(style.heading, f.say("To do"))
		if last := len(sections) - 1; last >= 0 && sections[last].Heading == s.Heading {
			sections[last].Tasks = append(sections[last].Tasks, s.Tasks...)
			continue
		}
		sections = append(sections, s)
	}
	return sections
}

// ToolTasks returns the tasks that count on the tab of the officers' tools.
func (f frame) ToolTasks() (cards []taskCard) {
	styles := f.taskStyles()
	for _, task := range f.Status.Tasks {
		if styles[desk.TaskKind(task.Kind)].tab == manageTab {
			cards = append(cards, f.TaskCard(task))
		}
	}
	return cards
}

// taskCard is a task with its wording.
type taskCard struct {
	api.Task
	Title, Text  template.HTML
	Path         string        // the page on which the task is done, if any
	Action       template.HTML // the label of the main button
	DismissLabel template.HTML
}

// TaskCard words a task. Unless its style does that, it is shown as its message, with a link to its subject.
func (f frame) TaskCard(task api.Task) taskCard {
	style := f.taskStyles()[desk.TaskKind(task.Kind)]
	c := taskCard{Task: task, Path: subjectPath(task) + style.suffix, DismissLabel: f.say("Dismiss")}
	if style.word != nil {
		style.word(f, &c)
		return c
	}
	c.Title = isolated(f.Heading(task.What.Text))
	c.Action = cmp.Or(style.action, f.say("View details"))
	if task.What.Hint != "" {
		c.Text = isolated(f.Sentence(task.What.Hint))
	}
	if style.path != nil {
		c.Path = style.path(task)
	}
	if f.TopUpHelps(*task.What) {
		c.Path, c.Action = topUpPath, f.say("Top up")
	}
	return c
}

// TopUpHelps reports whether a message advises a top-up.
func (f frame) TopUpHelps(said api.Said) bool {
	return said.Hint == f.localizeError(desk.TopUpRemedy()).Hint
}

// subjectPath returns the page of a task's subject, or "" if it has none.
func subjectPath(task api.Task) string {
	switch {
	case task.About != nil:
		return pathOfThing(task.About)
	case task.Proposal != nil:
		return "/decisions/" + task.Proposal.ID.String()
	case task.Payment != nil:
		return "/payments/" + task.Payment.ID.String()
	case task.Listing != nil:
		return "/offers/" + task.Listing.ID.String()
	case len(task.People) == 1:
		return "/people/" + task.People[0].ID.String()
	}
	return ""
}

func dismissTask(v *visit) (string, error) {
	_, err := ask(v, api.DismissTaskR, api.DismissQ{Key: v.typed("key")})
	return "", err
}
