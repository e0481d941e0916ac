package marketapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
)

// ListingSubject returns the [api.Subject] for listings and comments.
func ListingSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{"doc/"},
		Schemas: []string{listing.SchemaName, listing.CommentSchemaName, meeting.ReplySchema, meeting.ReactionSchema},
		Effects: []string{proposal.EffectErase},
		Tables: []api.SubjectTable{
			{Name: "listings", Title: "Listings", Like: Listing{}, Read: listingRows, HasSection: true,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for _, x := range p.Listings.All() {
						owner, _ := p.People.Person(x.Owner)
						if x.Over(p.Now.UnixMilli()) || !p.Carries.Person(owner.ID) {
							l.Add(false)
						}
					}
					return l
				}},
			{Name: "comments", Title: "Comments", Like: CommentRow{}, Read: commentRows,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					v := &view.View{State: p.State, Subjects: service.Subjects}
					for _, c := range p.Comments.All() {
						if _, _, ok := discussedItem(v, c); ok {
							l.Add(false)
						}
					}
					return l
				}},
		},
	}
}

func listingRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := ListListings(pr, ListingsRequest{All: true, Hidden: true, Page: p.Page})
	return api.AddPage(p, out.Listings, out.Next, err)
}

// Cells returns nil, because the spreadsheet of listings has the columns of a price list, so that it can be imported.
func (Listing) Cells() []api.Cell { return nil }

func (l Listing) RowFiles() api.Attachments {
	return api.Attachments{Documents: []record.ID{l.ID}, Photos: api.PhotoIDs(l.Photos)}
}

// CommentRow is a comment in a full export, with the item that it is about.
type CommentRow struct {
	api.Comment
	About      record.ID `json:"about"` // a listing, a proposal, a draft or a meeting
	AboutTitle string    `json:"about_title"`

	HasSection bool `json:"-"` // whether an imported history shows it with its listing or proposal
}

// discussedItem returns what a comment is about. It reports false if that was erased or never existed.
func discussedItem(v *view.View, c listing.Comment) (id record.ID, name string, ok bool) {
	s := v.State
	id = decide.SubjectOf(s, c)
	if l, ok := s.Listings.Get(id); ok {
		return id, l.Title, true
	}
	if p, ok := s.Proposals.Proposals.Get(id); ok {
		return id, p.Title, true
	}
	if t, ok := s.Texts.Get(id); ok {
		return id, t.Title, true
	}
	item, ok := v.Identify(id)
	return id, item.Title, ok
}

func commentRows(pr *api.Presenter, p *api.RowPage) error {
	h, proposed := pr.Coop.History(), decide.ProposalsByText(pr.View)
	causalOrder := func(c listing.Comment) int64 {
		ref, _ := h.Find(c.ID)
		return -int64(h.At(ref).Depth)
	}
	return api.EachInPage(p, pr.State.Comments, causalOrder, func(id record.ID, c listing.Comment) error {
		about, name, ok := discussedItem(pr.View, c)
		if ref, held := h.Find(id); ok && held {
			_, ofProposal := proposed[about]
			hasSection := ofProposal || pr.State.Listings.Has(about) || pr.State.Proposals.Proposals.Has(about)
			p.Add(CommentRow{pr.CommentInThread(ref), about, name, hasSection})
		}
		return nil
	})
}

func (c CommentRow) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(c.AboutTitle), api.ByColumn.With(c.Author), api.TimeColumn.With(c.Time),
		api.TextColumn.With(c.Text),
		api.IDColumn.With(c.ID), api.ForPrograms("about_id", c.About),
	}
}
