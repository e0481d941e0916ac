package api

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"strings"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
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

	// Photo is a picture of a listing, in two sizes.
	Photo struct {
		Name      string    `json:"name"`       // by which a wish names it
		Small     record.ID `json:"small"`      // for lists: a JPEG of up to 480 pixels
		Large     record.ID `json:"large"`      // one of up to 1,280
		Width     int       `json:"width"`      // of the large one
		Height    int       `json:"height"`     // likewise
		SmallHere bool      `json:"small_here"` // it is on this computer; else it comes when one is there that has it
		LargeHere bool      `json:"large_here"`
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

	// Comment is what somebody said about a listing or a proposal.
	Comment struct {
		ID        record.ID  `json:"id"`
		Author    Who        `json:"author"`
		Mine      bool       `json:"mine"`
		Time      *time.Time `json:"time,omitempty"`      // by their clock
		Edited    *time.Time `json:"edited,omitempty"`    // last, by their clock
		EditedBy  *record.ID `json:"edited_by,omitempty"` // the record that did it
		Withdrawn bool       `json:"withdrawn,omitempty"` // by its author: there is no text
		Erasing   bool       `json:"erasing,omitempty"`   // it is erased once that is in the minutes
		// there is no text among others, but where it alone is asked for
		Hidden *Hidden `json:"hidden,omitempty"`
		Text   string  `json:"text"`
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
	// CommentsQ asks for all that was said about a listing or a proposal, the earliest first.
	CommentsQ struct {
		ID string `json:"id"`
		Page
	}
	// CommentsA is an answer.
	CommentsA struct {
		Comments []Comment `json:"comments"`
		Next     string    `json:"next,omitempty"`
	}
	// HideQ asks for a listing or a comment to be hidden on this computer.
	HideQ struct {
		ID   string `json:"id"`
		Show bool   `json:"show,omitempty"` // show it again
	}
	// AddPhotoQ asks for a photo to be made of a picture, for a listing to name.
	AddPhotoQ struct {
		Picture []byte `json:"picture"` // JPEG, PNG, GIF or WebP, up to 15 MB
	}
	// PhotoA is a rendition of a photo.
	PhotoA struct {
		JPEG []byte `json:"jpeg"`
	}
	// DocumentA is a listing, a text or the ledger as a standard Automerge file.
	DocumentA struct {
		ID        record.ID `json:"id"` // that of the co-op for the ledger
		Automerge []byte    `json:"automerge"`
	}
	// ImportQ asks for listings to be made of a file.
	ImportQ struct {
		wish.Import
		Look bool `json:"look,omitempty"` // say what would be done, and do nothing
	}
	// ImportA answers what an import did, or would do.
	ImportA struct {
		IDs       []record.ID    `json:"ids,omitempty"` // of what was made, changed and closed
		New       []string       `json:"new"`           // titles
		Changed   []string       `json:"changed"`
		Gone      []string       `json:"gone"`              // of the lists in the file, and in it no more
		Same      int            `json:"same"`              // as they were
		Units     map[string]int `json:"units"`             // how many prices are in which unit
		Foreign   []string       `json:"foreign,omitempty"` // units that the co-op does not count in
		Encoding  string         `json:"encoding"`
		Separator string         `json:"separator"`
		Decimals  string         `json:"decimals"`        // point, comma, or unknown where the file has none
		Shown     string         `json:"shown,omitempty"` // where it shows that
		Unused    []string       `json:"unused,omitempty"`
		Twice     []*Said        `json:"twice,omitempty"` // rows that name what another names
		Sums      []*Said        `json:"sums,omitempty"`  // rows that were left out, since they add up others
		First     []string       `json:"first"`           // rows, as they were read
		ShutOut   *Said          `json:"shut_out,omitempty"`
	}
)

// Nearest returns what somebody may have meant by words that nothing has: such as stand in the titles, places and tags
// of listings, and with all in the names of people and the titles of proposals. "": nothing is near.
func (v *View) Nearest(search string, all bool) string {
	near := desk.NewNear(search)
	for _, l := range v.State.Listings.All() {
		if !v.unseen(l.ID, l.Owner) {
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
func (v *View) isOf(owner, who record.ID) bool {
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
			apart.Values = append(apart.Values, Put{written(c.Field, put.Value()), v.edit(put.Edit)})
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
		Made: timeOf(v.at(l.ID)), Expires: timeOf(l.Expires), Owner: v.who(l.Owner), Mine: v.mine(l.Owner),
		Hidden: v.hidden(l.ID), Photos: v.photos(l.Photos), Erasing: v.State.Erasures.Has(l.ID),
	}
	if v.Coop.Library().Branched(l.ID) {
		out.Text, out.Apart = v.reads(l.ID)
	}
	return out
}

func (v *View) photos(all []listing.Photo) (out []Photo) {
	for _, p := range all {
		out = append(out, v.Photo(p))
	}
	return out
}

// Photo shows a photo.
func (v *View) Photo(p listing.Photo) Photo {
	return Photo{Name: p.String(), Small: p.Small, Large: p.Large, Width: p.Width, Height: p.Height,
		SmallHere: v.HasPhoto(p.Small), LargeHere: v.HasPhoto(p.Large)}
}

// addPhoto makes a photo of a picture.
func (s *Server) addPhoto(ctx context.Context, q AddPhotoQ) (out Photo, err error) {
	p, err := s.node.AddPhoto(q.Picture)
	if err != nil {
		return out, err
	}
	err = s.node.Read(ctx, func(d *desk.Desk) { out = s.viewOf(d).Photo(p) })
	return out, err
}

// photo returns a rendition of a photo, by its own name.
func (s *Server) photo(_ context.Context, q IDQ) (out PhotoA, err error) {
	id, err := record.ParseID(q.ID)
	if err != nil {
		return out, reason.New("photo/no-name", q.ID)
	}
	out.JPEG, err = s.node.Photo(id)
	return out, err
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
		out.By, out.Time, out.Act = &by, timeOf(v.at(from.Act)), new(from.Act)
	}
	return out
}

// unseen reports whether something is left out where nobody asked for what is hidden. What was hidden
// from all its author still sees, with who hid it and why.
func (v *View) unseen(id, owner record.ID) bool {
	h := v.hidden(id)
	return h != nil && (h.Here || !v.mine(owner))
}

// at is when a record was written, by its author's clock; 0 of what is not held.
func (v *View) at(id record.ID) int64 {
	h := v.Coop.History()
	if ref, ok := h.Find(id); ok {
		return h.At(ref).Time
	}
	return 0
}

// commentsOfOne is how many comments of one person about one thing are shown with it: the latest.
// More are a flood, which would bury what others say.
const commentsOfOne = 100

// comments are those about a listing or a proposal, what answers another below it, and how many
// are left out.
func (v *View) comments(about record.ID) (out []Comment, more int) {
	out = []Comment{}
	refs := slices.SortedFunc(v.refsOfComments(about), v.earlier)
	of := map[record.ID]int{}
	for _, ref := range slices.Backward(refs) {
		c, _ := v.State.Comments.Get(v.Coop.History().ID(ref))
		if of[c.Owner]++; of[c.Owner] > commentsOfOne {
			more++
			continue
		}
		out = append(out, v.commentAmong(ref))
	}
	slices.Reverse(out)
	return out, more
}

// refsOfComments are the records that made the comments on something.
func (v *View) refsOfComments(about record.ID) iter.Seq[history.Ref] {
	return func(yield func(history.Ref) bool) {
		for _, c := range v.State.Comments.All() {
			if ref, held := v.Coop.History().Find(c.ID); held && c.About == about && !yield(ref) {
				return
			}
		}
	}
}

// earlier puts what answers another behind it.
func (v *View) earlier(a, b history.Ref) int {
	h := v.Coop.History()
	return cmp.Or(cmp.Compare(h.At(a).Depth, h.At(b).Depth), h.ID(a).Compare(h.ID(b)))
}

// commentAmong is a comment as it stands among others: without its text where it is hidden.
func (v *View) commentAmong(ref history.Ref) Comment {
	c, _ := v.State.Comments.Get(v.Coop.History().ID(ref))
	shown := v.comment(c)
	if v.unseen(c.ID, c.Owner) {
		shown.Text = ""
	}
	return shown
}

// commentsOn answers with all comments, also those of who wrote very many.
func (v *View) commentsOn(q CommentsQ) (out CommentsA, err error) {
	about, err := desk.FindAbout(v.State, q.ID)
	if err != nil {
		return out, err
	}
	page, err := pageOf(q.Page, v.earlier, func(typed string) (history.Ref, error) {
		c, err := desk.FindComment(v.State, typed)
		ref, _ := v.Coop.History().Find(c.ID)
		return ref, err
	})
	if err != nil {
		return out, err
	}
	for ref := range v.refsOfComments(about) {
		page.offer(ref)
	}
	out.Comments, out.Next = shown(page, v.commentAmong, func(row Comment) record.ID { return row.ID })
	return out, nil
}

func (v *View) commentOf(q IDQ) (Comment, error) {
	c, err := desk.FindComment(v.State, q.ID)
	if err != nil {
		return Comment{}, err
	}
	return v.comment(c), nil
}

func (v *View) comment(c listing.Comment) Comment {
	out := Comment{
		ID: c.ID, Author: v.who(c.Owner), Mine: v.mine(c.Owner), Time: timeOf(v.at(c.ID)),
		Withdrawn: c.Withdrawn, Hidden: v.hidden(c.ID), Text: c.Text, Erasing: v.State.Erasures.Has(c.ID),
	}
	if last, edited := v.Coop.Library().Edited(c.ID); edited {
		edit := v.Coop.History().At(last)
		out.Edited, out.EditedBy = timeOf(edit.Time), &edit.ID
		if !c.Withdrawn {
			out.Text, _ = v.reads(c.ID)
		}
	}
	return out
}

// planned is an import that keeps what it comes to.
type planned struct {
	wish.Import
	out wish.Imported
}

func (p *planned) Statements(a *wish.Author) (all []wish.Statement, err error) {
	all, p.out, err = p.Plan(a)
	return all, err
}

// importListings makes listings of a file, or says what that would do.
func (s *Server) importListings(ctx context.Context, q ImportQ) (out ImportA, err error) {
	p := &planned{Import: q.Import}
	if !q.Look {
		_, err = s.node.Do(ctx, p, func(d *desk.Desk, ids []record.ID, refused error) {
			if refused == nil {
				out = s.viewOf(d).imported(p.out, ids)
			}
		})
		return out, err
	}
	if err = s.node.Try(ctx, p); err == nil {
		err = s.node.Read(ctx, func(d *desk.Desk) { out = s.viewOf(d).imported(p.out, nil) })
	}
	return out, err
}

func (v *View) imported(i wish.Imported, ids []record.ID) ImportA {
	out := ImportA{
		IDs: ids, New: list(i.New), Changed: list(i.Changed), Same: len(i.Same), Gone: list(i.Gone), First: []string{},
		Units: i.Units, Foreign: i.Foreign, Encoding: i.Table.Encoding, Separator: i.Table.Separator,
		Decimals: i.Table.Marks.String(), Shown: v.speaker.Text(i.Table.Shown), Unused: i.Table.Unused,
		ShutOut: v.say(v.ShutOut),
	}
	for _, sum := range i.Table.Sums {
		out.Sums = append(out.Sums, v.say(sum))
	}
	for _, t := range i.Twice {
		out.Twice = append(out.Twice, v.say(t))
	}
	for _, row := range i.Table.Rows[:min(len(i.Table.Rows), 3)] {
		out.First = append(out.First, strings.TrimSuffix(row.Title+": "+row.Price, ": "))
	}
	return out
}
