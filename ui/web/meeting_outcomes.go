package web

import (
	"html/template"
	"strconv"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

func showOutcomes(v *api.View, r *visit) (pageResult, error) {
	all, err := api.OutcomesR.Answer(v, api.OutcomesQ{Page: api.Page{After: r.query("after")}})
	return pageResult{file: "outcomes", title: "Outcomes", data: all, live: "outcomes"}, err
}

func showOutcome(v *api.View, r *visit) (pageResult, error) {
	o, err := api.OutcomeR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "outcome", title: "{0}", titleArg: o.Title, data: o, live: "head reports"}, err
}

// outcomeOf returns the outcome that the page of a decision shows, or nil if it has not passed or the co-op's rules
// have no outcomes.
func outcomeOf(v *api.View, p api.Proposal) *api.Outcome {
	o, err := api.OutcomeR.Answer(v, api.IDQ{ID: p.ID.String()})
	if err != nil || !v.State.People.Has(member.Polls) {
		return nil
	}
	return &o
}

func reportOutcome(v *visit) (string, error) {
	progress, err := strconv.Atoi(v.typed("progress"))
	if err != nil {
		return "", reason.New("outcome/progress")
	}
	w := wish.ReportOutcome{Proposal: v.PathValue("id"), Text: v.typed("text"), Progress: &progress}
	if w.State = v.typed("state"); w.State == "" && progress < 100 { // finished work needs no review
		w.Review = new(v.typed("review"))
	}
	return v.sign(w)
}

// OutcomeState words how far a decision has been carried out.
func (f meetingHelpers) OutcomeState(state string, progress int) template.HTML {
	return map[string]template.HTML{
		desk.OutcomePlanned: f.say("Not started"), desk.OutcomeStarted: f.say("{0}% done", progress),
		desk.OutcomeDone: f.say("Carried out"), desk.OutcomeDropped: f.say("Will not be carried out"),
	}[state]
}

// ReviewDay returns the day of an outcome's next review, which must have one.
func (meetingHelpers) ReviewDay(o api.Outcome) (time.Time, error) {
	return time.ParseInLocation(time.DateOnly, o.Review, time.Local)
}
