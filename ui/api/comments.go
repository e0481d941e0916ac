package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
)

// Comment is a comment on a listing, a proposal, a draft or a meeting.
type Comment struct {
	ID        record.ID  `json:"id"`
	Author    Who        `json:"author"`
	Mine      bool       `json:"mine"`
	Time      *time.Time `json:"time,omitempty"`      // by the author's clock
	Edited    *time.Time `json:"edited,omitempty"`    // the time of the last edit, by the author's clock
	EditedBy  *record.ID `json:"edited_by,omitempty"` // the record of the last edit
	Withdrawn bool       `json:"withdrawn,omitempty"` // whether its author withdrew it; the text is empty then
	Erasing   bool       `json:"erasing,omitempty"`   // whether an erasure of it waits to be committed
	Hidden    *Hidden    `json:"hidden,omitempty"`    // set if it is hidden; lists then leave out its text
	Text      string     `json:"text"`

	Links *CommentLinks `json:"links,omitempty"` // set if it is a reply, or has mentions or reactions

	Delivery Delivery `json:"delivery,omitzero"`
}

type (
	// CommentLinks holds what connects a comment to other comments and to people.
	CommentLinks struct {
		ReplyTo   *record.ID `json:"reply_to,omitempty"` // the comment that it answers
		Answers   *Who       `json:"answers,omitempty"`  // that comment's author, unless it was erased
		Mentions  []Who      `json:"mentions,omitempty"` // the text shows each as "@" and their current name
		Reactions []Reaction `json:"reactions,omitempty"`
	}

	// Reaction is one emoji with the people who chose it.
	Reaction struct {
		Name  string `json:"name"` // agree, disagree, thanks, celebrate or unsure
		Emoji string `json:"emoji"`
		Who   []Who  `json:"who"`
		Mine  bool   `json:"mine,omitempty"`
	}
)

// MaxCommentsPerAuthor is how many of one person's latest comments are shown with their subject. More would bury the
// comments of others.
const MaxCommentsPerAuthor = 100

// Comments returns the comments on some subjects in causal order, and how many are left out.
func (pr *Presenter) Comments(subjects ...record.ID) (out []Comment, more int) {
	out = []Comment{}
	var refs []history.Ref
	for _, about := range subjects {
		refs = slices.AppendSeq(refs, market.RefsOfComments(pr.View, about))
	}
	slices.SortFunc(refs, pr.CausalOrder)
	refs = slices.Compact(refs)
	of := map[record.ID]int{}
	for _, ref := range slices.Backward(refs) {
		c, _ := pr.State.Comments.Get(pr.Coop.History().ID(ref))
		of[c.Owner]++
		if of[c.Owner] > MaxCommentsPerAuthor {
			more++
			continue
		}
		out = append(out, pr.CommentInThread(ref))
	}
	slices.Reverse(out)
	return out, more
}

// CausalOrder orders records so that a reply follows the comment that its author had seen.
func (pr *Presenter) CausalOrder(a, b history.Ref) int {
	h := pr.Coop.History()
	return cmp.Or(cmp.Compare(h.At(a).Depth, h.At(b).Depth), h.ID(a).Compare(h.ID(b)))
}

// CommentInThread converts a comment for a list, without its text if it is hidden.
func (pr *Presenter) CommentInThread(ref history.Ref) Comment {
	c, _ := pr.State.Comments.Get(pr.Coop.History().ID(ref))
	shown := pr.Comment(c)
	if pr.IsHidden(c.ID, c.Owner) {
		shown.Text = ""
	}
	return shown
}

func (pr *Presenter) Comment(c listing.Comment) Comment {
	out := Comment{
		ID: c.ID, Author: pr.Who(c.Owner), Mine: pr.IsMine(c.Owner), Time: OptionalTime(pr.RecordTime(c.ID)),
		Withdrawn: c.Withdrawn, Hidden: pr.HidingOf(c.ID), Text: c.Text, Erasing: pr.State.Erasures.Has(c.ID),
	}
	if out.Mine {
		out.Delivery = pr.DocumentDelivery(c.ID)
	}
	if last, edited := pr.Coop.Library().Edited(c.ID); edited {
		edit := pr.Coop.History().At(last)
		out.Edited, out.EditedBy = OptionalTime(edit.Time), &edit.ID
		if !c.Withdrawn {
			out.Text, _ = pr.ReadText(c.ID)
		}
	}
	out.Text, out.Links = view.ShowMentions(pr.State, out.Text, pr.Names.Name), commentLinks(pr, c)
	return out
}

// commentLinks returns the links of a comment, or nil if it has none.
func commentLinks(pr *Presenter, c listing.Comment) *CommentLinks {
	var out CommentLinks
	if id, isReply := decide.RepliedTo(pr.View, c); isReply {
		out.ReplyTo = &id
		if parent, ok := pr.State.Comments.Get(id); ok {
			out.Answers = new(pr.Who(parent.Owner))
		}
	}
	for _, id := range view.Mentioned(c.Text) {
		if pr.State.People.Members.Has(id) && !pr.IsHidden(c.ID, c.Owner) {
			out.Mentions = append(out.Mentions, pr.Who(id))
		}
	}
	reactions := decide.Reactions(pr.View, c.ID)
	for _, e := range decide.Emojis {
		if people := reactions[e.Symbol]; len(people) > 0 {
			out.Reactions = append(out.Reactions, Reaction{
				Name: e.Name, Emoji: e.Symbol, Who: pr.WhosByName(people), Mine: slices.Contains(people, pr.Me.ID),
			})
		}
	}
	if out.ReplyTo == nil && out.Mentions == nil && out.Reactions == nil {
		return nil
	}
	return &out
}
