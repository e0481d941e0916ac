package marketapi

import (
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// CommentsRequest requests the comments on one subject, earliest first.
	CommentsRequest struct {
		ID string `json:"id"`
		api.Page
	}

	// CommentsResponse is a page of comments.
	CommentsResponse struct {
		Comments []api.Comment `json:"comments"`
		Next     string        `json:"next,omitempty"`
	}
)

// ListComments returns a page of comments, without the limit per author.
func ListComments(pr *api.Presenter, q CommentsRequest) (out CommentsResponse, err error) {
	about, err := decide.FindSubject(pr.State, q.ID)
	if err != nil {
		return out, err
	}
	page, err := api.NewPager(q.Page, pr.CausalOrder, func(typed string) (history.Ref, error) {
		c, err := view.FindComment(pr.State, typed)
		ref, _ := pr.Coop.History().Find(c.ID)
		return ref, err
	})
	if err != nil {
		return out, err
	}
	for ref := range market.RefsOfComments(pr.View, about) {
		page.Offer(ref)
	}
	out.Comments, out.Next = api.ConvertPage(page, pr.CommentInThread, func(row api.Comment) record.ID {
		return row.ID
	})
	return out, nil
}

// GetComment returns one comment, with its text even if it is hidden.
func GetComment(pr *api.Presenter, q api.IDRequest) (api.Comment, error) {
	c, err := view.FindComment(pr.State, q.ID)
	if err != nil {
		return api.Comment{}, err
	}
	return pr.Comment(c), nil
}
