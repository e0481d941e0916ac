package decide

import (
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

func showDiscussions(v *api.View, r *kit.Visit) (kit.Page, error) {
	page := api.Page{After: r.Query("after"), Limit: proposalsPerPage}
	all, err := api.DiscussionsR.Answer(v, api.DiscussionsQ{Page: page})
	return kit.Page{Template: "poll-discussions", Title: "Discussions", Data: all, Live: "discussions"}, err
}

func showDiscussion(v *api.View, r *kit.Visit) (kit.Page, error) {
	d, err := api.DiscussionR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return kit.Page{Template: "poll-discussion", Title: "{0}", TitleArg: d.Title, Data: d, Live: "comments"}, err
}

func startDiscussion(v *kit.Visit) (string, error) {
	return v.SignAndOpen("/discussions/", wish.StartDiscussion{Title: v.Typed("title"), Text: v.Typed("text")})
}
