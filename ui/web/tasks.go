package web

import (
	"fmt"
	"html/template"

	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// taskSection is the part of Home that shows the tasks of one kind.
type taskSection struct {
	api.TaskGroup
	ID       string // of its heading
	Heading  template.HTML
	Summary  template.HTML // the line below the heading, if any
	MorePath string        // the page that lists the tasks for which there is no room, if any
}

// TaskSections returns the sections of Home. A kind of task without a case here gets the heading "To do".
func (f frame) TaskSections() (sections []taskSection) {
	for _, group := range f.Status.TaskGroups() {
		s, n := taskSection{TaskGroup: group, ID: "task-" + string(group.Kind)}, len(group.Tasks)
		switch group.Kind {
		case desk.TaskVote:
			s.ID, s.MorePath = "to-decide", "/decisions"
			s.Heading, s.Summary = f.say("To decide"), f.count("one vote", "{0} votes", n)
		case desk.TaskConfirm:
			s.ID, s.MorePath = "to-answer", "/money"
			s.Heading, s.Summary = f.say("To answer"), f.count("one payment", "{0} payments", n)
		case desk.TaskAdmit:
			s.ID, s.MorePath = "at-the-door", "/people"
			s.Heading, s.Summary = f.say("At the door"), f.count("one person", "{0} people", n)
		case desk.TaskSettle:
			s.ID, s.MorePath = "to-settle", "/offers?which=mine"
			s.Heading, s.Summary = f.say("To settle"), f.say("Changed in two ways at the same time")
		case desk.TaskRemoveDevice:
			s.Heading, s.MorePath = f.say("Lost a computer?"), "/computer"
		case desk.TaskPayExpense:
			s.Heading, s.MorePath = f.say("To pay"), "/treasury"
		case desk.TaskFinalBalance:
			s.Heading, s.MorePath = f.say("Final balances"), "/people"
		case desk.TaskProposeMembers:
			s.Heading = f.say("New guests")
		default:
			s.Heading = f.say("To do")
		}
		sections = append(sections, s)
	}
	return sections
}

// TaskLink returns the link to the page on which a task is done, or nil if it has no such subject.
func (f frame) TaskLink(task api.Task) *next {
	switch {
	case task.Budget != nil:
		path := fmt.Sprintf("/treasury/pay?of=%s&line=%d", task.Budget.Proposal, task.Budget.Line)
		return &next{path, f.say("Review and pay")}
	case task.Device != nil:
		return &next{"/computer#computers-h", f.say("Remove computer…")}
	case task.Proposal != nil:
		return &next{"/decisions/" + task.Proposal.ID.String(), f.say("View details")}
	case task.Payment != nil:
		return &next{"/payments/" + task.Payment.ID.String(), f.say("View details")}
	case task.Listing != nil:
		return &next{"/offers/" + task.Listing.ID.String(), f.say("View details")}
	case len(task.People) == 1:
		return &next{"/people/" + task.People[0].ID.String(), f.say("View details")}
	}
	return nil
}

func dismissTask(v *visit) (string, error) {
	_, err := api.Ask(v.Context(), v.inside.client, api.DismissTaskR, api.DismissQ{Key: v.typed("key")})
	return "", err
}

// proposeGuests opens one proposal to make members of the guests whom the task named, and leads to its vote.
func proposeGuests(v *visit) (string, error) {
	var w wish.OpenProposal
	err := v.see(func(at *api.View) (err error) {
		w, err = at.MembersProposal(v.PostForm["who"])
		return err
	})
	if err != nil {
		return "", err
	}
	made, err := v.do(w)
	return "/decisions/" + made.ID.String(), err
}
