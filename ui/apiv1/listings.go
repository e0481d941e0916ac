package apiv1

import (
	"context"
	"net/http"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

type (
	listing struct {
		ID       record.ID  `json:"id"`
		Kind     string     `json:"kind"`
		Status   string     `json:"status"`
		Title    string     `json:"title"`
		Text     string     `json:"text"`
		Category string     `json:"category"`
		Tags     []string   `json:"tags"`
		Price    string     `json:"price"`
		Quantity string     `json:"quantity"`
		Place    string     `json:"place"`
		Expires  *time.Time `json:"expires"`
		Owner    string     `json:"owner"`
		Mine     bool       `json:"mine"`
		Comments []comment  `json:"comments,omitempty"`
	}
	listingList struct {
		Listings []listing `json:"listings"`
	}
	comment struct {
		ID     record.ID `json:"id"`
		Author string    `json:"author"`
		Text   string    `json:"text"`
	}
	document struct {
		ID        record.ID `json:"id"`
		Automerge []byte    `json:"automerge"`
	}
)

// Listing is the [Query] for one listing with all its comments.
func Listing(ctx context.Context, c *api.Client, id string) (any, error) {
	l, err := api.Ask(ctx, c, api.ListingR, api.IDQ{ID: id})
	if err == nil && l.MoreComments > 0 {
		l.Comments, err = allComments(ctx, c, l.ID)
	}
	return converting(convertListing)(l, err)
}

func allComments(ctx context.Context, c *api.Client, about record.ID) ([]api.Comment, error) {
	all, err := allPages(ctx, c, api.CommentsR, api.CommentsQ{ID: about.String()})
	return all.Comments, err
}

func findListings(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
	in := r.URL.Query()
	q := api.ListingsQ{
		Search: in.Get("search"), Category: in.Get("category"), Mine: in.Get("mine") != "", All: in.Get("all") != "",
	}
	return converting(convertListingList)(allPages(ctx, c, api.ListingsR, q))
}

func convertListing(l api.Listing) listing {
	return listing{
		l.ID, l.Kind, l.Status, l.Title, l.Text, l.Category, orEmpty(l.Tags), l.Price, l.Quantity, l.Place, l.Expires,
		name(l.Owner), l.Mine, each(l.Comments, convertComment),
	}
}

func convertListingList(a api.ListingsA) listingList {
	return listingList{each(a.Listings, convertListing)}
}

func convertComment(c api.Comment) comment { return comment{c.ID, name(c.Author), c.Text} }

func convertDocument(a api.DocumentA) document { return document{a.ID, a.Automerge} }
