package web

import (
	"coop/node/wish"
	"coop/ui/api"
)

func showBudgetRounds(v *api.View, r *visit) (shown, error) {
	d, err := api.RoundsR.Answer(v, api.Page{After: r.URL.Query().Get("after")})
	return shown{file: "rounds", title: "Budget rounds", style: "funds", data: d}, err
}

func showBudgetRound(v *api.View, r *visit) (shown, error) {
	d, err := api.RoundR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return shown{file: "round", title: "Budget round", style: "funds", data: d}, err
}

func pledgeInRound(v *visit) (string, error) {
	w := wish.PledgeInRound{Round: v.PathValue("id")}
	for _, project := range v.PostForm["project"] {
		w.Pledges = append(w.Pledges, wish.ProjectPledge{Project: project, Amount: v.typed("pledge-" + project)})
	}
	_, err := v.do(w)
	if err == nil {
		v.did(v.say("Your pledges have been saved."))
	}
	return "", err
}

func proposeProject(v *visit) (string, error) {
	_, err := v.do(wish.ProposeProject{
		Round: v.PathValue("id"), Title: v.typed("title"), Target: v.typed("target"), Note: v.typed("note"),
	})
	return "", err
}

// WasIn is like [frame.Was] for a page with several forms. It returns before unless the action do was posted.
func (f frame) WasIn(do, field, before string) string {
	if f.form.Get("do") == do {
		return f.form.Get(field)
	}
	return before
}
