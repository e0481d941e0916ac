package books

import (
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

func showBudgetRounds(v *api.View, r *kit.Visit) (kit.Page, error) {
	d, err := api.RoundsR.Answer(v, api.Page{After: r.Query("after")})
	return kit.Page{Template: "rounds", Title: "Budget rounds", Style: "funds", Data: d}, err
}

func showBudgetRound(v *api.View, r *kit.Visit) (kit.Page, error) {
	d, err := api.RoundR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return kit.Page{Template: "round", Title: "Budget round", Style: "funds", Data: d}, err
}

func pledgeInRound(v *kit.Visit) (string, error) {
	w := wish.PledgeInRound{Round: v.PathValue("id")}
	for _, project := range v.PostForm["project"] {
		w.Pledges = append(w.Pledges, wish.ProjectPledge{Project: project, Amount: v.Typed("pledge-" + project)})
	}
	return v.SignAndConfirm(w, v.Say("Your pledges have been saved."), "")
}
