package decide

import (
	"slices"

	"coop/node/command"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// managePage lets an author change an open poll, and anyone save it as a template.
type managePage struct {
	decideapi.Proposal
	Candidates []api.Who // who could be added, if the options are people
	OfPeople   bool
	MayRetitle bool
}

func showManagement(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var p managePage
	if p.Proposal, _, err = decideapi.AbridgedProposal(pr, api.IDRequest{ID: r.PathValue("id")}, 0); err != nil {
		return out, err
	}
	stored, _ := pr.State.Proposals.Proposals.Get(p.ID)
	p.MayRetitle = decide.CheckRetitle(pr.View, stored) == nil
	if p.OfPeople = p.Mine != nil && p.Mine.AddOption && p.Poll.Options[0].Person != nil; p.OfPeople {
		p.Candidates, err = shared.FullMembers(pr)
		p.Candidates = slices.DeleteFunc(p.Candidates, func(who api.Who) bool {
			stands := func(o decideapi.PollOption) bool { return o.Person != nil && o.Person.ID == who.ID }
			return slices.ContainsFunc(p.Poll.Options, stands)
		})
	}
	return kit.Page{Template: "poll-manage", Title: "Manage vote", Style: "polls", Data: p}, err
}

// changePoll executes a command, and returns to the poll's page.
func changePoll(r *kit.Request, cmd command.Command) (string, error) {
	_, err := r.Do(cmd)
	return "/decisions/" + r.PathValue("id"), err
}

func extendPoll(r *kit.Request) (string, error) {
	cmd, err := kit.DecodeForm[decide.ExtendProposal](r, "proposal")
	if err != nil {
		return "", err
	}
	return changePoll(r, cmd)
}

func withdrawPoll(r *kit.Request) (string, error) {
	return changePoll(r, decide.WithdrawPoll{Proposal: r.PathValue("id"), Note: r.Typed("note")})
}

func retitlePoll(r *kit.Request) (string, error) {
	cmd := decide.CorrectTitle{Proposal: r.PathValue("id"), Title: r.Typed("title"), Restart: r.Typed("restart") != ""}
	return r.SignAndOpen("/decisions/", cmd)
}

func remindVoters(r *kit.Request) (string, error) {
	return changePoll(r, decide.RemindVoters{Proposal: r.PathValue("id")})
}

func addPollOption(r *kit.Request) (string, error) {
	cmd := decide.AddOption{Proposal: r.PathValue("id")}
	if posted := pollOptions(r); len(posted) > 0 {
		cmd.Text = posted[0].Text
		cmd.When = posted[0].When
		cmd.Person = posted[0].Person
	}
	return changePoll(r, cmd)
}

func secondChange(r *kit.Request) (string, error) {
	cancel := r.PostForm.Has("cancel")
	return r.Sign(decide.SecondChange{Proposal: r.PathValue("id"), Request: r.Typed("request"), Cancel: cancel})
}

// NeedsMeeting reports whether more than a third of the members cannot vote in the app.
func (d decisionPage) NeedsMeeting() bool {
	return d.Poll.Meeting == nil && 2*d.Poll.WithoutDevice > d.Electorate
}
