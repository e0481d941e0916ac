package booksapi

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/node/service/payments"
	"coop/ui/api"
)

type (
	// RoundsResponse is a page of budget rounds, without their projects.
	RoundsResponse struct {
		Rounds []BudgetRound `json:"rounds"`
		Next   string        `json:"next,omitempty"`
	}

	// BudgetRound is a budget that the members divide among projects.
	BudgetRound struct {
		ID        record.ID      `json:"id"`
		Title     string         `json:"title"`
		Fund      api.Who        `json:"fund"`
		Amount    string         `json:"amount"`
		Unit      string         `json:"unit"`
		ClosesAt  time.Time      `json:"closes_at"`
		Status    string         `json:"status"`  // open or closed
		Committed bool           `json:"minuted"` // whether its status is committed
		Awarded   string         `json:"awarded"` // what went to projects when it closed
		Decision  *api.Decision  `json:"decision,omitempty"`
		Allowance string         `json:"allowance,omitempty"` // the user's, if they take part
		Left      string         `json:"left,omitempty"`      // the part of it that they have not pledged
		Projects  []RoundProject `json:"projects,omitempty"`  // oldest first
	}

	// RoundProject is something that a member proposes to pay for in a budget round.
	RoundProject struct {
		ID      record.ID     `json:"id"`
		By      api.Who       `json:"by"`
		Title   string        `json:"title"`
		Note    string        `json:"note,omitempty"`
		Target  string        `json:"target"`
		Pledged string        `json:"pledged"`
		Reached bool          `json:"reached"`        // whether the pledges reach the target
		Mine    string        `json:"mine,omitempty"` // the user's pledge
		Pledges []RoundPledge `json:"pledges"`        // by name
		Fund    *record.ID    `json:"fund,omitempty"` // the fund that it received
	}

	// RoundPledge is one member's pledge to a project.
	RoundPledge struct {
		Who    api.Who `json:"who"`
		Amount string  `json:"amount"`
	}
)

func listRounds(pr *api.Presenter, q api.Page) (RoundsResponse, error) {
	rows, next, err := api.PageByRank(pr, q, pr.State.Funds.AllRounds(), payments.FindRound,
		func(r fund.Round) (int64, record.ID) { return r.Rank, r.ID },
		func(r fund.Round) BudgetRound { return describeBudgetRound(pr, r) })
	return RoundsResponse{Rounds: rows, Next: next}, err
}

func describeBudgetRound(pr *api.Presenter, r fund.Round) BudgetRound {
	committed, known := pr.State.Committed.Funds.Rounds.Get(r.ID)
	out := BudgetRound{
		ID: r.ID, Title: r.Title, Fund: pr.Who(r.Fund), Amount: pr.FormatAmount(r.Amount, r.Unit), Unit: r.Unit,
		ClosesAt: time.UnixMilli(r.ClosesAt).UTC(), Status: "open", Committed: known && committed.Closed == r.Closed,
		Awarded: pr.FormatAmount(r.Awarded, r.Unit), Decision: pr.Decision(r.Decision),
	}
	if r.Closed {
		out.Status = "closed"
	}
	if a, ok := pr.State.Funds.Allowances.Get(fund.PersonKey{Of: r.ID, Person: pr.Me.ID}); ok && pr.Me.Full() {
		out.Allowance, out.Left = pr.FormatAmount(a.Amount, r.Unit), pr.FormatAmount(a.Amount-a.Pledged(), r.Unit)
	}
	return out
}

func getRound(pr *api.Presenter, q api.IDRequest) (BudgetRound, error) {
	r, err := payments.FindRound(pr.State, q.ID)
	if err != nil {
		return BudgetRound{}, err
	}
	pledges := map[record.ID][]RoundPledge{}
	for who, a := range pr.State.Funds.AllowancesOf(r.ID) {
		for _, p := range a.Pledges {
			pledges[p.Project] = append(pledges[p.Project], RoundPledge{pr.Who(who), pr.FormatAmount(p.Amount, r.Unit)})
		}
	}
	out := describeBudgetRound(pr, r)
	for p := range pr.State.Funds.ProjectsOf(r.ID) {
		project := RoundProject{
			ID: p.ID, By: pr.Who(p.By), Title: p.Title, Note: p.Text, Target: pr.FormatAmount(p.Target, r.Unit),
			Pledged: pr.FormatAmount(p.Pledged, r.Unit), Reached: p.Pledged >= p.Target, Fund: api.OptionalID(p.Fund),
			Pledges: append([]RoundPledge{}, pledges[p.ID]...),
		}
		slices.SortStableFunc(project.Pledges, func(a, b RoundPledge) int { return api.CompareNames(a.Who, b.Who) })
		if i := slices.IndexFunc(project.Pledges, func(p RoundPledge) bool { return p.Who.ID == pr.Me.ID }); i >= 0 {
			project.Mine = project.Pledges[i].Amount
		}
		out.Projects = append(out.Projects, project)
	}
	return out, nil
}
