package web

import (
	"coop/node/wish"
	"coop/ui/api"
)

func showBudgetRounds(v *api.View, r *visit) (pageResult, error) {
	d, err := api.RoundsR.Answer(v, api.Page{After: r.query("after")})
	return pageResult{file: "rounds", title: "Budget rounds", style: "funds", data: d}, err
}

func showBudgetRound(v *api.View, r *visit) (pageResult, error) {
	d, err := api.RoundR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "round", title: "Budget round", style: "funds", data: d}, err
}

func pledgeInRound(v *visit) (string, error) {
	w := wish.PledgeInRound{Round: v.PathValue("id")}
	for _, project := range v.PostForm["project"] {
		w.Pledges = append(w.Pledges, wish.ProjectPledge{Project: project, Amount: v.typed("pledge-" + project)})
	}
	return v.signAndConfirm(w, v.say("Your pledges have been saved."), "")
}
