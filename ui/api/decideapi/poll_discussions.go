package decideapi

import (
	"slices"
	"strings"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/decide"
	"coop/ui/api"
)

type (
	// Discussion is a discussion that belongs to no proposal or draft.
	Discussion struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		Text  string    `json:"text"`
		// the comment that holds the title and the text. It has the same id, and is edited and erased like any other
		Opening      api.Comment   `json:"opening"`
		Comments     []api.Comment `json:"comments,omitempty"`      // only when one discussion is requested
		MoreComments int           `json:"more_comments,omitempty"` // how many are left out
	}
	// DiscussionsRequest requests a page of discussions, newest first.
	DiscussionsRequest struct{ api.Page }
	// DiscussionsResponse is a page of discussions.
	DiscussionsResponse struct {
		Discussions []Discussion `json:"discussions"`
		Next        string       `json:"next,omitempty"`
	}
)

func describeDiscussion(pr *api.Presenter, c listing.Comment) Discussion {
	ref, _ := pr.Coop.History().Find(c.ID)
	out := Discussion{ID: c.ID, Title: decide.DiscussionTitle(pr.State, c), Opening: pr.CommentInThread(ref)}
	out.Text = strings.TrimSpace(strings.TrimPrefix(out.Opening.Text, out.Title))
	return out
}

func listDiscussions(pr *api.Presenter, q DiscussionsRequest) (out DiscussionsResponse, err error) {
	refOf := func(c listing.Comment) history.Ref {
		ref, _ := pr.Coop.History().Find(c.ID)
		return ref
	}
	page, err := api.NewPager(q.Page, func(a, b listing.Comment) int { return pr.CausalOrder(refOf(b), refOf(a)) },
		api.FindIn(pr, decide.FindDiscussion))
	if err != nil {
		return out, err
	}
	for c := range pr.State.CommentsAbout(pr.State.People.Coop) {
		if !c.Withdrawn && !pr.IsHidden(c.ID, c.Owner) {
			page.Offer(c)
		}
	}
	show := func(c listing.Comment) Discussion { return describeDiscussion(pr, c) }
	out.Discussions, out.Next = api.ConvertPage(page, show, func(row Discussion) record.ID { return row.ID })
	return out, nil
}

func getDiscussion(pr *api.Presenter, q api.IDRequest) (Discussion, error) {
	c, err := decide.FindDiscussion(pr.State, q.ID)
	if err != nil {
		return Discussion{}, err
	}
	out := describeDiscussion(pr, c)
	out.Comments, out.MoreComments = pr.Comments(c.ID)
	out.Comments = slices.DeleteFunc(out.Comments, func(other api.Comment) bool { return other.ID == c.ID })
	return out, nil
}

// CommentsOn returns the comments on some subjects in causal order, but only each author's latest
// [api.MaxCommentsPerAuthor].
func CommentsOn(pr *api.Presenter, subjects ...record.ID) []api.Comment {
	comments, _ := pr.Comments(subjects...)
	return comments
}
