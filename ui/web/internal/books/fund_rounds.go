package books

import (
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

func showBudgetRounds(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, err := booksapi.RoundsRoute.Answer(pr, api.Page{After: r.Query("after")})
	return kit.Page{Template: "rounds", Title: "Budget rounds", Style: "funds", Data: d}, err
}

func showBudgetRound(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, err := booksapi.RoundRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	return kit.Page{Template: "round", Title: "Budget round", Style: "funds", Data: d}, err
}

func pledgeInRound(r *kit.Request) (string, error) {
	cmd := payments.PledgeInRound{Round: r.PathValue("id")}
	for _, project := range r.PostForm["project"] {
		cmd.Pledges = append(cmd.Pledges,
			payments.ProjectPledge{Project: project, Amount: r.Typed("pledge-" + project)})
	}
	return r.SignAndConfirm(cmd, r.Say("Your pledges have been saved."), "")
}
