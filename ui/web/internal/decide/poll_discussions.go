package decide

import (
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

func showDiscussions(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	page := api.Page{After: r.Query("after"), Limit: proposalsPerPage}
	all, err := decideapi.DiscussionsRoute.Answer(pr, decideapi.DiscussionsRequest{Page: page})
	return kit.Page{Template: "poll-discussions", Title: "Discussions", Data: all, Live: "discussions"}, err
}

// discussionPage shows a discussion's opening text beside its thread.
type discussionPage struct {
	decideapi.Discussion
	Thread  *threadView
	Carried bool // whether its text became that of the first vote
}

// CurrentRounds returns the open votes, or else the last one.
func (d discussionPage) CurrentRounds() []*round {
	open := d.Thread.Open()
	last := d.Thread.Latest()
	if open == nil && last != nil {
		return []*round{last}
	}
	return open
}

func showDiscussion(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	discussion, err := decideapi.DiscussionRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if err != nil {
		return kit.Page{}, err
	}
	d := discussionPage{Discussion: discussion, Thread: newThreadView(pr, discussion.ID)}
	d.Carried = d.Text != "" && d.Thread.beganWith(pr, d.Text)
	return kit.Page{Template: "poll-discussion", Title: "{0}", TitleArg: d.Title, Data: d, Style: "polls",
		Live: "head current comments"}, nil
}

func startDiscussion(r *kit.Request) (string, error) {
	return r.SignAndOpen("/discussions/", decide.StartDiscussion{Title: r.Typed("title"), Text: r.Typed("text")})
}
