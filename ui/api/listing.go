package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/outside"
	"coop/node/service/market"
	"coop/node/view"
)

type (
	// Listing is an offer or a need.
	Listing struct {
		ID       record.ID  `json:"id"`
		Kind     string     `json:"kind"` // offer or need
		Status   string     `json:"status"`
		Over     bool       `json:"over,omitempty"` // whether it is closed, has expired or has otherwise ended
		Title    string     `json:"title"`
		Text     string     `json:"text,omitempty"`
		Category string     `json:"category,omitempty"`
		Tags     []string   `json:"tags,omitempty"`
		Price    string     `json:"price,omitempty"`
		Quantity string     `json:"quantity,omitempty"`
		Place    string     `json:"place,omitempty"`
		Code     string     `json:"code,omitempty"` // the product code in its price list
		List     string     `json:"list,omitempty"` // the name of its price list
		Photos   []Photo    `json:"photos,omitempty"`
		Made     *time.Time `json:"made,omitempty"` // when it was created, by its author's clock
		Expires  *time.Time `json:"expires,omitempty"`
		Owner    Who        `json:"owner"`
		Mine     bool       `json:"mine"`
		Hidden   *Hidden    `json:"hidden,omitempty"`
		Erasing  bool       `json:"erasing,omitempty"` // whether an erasure of it waits to be committed
		Apart    []Apart    `json:"apart,omitempty"`   // conflicting edits
		Comments []Comment  `json:"comments,omitempty"`
		// comments left out because their author wrote more than 100
		MoreComments int `json:"more_comments,omitempty"`

		Public bool `json:"public,omitempty"` // whether its owner has published it in the storefront

		For *Who `json:"for,omitempty"` // the member for whom its owner posted it; one of its tags says so

		MayTakeOver bool       `json:"may_take_over,omitempty"` // whether the user can edit it, which posts a copy
		ReplacedBy  *record.ID `json:"replaced_by,omitempty"`   // the copy that has taken its place

		Shared  bool   `json:"shared,omitempty"`  // whether its owner shares it with the network
		Address string `json:"address,omitempty"` // whom to pay, if it is from another co-op

		Delivery Delivery `json:"delivery,omitzero"`
	}

	// Apart is a field or a passage with conflicting concurrent edits. Until it is edited again, a field shows one
	// value and a text shows both.
	Apart struct {
		Field  string `json:"field"`
		Values []Put  `json:"values"`
	}

	// Put is one of the conflicting values, with the edit that wrote it.
	Put struct {
		Value string `json:"value"` // empty if the edit cleared it
		Edit
	}

	// Hidden says who hid a listing or a comment.
	Hidden struct {
		Here bool       `json:"here,omitempty"` // whether the user hid it on this computer
		By   *Who       `json:"by,omitempty"`   // the moderator who hid it for everyone
		Time *time.Time `json:"time,omitempty"` // when, by the moderator's clock
		Act  *record.ID `json:"act,omitempty"`  // the moderator's record
		Why  string     `json:"why,omitempty"`  // the moderator's reason
	}
)

type (
	// ListingsRequest filters and sorts listings.
	ListingsRequest struct {
		Search   string `json:"search,omitempty"`   // words that must all occur in it
		Kind     string `json:"kind,omitempty"`     // offer or need
		Category string `json:"category,omitempty"` // compared without case and accents
		Tag      string `json:"tag,omitempty"`
		Owner    string `json:"owner,omitempty"`  // a name or an ID prefix
		Mine     bool   `json:"mine,omitempty"`   // only the user's
		All      bool   `json:"all,omitempty"`    // include closed and expired listings
		Over     bool   `json:"over,omitempty"`   // only closed and expired listings
		Hidden   bool   `json:"hidden,omitempty"` // include hidden listings
		Page
		Sort string `json:"sort,omitempty"` // title (the default), newest or price
	}
	// ListingsResponse is a page of listings.
	ListingsResponse struct {
		Listings []Listing `json:"listings"`
		Next     string    `json:"next,omitempty"`

		Incomplete *Localized `json:"incomplete,omitempty"` // set if a search may miss records that are still arriving
	}
	// HideRequest hides a listing or a comment on this computer.
	HideRequest struct {
		ID   string `json:"id"`
		Show bool   `json:"show,omitempty"` // show it again instead
	}
)

// maxSpellingSources bounds the listings that [Presenter.Nearest] reads. In the order of their IDs, they are a fair
// sample.
const maxSpellingSources = 15_000

// Nearest suggests a spelling for a search that found nothing, or returns "". It uses the titles, categories, places
// and tags of listings and, if all is set, people's names and proposal titles.
func (pr *Presenter) Nearest(search string, all bool) string {
	near := market.NewNear(search)
	read := 0
	for _, l := range pr.State.Listings.All() {
		read++
		if read > maxSpellingSources {
			break
		}
		if !pr.isHidden(l.ID, l.Owner) {
			near.Read(l.Title, l.Category, l.Place)
			near.Read(l.Tags...)
		}
	}
	if all {
		for _, m := range pr.State.People.Members.All() {
			near.Read(m.Name)
		}
		for _, p := range pr.State.Proposals.Proposals.All() {
			near.Read(p.Title)
		}
	}
	return near.Words()
}

func getListing(pr *Presenter, q IDRequest) (Listing, error) {
	l, err := view.FindListing(pr.State, q.ID)
	if err != nil {
		return Listing{}, err
	}
	out := pr.listing(l)
	out.Comments, out.MoreComments = pr.comments(l.ID)
	return out, nil
}

func (pr *Presenter) listing(l listing.Listing) Listing {
	out := Listing{
		ID: l.ID, Kind: string(l.Kind), Status: string(l.Status), Over: view.ListingOver(pr.State, &l, pr.Now),
		Title: l.Title, Text: l.Text, Category: l.Category,
		Tags: l.Tags, Price: l.Price.String(), Quantity: l.Quantity, Place: l.Place, Code: l.Code, List: l.List,
		Made: timeOf(pr.recordTime(l.ID)), Expires: timeOf(l.Expires), Owner: pr.who(l.Owner), Mine: pr.isMine(l.Owner),
		Public: pr.State.Sales.Public.Has(l.ID),
		Hidden: pr.hidden(l.ID), Photos: pr.photos(l.Photos), Erasing: pr.State.Erasures.Has(l.ID),
	}
	if out.Mine {
		out.Delivery = pr.documentDelivery(l.ID)
	}
	if pr.Coop.Library().Branched(l.ID) {
		out.Text, out.Apart = pr.readText(l.ID)
	}
	if person, ok := view.ListedFor(pr.State, &l); ok {
		out.For = new(pr.who(person))
		out.MayTakeOver, out.ReplacedBy = market.MayTakeOver(pr.View, &l), idOf(view.Replacement(pr.State, &l))
	}
	markShared(pr, &l, &out)
	return out
}

// Party returns who offers or needs it: the member for whom it was posted, or else its owner.
func (l Listing) Party() Who { return *cmp.Or(l.For, &l.Owner) }

// ShownTags returns its tags without those that name [Listing.For] and the listing that it replaces.
func (l Listing) ShownTags() []string {
	return slices.DeleteFunc(slices.Clone(l.Tags), func(tag string) bool {
		return (l.For != nil && tag == view.TagFor(l.For.ID)) || listing.IsCopyTag(tag) || outside.IsTag(tag)
	})
}
