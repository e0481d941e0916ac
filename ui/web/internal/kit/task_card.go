package kit

import (
	"cmp"

	"coop/node/view"
	"coop/ui/api/allapi"
)

// TaskCard words a task. Unless its style does that, it is shown as its message, with a link to its subject.
func (f Frame) TaskCard(task allapi.Task) TaskCard {
	style := f.TaskStyles()[view.TaskKind(task.Kind)]
	c := TaskCard{Task: task, Path: f.subjectPath(task) + style.Suffix}
	if style.Describe != nil {
		style.Describe(f, &c)
		return c
	}
	c.Title = Isolated(f.Heading(task.What.Text))
	c.Action = cmp.Or(style.Action, f.Say("View details"))
	if task.What.Hint != "" {
		c.Text = Isolated(f.Sentence(task.What.Hint))
	} else if task.Customer != "" {
		c.Text = Isolated(task.Customer)
	}
	if style.Path != nil {
		c.Path = style.Path(task)
	}
	return c
}

// subjectPath returns the page of a task's subject, or "" if it has none.
func (f Frame) subjectPath(task allapi.Task) string {
	switch {
	case task.About != nil:
		return f.PathOf(task.About)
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

// TaskTabs returns the tab that counts each kind of task that the user has.
func (f Frame) TaskTabs() map[view.TaskKind]string {
	all := f.MenuLinks()
	styles := f.TaskStyles()
	tabs := map[view.TaskKind]string{}
	for _, group := range f.Status.TaskGroups() {
		tabs[group.Kind] = f.Site.tabFor(all, cmp.Or(styles[group.Kind].Tab, "/"))
	}
	return tabs
}
