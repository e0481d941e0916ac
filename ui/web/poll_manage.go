package web

import (
	"slices"

	"coop/crdt/member"
	"coop/node/wish"
	"coop/ui/api"
)

// managePage lets an author change an open poll, and anyone save it as a template.
type managePage struct {
	api.Proposal
	Candidates []api.Who // who could be added, if the options are people
	OfPeople   bool
}

func showManagement(v *api.View, r *visit) (out pageResult, err error) {
	if err := v.State.People.Need(member.ManagedPolls); err != nil {
		return out, err
	}
	var p managePage
	if p.Proposal, _, err = v.AbridgedProposal(api.IDQ{ID: r.PathValue("id")}, 0); err != nil {
		return out, err
	}
	if p.OfPeople = p.Mine != nil && p.Mine.AddOption && p.Poll.Options[0].Person != nil; p.OfPeople {
		p.Candidates, err = fullMembers(v)
		p.Candidates = slices.DeleteFunc(p.Candidates, func(who api.Who) bool {
			stands := func(o api.PollOption) bool { return o.Person != nil && o.Person.ID == who.ID }
			return slices.ContainsFunc(p.Poll.Options, stands)
		})
	}
	return pageResult{file: "poll-manage", title: "Manage vote", style: "polls", data: p}, err
}

// changePoll executes a command, and returns to the poll's page.
func (v *visit) changePoll(w wish.Wish) (string, error) {
	_, err := v.do(w)
	return "/decisions/" + v.PathValue("id"), err
}

func extendPoll(v *visit) (string, error) {
	w, err := decodeForm[wish.ExtendProposal](v, "proposal")
	if err != nil {
		return "", err
	}
	return v.changePoll(w)
}

func withdrawPoll(v *visit) (string, error) {
	return v.changePoll(wish.WithdrawPoll{Proposal: v.PathValue("id"), Note: v.typed("note")})
}

func remindVoters(v *visit) (string, error) {
	return v.changePoll(wish.RemindVoters{Proposal: v.PathValue("id")})
}

func addPollOption(v *visit) (string, error) {
	w := wish.AddOption{Proposal: v.PathValue("id")}
	if posted := v.pollOptions(); len(posted) > 0 {
		w.Text, w.When, w.Person = posted[0].Text, posted[0].When, posted[0].Person
	}
	return v.changePoll(w)
}

func secondChange(v *visit) (string, error) {
	cancel := v.PostForm.Has("cancel")
	return v.sign(wish.SecondChange{Proposal: v.PathValue("id"), Request: v.typed("request"), Cancel: cancel})
}

func meetAsPolled(v *visit) (string, error) {
	return v.signAndOpen("/meetings/", wish.MeetAsPolled{Proposal: v.PathValue("id"), Time: v.typed("time")})
}

// NeedsMeeting reports whether more than a third of the members cannot vote in the app.
func (d decisionPage) NeedsMeeting() bool {
	return d.Poll.Meeting == nil && 2*d.Poll.WithoutDevice > d.Electorate
}
