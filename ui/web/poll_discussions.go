package web

import (
	"coop/crdt/member"
	"coop/node/wish"
	"coop/ui/api"
)

func showDiscussions(v *api.View, r *visit) (pageResult, error) {
	if err := v.State.People.Need(member.ManagedPolls); err != nil {
		return pageResult{}, err
	}
	page := api.Page{After: r.query("after"), Limit: proposalsPerPage}
	all, err := api.DiscussionsR.Answer(v, api.DiscussionsQ{Page: page})
	return pageResult{file: "poll-discussions", title: "Discussions", data: all, live: "discussions"}, err
}

func showDiscussion(v *api.View, r *visit) (pageResult, error) {
	d, err := api.DiscussionR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "poll-discussion", title: "{0}", titleArg: d.Title, data: d, live: "comments"}, err
}

func startDiscussion(v *visit) (string, error) {
	return v.signAndOpen("/discussions/", wish.StartDiscussion{Title: v.typed("title"), Text: v.typed("text")})
}
