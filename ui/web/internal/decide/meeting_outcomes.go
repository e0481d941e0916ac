package decide

import (
	"html/template"
	"time"

	"coop/crdt/reason"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

func showOutcomes(v *api.View, r *kit.Visit) (kit.Page, error) {
	all, err := api.OutcomesR.Answer(v, api.OutcomesQ{Page: api.Page{After: r.Query("after")}})
	return kit.Page{Template: "outcomes", Title: "Outcomes", Data: all, Live: "outcomes"}, err
}

func showOutcome(v *api.View, r *kit.Visit) (kit.Page, error) {
	o, err := api.OutcomeR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return kit.Page{Template: "outcome", Title: "{0}", TitleArg: o.Title, Data: o, Live: "head reports"}, err
}

// outcomeOf returns the outcome that the page of a decision shows, or nil if it has not passed.
func outcomeOf(v *api.View, p api.Proposal) *api.Outcome {
	o, err := api.OutcomeR.Answer(v, api.IDQ{ID: p.ID.String()})
	if err != nil {
		return nil
	}
	return &o
}

func reportOutcome(v *kit.Visit) (string, error) {
	progress, ok := parse.Int[int](v.Typed("progress"))
	if !ok {
		return "", reason.New("outcome/progress")
	}
	w := wish.ReportOutcome{Proposal: v.PathValue("id"), Text: v.Typed("text"), Progress: &progress}
	if w.State = v.Typed("state"); w.State == "" && progress < 100 { // finished work needs no review
		w.Review = new(v.Typed("review"))
	}
	return v.Sign(w)
}

// OutcomeState words how far a decision has been carried out.
func (f meetingHelpers) OutcomeState(state string, progress int) template.HTML {
	return map[string]template.HTML{
		desk.OutcomePlanned: f.Say("Not started"), desk.OutcomeStarted: f.Say("{0}% done", progress),
		desk.OutcomeDone: f.Say("Carried out"), desk.OutcomeDropped: f.Say("Will not be carried out"),
	}[state]
}

// ReviewDay returns the day of an outcome's next review, which must have one.
func (meetingHelpers) ReviewDay(o api.Outcome) (time.Time, error) {
	return parse.Day(o.Review)
}
