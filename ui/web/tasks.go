package web

import (
	"cmp"
	"fmt"
	"html/template"
	"net/url"
	"strings"

	"coop/crdt/member"
	"coop/node/desk"
	"coop/node/wish"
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

// TaskCard words a task. A kind without a case here is shown as its message, with a link to its subject.
func (f frame) TaskCard(task api.Task) taskCard {
	c := taskCard{Task: task, DismissLabel: f.say("Dismiss")}
	switch desk.TaskKind(task.Kind) {
	case desk.TaskRemoveDevice:
		c.Title = f.say("{0} can still act in your name", f.quote(task.Device.Name))
		c.Text = f.say("If this device was lost or stolen, remove it so that no one can use it to pay or vote as you.")
		c.Path = "/computer/lost?device=" + task.Device.Key.String()
		c.Action, c.DismissLabel = f.say("Remove device…"), f.say("I still have it")
	case desk.TaskPayExpense:
		c.Title = f.say("Pay {0} to {1}", task.Amounts[0], task.People[0])
		c.Text = f.say("Approved expense: {0}", f.quote(task.Budget.Purpose))
		c.Path = fmt.Sprintf("/treasury/pay?of=%s&line=%d", task.Budget.Proposal, task.Budget.Line)
		c.Action = f.say("Review and pay")
	case desk.TaskFinalBalance:
		who, balance := task.People[0], task.Amounts[0]
		c.Title = f.say("{0} still has a credit of {1}", who, balance)
		if owed, owes := strings.CutPrefix(balance.Amount, "-"); owes {
			c.Title = f.say("{0} still owes {1}", who, f.amount(owed, balance.Unit))
		}
		c.Text = f.say("They are no longer in the co-op. Contact them to agree how to settle the balance.")
		c.Path = "/money/statement?" + url.Values{"who": {who.ID.String()}, "unit": {balance.Unit}}.Encode()
		c.Action = f.say("View final statement")
		if f.Supports(member.Bookkeeping) {
			c.Path, c.Action = "/books/leavers#of-"+who.ID.String(), f.say("Settle the account")
		}
	case desk.TaskProposeMembers:
		c.Title = f.say("Propose membership for {0}", task.People)
		c.Text = f.say("Guests can post, comment and receive payments. They cannot vote, and they start without "+
			"credit. The members decide in a vote.") + " " +
			f.say("If the proposal passes, they get a vote and the members’ credit limit.")
		c.Action = f.say("Start the vote")
		if f.Status.Setup.Endorses {
			c.Title = f.say("Endorse {0} for membership", task.People)
			c.Text = f.say("In this co-op, endorsements make a guest a member. No vote is needed.")
			c.Path, c.Action = cmp.Or(subjectPath(task), peopleMenu), f.say("Review and endorse")
		}
	default:
		style := f.taskStyles()[desk.TaskKind(task.Kind)]
		c.Title, c.Path = isolated(f.Heading(task.What.Text)), subjectPath(task)+style.suffix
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

// proposeGuests opens one proposal to make members of the guests whom the task named, and leads to its vote.
func proposeGuests(v *visit) (string, error) {
	var w wish.OpenProposal
	err := v.readView(func(at *api.View) (err error) {
		w, err = at.MembersProposal(v.PostForm["who"])
		return err
	})
	if err != nil {
		return "", err
	}
	return v.signAndOpen("/decisions/", w)
}
