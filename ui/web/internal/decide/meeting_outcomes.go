package decide

import (
	"html/template"
	"time"

	"coop/crdt/reason"
	"coop/internal/parse"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

func showOutcomes(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	all, err := decideapi.OutcomesRoute.Answer(pr, decideapi.OutcomesRequest{Page: api.Page{After: r.Query("after")}})
	return kit.Page{Template: "outcomes", Title: "Outcomes", Data: all, Live: "outcomes"}, err
}

func showOutcome(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	o, err := decideapi.OutcomeRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	return kit.Page{Template: "outcome", Title: "{0}", TitleArg: o.Title, Data: o, Live: "head reports"}, err
}

// outcomeOf returns the outcome that the page of a decision shows, or nil if it has not passed.
func outcomeOf(pr *api.Presenter, p decideapi.Proposal) *decideapi.Outcome {
	o, err := decideapi.OutcomeRoute.Answer(pr, api.IDRequest{ID: p.ID.String()})
	if err != nil {
		return nil
	}
	return &o
}

func reportOutcome(r *kit.Request) (string, error) {
	progress, ok := parse.Int[int](r.Typed("progress"))
	if !ok {
		return "", reason.New("outcome/progress")
	}
	cmd := decide.ReportOutcome{Proposal: r.PathValue("id"), Text: r.Typed("text"), Progress: &progress}
	if cmd.State = r.Typed("state"); cmd.State == "" && progress < 100 { // finished work needs no review
		cmd.Review = new(r.Typed("review"))
	}
	return r.Sign(cmd)
}

// OutcomeState words how far a decision has been carried out.
func (f meetingHelpers) OutcomeState(state string, progress int) template.HTML {
	return map[string]template.HTML{
		decide.OutcomePlanned: f.Say("Not started"), decide.OutcomeStarted: f.Say("{0}% done", progress),
		decide.OutcomeDone: f.Say("Carried out"), decide.OutcomeDropped: f.Say("Will not be carried out"),
	}[state]
}

// ReviewDay returns the day of an outcome's next review, which must have one.
func (meetingHelpers) ReviewDay(o decideapi.Outcome) (time.Time, error) {
	return parse.Day(o.Review)
}
