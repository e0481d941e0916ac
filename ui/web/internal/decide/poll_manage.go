package decide

import (
	"slices"

	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// managePage lets an author change an open poll, and anyone save it as a template.
type managePage struct {
	api.Proposal
	Candidates []api.Who // who could be added, if the options are people
	OfPeople   bool
	MayRetitle bool
}

func showManagement(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	var p managePage
	if p.Proposal, _, err = v.AbridgedProposal(api.IDQ{ID: r.PathValue("id")}, 0); err != nil {
		return out, err
	}
	stored, _ := v.State.Proposals.Proposals.Get(p.ID)
	p.MayRetitle = v.CheckRetitle(stored) == nil
	if p.OfPeople = p.Mine != nil && p.Mine.AddOption && p.Poll.Options[0].Person != nil; p.OfPeople {
		p.Candidates, err = shared.FullMembers(v)
		p.Candidates = slices.DeleteFunc(p.Candidates, func(who api.Who) bool {
			stands := func(o api.PollOption) bool { return o.Person != nil && o.Person.ID == who.ID }
			return slices.ContainsFunc(p.Poll.Options, stands)
		})
	}
	return kit.Page{Template: "poll-manage", Title: "Manage vote", Style: "polls", Data: p}, err
}

// changePoll executes a command, and returns to the poll's page.
func changePoll(v *kit.Visit, w wish.Wish) (string, error) {
	_, err := v.Do(w)
	return "/decisions/" + v.PathValue("id"), err
}

func extendPoll(v *kit.Visit) (string, error) {
	w, err := kit.DecodeForm[wish.ExtendProposal](v, "proposal")
	if err != nil {
		return "", err
	}
	return changePoll(v, w)
}

func withdrawPoll(v *kit.Visit) (string, error) {
	return changePoll(v, wish.WithdrawPoll{Proposal: v.PathValue("id"), Note: v.Typed("note")})
}

func retitlePoll(v *kit.Visit) (string, error) {
	w := wish.CorrectTitle{Proposal: v.PathValue("id"), Title: v.Typed("title"), Restart: v.Typed("restart") != ""}
	return v.SignAndOpen("/decisions/", w)
}

func remindVoters(v *kit.Visit) (string, error) {
	return changePoll(v, wish.RemindVoters{Proposal: v.PathValue("id")})
}

func addPollOption(v *kit.Visit) (string, error) {
	w := wish.AddOption{Proposal: v.PathValue("id")}
	if posted := pollOptions(v); len(posted) > 0 {
		w.Text = posted[0].Text
		w.When = posted[0].When
		w.Person = posted[0].Person
	}
	return changePoll(v, w)
}

func secondChange(v *kit.Visit) (string, error) {
	cancel := v.PostForm.Has("cancel")
	return v.Sign(wish.SecondChange{Proposal: v.PathValue("id"), Request: v.Typed("request"), Cancel: cancel})
}

// NeedsMeeting reports whether more than a third of the members cannot vote in the app.
func (d decisionPage) NeedsMeeting() bool {
	return d.Poll.Meeting == nil && 2*d.Poll.WithoutDevice > d.Electorate
}
