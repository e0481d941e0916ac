package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
)

func listingSubject() subject {
	return subject{
		kinds:   []string{"doc/"},
		schemas: []string{listing.SchemaName, listing.CommentSchemaName, meeting.ReplySchema, meeting.ReactionSchema},
		effects: []string{proposal.EffectErase},
		tables: []subjectTable{
			{name: "listings", title: "Listings", like: Listing{}, read: listingRows, hasSection: true,
				successor: func(p Predecessor) (l leftItems) {
					for _, x := range p.Listings.All() {
						owner, _ := p.People.Person(x.Owner)
						if x.Over(p.Now.UnixMilli()) || !p.Carries.Person(owner.ID) {
							l.add(false)
						}
					}
					return l
				}},
			{name: "comments", title: "Comments", like: commentRow{}, read: commentRows,
				successor: func(p Predecessor) (l leftItems) {
					v := &view.View{State: p.State, Subjects: service.Subjects}
					for _, c := range p.Comments.All() {
						if _, _, ok := discussedItem(v, c); ok {
							l.add(false)
						}
					}
					return l
				}},
		},
	}
}

func listingRows(pr *Presenter, p *rowPage) error {
	out, err := pr.listings(ListingsRequest{All: true, Hidden: true, Page: p.Page})
	return addPage(p, out.Listings, out.Next, err)
}

// cells returns nil, because the spreadsheet of listings has the columns of a price list, so that it can be imported.
func (Listing) cells() []cell { return nil }

func (l Listing) attachments() Attachments {
	return Attachments{Documents: []record.ID{l.ID}, Photos: photoIDs(l.Photos)}
}

func photoIDs(photos []Photo) (ids []record.ID) {
	for _, p := range photos {
		ids = append(ids, p.Small, p.Large)
	}
	return ids
}

type commentRow struct {
	Comment
	About      record.ID `json:"about"` // a listing, a proposal, a draft or a meeting
	AboutTitle string    `json:"about_title"`

	hasSection bool `json:"-"` // whether an imported history shows it with its listing or proposal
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

func commentRows(pr *Presenter, p *rowPage) error {
	h, proposed := pr.Coop.History(), decide.ProposalsByText(pr.View)
	causalOrder := func(c listing.Comment) int64 {
		ref, _ := h.Find(c.ID)
		return -int64(h.At(ref).Depth)
	}
	return eachInPage(p, pr.State.Comments, causalOrder, func(id record.ID, c listing.Comment) error {
		about, name, ok := discussedItem(pr.View, c)
		if ref, held := h.Find(id); ok && held {
			_, ofProposal := proposed[about]
			hasSection := ofProposal || pr.State.Listings.Has(about) || pr.State.Proposals.Proposals.Has(about)
			p.add(commentRow{pr.commentInThread(ref), about, name, hasSection})
		}
		return nil
	})
}

func (c commentRow) cells() []cell {
	return []cell{
		titleColumn.with(c.AboutTitle), byColumn.with(c.Author), timeColumn.with(c.Time), textColumn.with(c.Text),
		idColumn.with(c.ID), forPrograms("about_id", c.About),
	}
}
