package api

import (
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// Listing is an offer or a need.
	Listing struct {
		ID       record.ID  `json:"id"`
		Kind     string     `json:"kind"` // offer or need
		Status   string     `json:"status"`
		Over     bool       `json:"over,omitempty"` // it is closed, or its last day has passed
		Title    string     `json:"title"`
		Text     string     `json:"text,omitempty"`
		Category string     `json:"category,omitempty"`
		Tags     []string   `json:"tags,omitempty"`
		Price    string     `json:"price,omitempty"`
		Quantity string     `json:"quantity,omitempty"`
		Place    string     `json:"place,omitempty"`
		Code     string     `json:"code,omitempty"` // by which its price list names it
		List     string     `json:"list,omitempty"` // the price list it is of
		Photos   []Photo    `json:"photos,omitempty"`
		Made     *time.Time `json:"made,omitempty"` // by its author's clock
		Expires  *time.Time `json:"expires,omitempty"`
		Owner    Who        `json:"owner"`
		Mine     bool       `json:"mine"`
		Hidden   *Hidden    `json:"hidden,omitempty"`
		Erasing  bool       `json:"erasing,omitempty"` // it is erased once that is in the minutes
		Apart    []Apart    `json:"apart,omitempty"`   // fields to settle
		Comments []Comment  `json:"comments,omitempty"`
		// of who wrote more than 100 the latest are among them, and these are not
		MoreComments int `json:"more_comments,omitempty"`
	}

	// Apart is a field, or a place of a text, that was changed in two ways at the same time. A field
	// shows one of them, a text both, until somebody writes there again.
	Apart struct {
		Field  string `json:"field"`
		Values []Put  `json:"values"`
	}

	// Put is what somebody wrote into a field.
	Put struct {
		Value string `json:"value"` // "": nothing
		Edit
	}

	// Hidden says who does not want a listing or a comment seen.
	Hidden struct {
		Here bool       `json:"here,omitempty"` // on this computer alone, whose person hid it
		By   *Who       `json:"by,omitempty"`   // the moderator who hid it from all
		Time *time.Time `json:"time,omitempty"` // when, by their clock
		Act  *record.ID `json:"act,omitempty"`  // the record that did it
		Why  string     `json:"why,omitempty"`
	}
)

type (
	// ListingsQ asks for listings, in the order of their titles.
	ListingsQ struct {
		Search   string `json:"search,omitempty"` // words that all stand somewhere in it
		Kind     string `json:"kind,omitempty"`
		Category string `json:"category,omitempty"`
		Tag      string `json:"tag,omitempty"`
		Owner    string `json:"owner,omitempty"`
		Mine     bool   `json:"mine,omitempty"`
		All      bool   `json:"all,omitempty"`    // also what is closed or has ended
		Over     bool   `json:"over,omitempty"`   // only that
		Hidden   bool   `json:"hidden,omitempty"` // also what is hidden
		Newest   bool   `json:"newest,omitempty"` // the latest first
		Page
		Sort string `json:"sort,omitempty"` // title (the default), newest or price; it overrides Newest
	}
	// ListingsA is an answer.
	ListingsA struct {
		Listings []Listing `json:"listings"`
		Next     string    `json:"next,omitempty"`

		Incomplete *Said `json:"incomplete,omitempty"` // set if a search may miss records that are still arriving
	}
	// HideQ asks for a listing or a comment to be hidden on this computer.
	HideQ struct {
		ID   string `json:"id"`
		Show bool   `json:"show,omitempty"` // show it again
	}
)

// Nearest returns what somebody may have meant by words that nothing has: such as stand in the titles, places and tags
// of listings, and with all in the names of people and the titles of proposals. "": nothing is near.
func (v *View) Nearest(search string, all bool) string {
	near := desk.NewNear(search)
	for _, l := range v.State.Listings.All() {
		if !v.isHidden(l.ID, l.Owner) {
			near.Read(l.Title, l.Category, l.Place)
			near.Read(l.Tags...)
		}
	}
	if all {
		for _, m := range v.State.People.Members.All() {
			near.Read(m.Name)
		}
		for _, p := range v.State.Proposals.Proposals.All() {
			near.Read(p.Title)
		}
	}
	return near.Words()
}

// isOf reports whether a content's owner, as history knows them, is a person.
func (v *View) isOwnedBy(owner, who record.ID) bool {
	m, ok := v.State.People.Person(owner)
	return ok && m.ID == who
}

func (v *View) listingOf(q IDQ) (Listing, error) {
	l, err := desk.FindListing(v.State, q.ID)
	if err != nil {
		return Listing{}, err
	}
	out := v.listing(l)
	out.Comments, out.MoreComments = v.comments(l.ID)
	return out, nil
}

// reads is what people should read of a document's text now, and what was changed in it and in its fields apart.
func (v *View) reads(doc record.ID) (text string, all []Apart) {
	passages, _ := v.Coop.Library().Passages(doc, nil, "text")
	for _, p := range passages {
		apart := Apart{Field: "text"}
		for _, side := range p.Sides {
			for _, ref := range side.Edits {
				apart.Values = append(apart.Values, Put{side.Text, v.edit(ref)})
			}
		}
		if p.Sides != nil {
			all = append(all, apart)
		}
	}
	for _, c := range v.Coop.Library().Conflicts(doc) {
		apart := Apart{Field: c.Field}
		for _, put := range c.Changes {
			apart.Values = append(apart.Values, Put{formatFieldValue(c.Field, put.Value()), v.edit(put.Edit)})
		}
		all = append(all, apart)
	}
	return document.Flat(passages), all
}

func (v *View) listing(l listing.Listing) Listing {
	out := Listing{
		ID: l.ID, Kind: string(l.Kind), Status: string(l.Status), Over: l.Over(v.Now.UnixMilli()),
		Title: l.Title, Text: l.Text, Category: l.Category,
		Tags: l.Tags, Price: l.Price.String(), Quantity: l.Quantity, Place: l.Place, Code: l.Code, List: l.List,
		Made: timeOf(v.recordTime(l.ID)), Expires: timeOf(l.Expires), Owner: v.who(l.Owner), Mine: v.mine(l.Owner),
		Hidden: v.hidden(l.ID), Photos: v.photos(l.Photos), Erasing: v.State.Erasures.Has(l.ID),
	}
	if v.Coop.Library().Branched(l.ID) {
		out.Text, out.Apart = v.reads(l.ID)
	}
	return out
}

// hidden says who hid a listing or a comment; nil where nobody did.
func (v *View) hidden(id record.ID) *Hidden {
	_, here := slices.BinarySearchFunc(v.Hidden, id, record.ID.Compare)
	from, all := v.State.Hidden.Get(id)
	if !all && !here {
		return nil
	}
	out := &Hidden{Here: here, Why: from.Why}
	if all {
		by := v.who(from.By)
		out.By, out.Time, out.Act = &by, timeOf(v.recordTime(from.Act)), new(from.Act)
	}
	return out
}

// unseen reports whether something is left out where nobody asked for what is hidden. What was hidden
// from all its author still sees, with who hid it and why.
func (v *View) isHidden(id, owner record.ID) bool {
	h := v.hidden(id)
	return h != nil && (h.Here || !v.mine(owner))
}

// at is when a record was written, by its author's clock; 0 of what is not held.
func (v *View) recordTime(id record.ID) int64 {
	h := v.Coop.History()
	if ref, ok := h.Find(id); ok {
		return h.At(ref).Time
	}
	return 0
}
