package decideapi

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// Outcome is how far a passed proposal has been carried out.
	Outcome struct {
		Proposal record.ID        `json:"proposal"`
		Title    string           `json:"title"`
		Owners   []api.Who        `json:"owners"`           // those who report on it
		Tasks    []*api.Localized `json:"tasks,omitempty"`  // the work that it assigned
		State    string           `json:"state"`            // planned, started, done or dropped
		Progress int              `json:"progress"`         // 0 to 100
		Review   string           `json:"review,omitempty"` // the day of the next review, as YYYY-MM-DD
		Due      bool             `json:"due,omitempty"`    // whether that day has come
		Mine     bool             `json:"mine"`             // whether the user can report on it
		Reports  []OutcomeReport  `json:"reports"`          // the latest 20, newest first
	}

	// OutcomeReport is one report on a decision.
	OutcomeReport struct {
		ID       record.ID `json:"id"`
		Author   api.Who   `json:"author"`
		Time     time.Time `json:"time"`
		Text     string    `json:"text,omitempty"`
		State    string    `json:"state"`
		Progress int       `json:"progress"`
	}

	// OutcomesRequest requests a page of outcomes.
	OutcomesRequest struct{ api.Page }

	// OutcomesResponse is a page of outcomes.
	OutcomesResponse struct {
		Outcomes []Outcome `json:"outcomes"`
		Next     string    `json:"next,omitempty"`
	}
)

// decidedProposal is a passed proposal with its outcome.
type decidedProposal struct {
	proposal.Proposal
	outcome decide.Outcome
}

func findDecided(pr *api.Presenter, typed string) (decidedProposal, error) {
	p, err := view.FindProposal(pr.State, typed)
	if err == nil && p.Status != proposal.StatusPassed {
		err = reason.New("outcome/not-passed")
	}
	return decidedProposal{p, decide.OutcomeOf(pr.View, p)}, err
}

func getOutcome(pr *api.Presenter, q api.IDRequest) (Outcome, error) {
	d, err := findDecided(pr, q.ID)
	if err != nil {
		return Outcome{}, err
	}
	return decidedOutcome(pr, d), nil
}

func listOutcomes(pr *api.Presenter, q OutcomesRequest) (out OutcomesResponse, err error) {
	finished := func(d decidedProposal) int {
		if d.outcome.Current().Finished() {
			return 1
		}
		return 0
	}
	page, err := api.NewPager(q.Page, func(a, b decidedProposal) int {
		return cmp.Or(finished(a)-finished(b), cmp.Compare(b.Opened, a.Opened), a.ID.Compare(b.ID))
	}, func(typed string) (decidedProposal, error) { return findDecided(pr, typed) })
	if err != nil {
		return out, err
	}
	for _, p := range pr.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusPassed {
			continue
		}
		if o := decide.OutcomeOf(pr.View, p); len(o.Reports) > 0 || len(pr.State.Meetings.Assignees(p.ID)) > 0 {
			page.Offer(decidedProposal{p, o})
		}
	}
	out.Outcomes, out.Next = api.ConvertPage(page, func(d decidedProposal) Outcome { return decidedOutcome(pr, d) },
		func(row Outcome) record.ID { return row.Proposal })
	return out, nil
}

func decidedOutcome(pr *api.Presenter, d decidedProposal) Outcome {
	now := d.outcome.Current()
	out := Outcome{
		Proposal: d.ID, Title: d.Title, Owners: pr.Whos(d.outcome.Owners), State: now.State, Progress: now.Progress,
		Review: now.Review, Due: now.Due(pr.Now), Reports: []OutcomeReport{},
		Mine: slices.Contains(d.outcome.Owners, pr.Me.ID),
	}
	for _, e := range d.Effects {
		if e.Kind == proposal.EffectTask && slices.Contains(pr.State.Meetings.Assignees(d.ID), e.Member) {
			out.Tasks = append(out.Tasks, pr.Localize(e.Says(pr.State.Ledger)))
		}
	}
	for _, r := range d.outcome.Reports {
		out.Reports = append(out.Reports, OutcomeReport{
			ID: r.ID, Author: pr.Who(r.By), Time: r.Created.UTC(), Text: r.Text, State: r.State, Progress: r.Progress,
		})
	}
	return out
}
