package outbox

import (
	"fmt"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/node/service/work"
	"coop/node/view"
)

// keepVisit stores the hours of a visit, unless they are another worker's.
func (b *Box) keepVisit(v *view.View, cmd work.RecordVisit, form string) (kept bool, err error) {
	if cmd.Who != "" && cmd.Who != v.Me.ID.String() {
		return false, nil
	}
	visit, err := cmd.Find(v)
	if err != nil {
		return false, err
	}
	// A prefix could become ambiguous, and a date that is left out would mean another day tomorrow.
	cmd.JobVisit = work.JobVisit{Job: visit.Job.ID.String(), Date: visit.Date.String()}
	e := newEntry(v, visit.Job.ID)
	e.Day = cmd.Date
	e.Visit = &cmd
	e.Form = form
	e.Terms = visitTerms(visit)
	e.Previous = recordedHours(v, visit, v.Me.ID)
	return true, b.add(v, e)
}

// checkVisit returns the reason why the hours of a visit must not be signed without asking, or nil.
func (e Entry) checkVisit(v *view.View) error {
	visit, err := e.Visit.Find(v)
	switch {
	case err != nil:
		return err
	case recordedHours(v, visit, e.Account) != e.Previous:
		return reason.New("outbox/hours-changed")
	case visitTerms(visit) != e.Terms:
		return reason.New("outbox/visit-changed")
	}
	return nil
}

// visitTerms describes what the recorded hours take from a visit's plan.
func visitTerms(visit client.Visit) string {
	return fmt.Sprintf("%s for %d", visit.Day, work.VisitMinutes(visit))
}

// recordedHours describes a worker's hours for a visit, or returns "" if none count.
func recordedHours(v *view.View, visit client.Visit, worker record.ID) string {
	e, recorded := v.State.Hours.OfVisit(worker, visit.Job.ID, visit.Date)
	if !recorded || !e.Status.Active() {
		return ""
	}
	return fmt.Sprint(e.Minutes)
}
