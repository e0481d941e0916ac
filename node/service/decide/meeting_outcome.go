package decide

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// The states of an outcome. The values appear in documents and in the JSON API.
const (
	OutcomePlanned = "planned"
	OutcomeStarted = "started"
	OutcomeDone    = "done"
	OutcomeDropped = "dropped"
)

// outcomeStates lists the states of an outcome.
var outcomeStates = []string{OutcomePlanned, OutcomeStarted, OutcomeDone, OutcomeDropped}

const (
	maxOutcomeReports = 20   // reports that are shown for one decision
	maxReadDocuments  = 5000 // reports or reactions that are visited for one subject
)

// Outcome is how far a passed proposal has been carried out.
type Outcome struct {
	Owners   []record.ID     // those who report on it: its assignees who are still here, or else its author
	Assigned bool            // whether the decision named the owners
	Reports  []OutcomeReport // newest first
}

// OutcomeReport is one report on a decision.
type OutcomeReport struct {
	ID       record.ID
	By       record.ID
	Created  time.Time
	Text     string
	State    string
	Progress int    // 0 to 100
	Review   string // the day of the next review as YYYY-MM-DD, or ""
}

// Current returns the newest report, or one that says that the work is planned.
func (o Outcome) Current() OutcomeReport {
	if len(o.Reports) == 0 {
		return OutcomeReport{State: OutcomePlanned}
	}
	return o.Reports[0]
}

// Finished reports whether the work is done or was dropped.
func (r OutcomeReport) Finished() bool { return r.State == OutcomeDone || r.State == OutcomeDropped }

// Due reports whether the day of the review has come by the local clock.
func (r OutcomeReport) Due(now time.Time) bool {
	return r.Review != "" && r.Review <= now.Local().Format(time.DateOnly)
}

// OutcomeOf returns the outcome of a passed proposal. Reports by anyone who never owned it are ignored.
func OutcomeOf(v *view.View, p proposal.Proposal) (o Outcome) {
	assignees := v.State.Meetings.Assignees(p.ID)
	o.Owners = slices.DeleteFunc(slices.Clone(assignees), func(id record.ID) bool {
		m, _ := v.State.People.Members.Get(id)
		return m.Gone()
	})
	if o.Assigned = len(o.Owners) > 0; !o.Assigned {
		o.Owners = []record.ID{p.Author}
	}
	for doc := range view.FirstOf(v.State.DocumentsAbout(meeting.OutcomeSchema, p.ID), maxReadDocuments) {
		if len(o.Reports) == maxOutcomeReports {
			break
		}
		by, _ := v.State.People.Person(doc.Owner)
		if slices.Contains(assignees, by.ID) || slices.Contains(o.Owners, by.ID) {
			o.Reports = append(o.Reports, outcomeReport(v, doc, by.ID))
		}
	}
	return o
}

// outcomeReport reads a report. No rule checks its values, so it replaces those that make no sense.
func outcomeReport(v *view.View, doc coop.Document, by record.ID) OutcomeReport {
	value, _ := v.Coop.Library().Value(doc.ID)
	r := OutcomeReport{
		ID: doc.ID, By: by, Created: time.UnixMilli(doc.Created), Text: value.Text("text"), State: OutcomePlanned,
		Progress: int(min(max(value.Int("progress"), 0), 100)),
	}
	if slices.Contains(outcomeStates, value.Text("state")) {
		r.State = value.Text("state")
	}
	if _, err := time.Parse(time.DateOnly, value.Text("review")); err == nil {
		r.Review = value.Text("review")
	}
	return r
}

// ownDecisions returns the passed proposals that the user made or that gave them work. Work is assigned only when a
// proposal passes.
func ownDecisions(v *view.View) []record.ID {
	all := v.State.Proposals.Proposals
	return view.Derive(v, "decisions by owner", all.Identity(), func() map[record.ID][]record.ID {
		byOwner := map[record.ID][]record.ID{}
		for id, p := range all.All() {
			if p.Status != proposal.StatusPassed {
				continue
			}
			byOwner[p.Author] = append(byOwner[p.Author], id)
			for _, who := range v.State.Meetings.Assignees(id) {
				if who != p.Author {
					byOwner[who] = append(byOwner[who], id)
				}
			}
		}
		return byOwner
	})[v.Me.ID]
}

// outcomeTasks asks the owner of a decision for a report when its review is due, and reminds an assignee of
// unfinished work that has no review date.
func outcomeTasks(v *view.View) (list view.TaskList) {
	for _, id := range ownDecisions(v) {
		p, _ := v.State.Proposals.Proposals.Get(id)
		o := OutcomeOf(v, p)
		var what *reason.Reason
		switch now := o.Current(); {
		case !slices.Contains(o.Owners, v.Me.ID):
			continue
		case now.Due(v.Now):
			what = reason.New("task/outcome-review", id)
		case o.Assigned && now.Review == "" && !now.Finished():
			what = reason.New("task/outcome-assigned", id)
		default:
			continue
		}
		key := view.DismissKey(TaskOutcome, []record.ID{id, o.Current().ID})
		list.Add(view.Task{What: what, Proposal: new(p), Dismiss: key})
	}
	return list
}

// readOutcome tells everyone that a decision was carried out or dropped.
func readOutcome(r *view.Notifier, n view.Notification) {
	doc, _ := r.State.Documents.Get(n.ID)
	p, ok := r.State.Proposals.Proposals.Get(doc.About)
	if !ok || doc.Schema != meeting.OutcomeSchema || p.Status != proposal.StatusPassed {
		return
	}
	switch now := OutcomeOf(r.View, p).Current(); {
	case now.ID != n.ID:
	case now.State == OutcomeDone:
		r.Notify(n, view.WhyAll, p.ID, reason.New("news/outcome-done", n.By, p.ID))
	case now.State == OutcomeDropped:
		r.Notify(n, view.WhyAll, p.ID, reason.New("news/outcome-dropped", n.By, p.ID))
	}
}
