package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/desk"
	"coop/ui/api/internal/facts"
)

type (
	// Comment is a comment on a listing, a proposal, a draft or a meeting.
	Comment struct {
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

	// CommentsQ requests the comments on one subject, earliest first.
	CommentsQ struct {
		ID string `json:"id"`
		Page
	}

	// CommentsA is a page of comments.
	CommentsA struct {
		Comments []Comment `json:"comments"`
		Next     string    `json:"next,omitempty"`
	}
)

// maxCommentsPerAuthor is how many of one person's latest comments are shown with their subject. More would bury the
// comments of others.
const maxCommentsPerAuthor = 100

// comments returns the comments on some subjects in causal order, and how many are left out.
func (v *View) comments(subjects ...record.ID) (out []Comment, more int) {
	out = []Comment{}
	var refs []history.Ref
	for _, about := range subjects {
		refs = slices.AppendSeq(refs, facts.RefsOfComments(v.Desk, about))
	}
	slices.SortFunc(refs, v.causalOrder)
	refs = slices.Compact(refs)
	of := map[record.ID]int{}
	for _, ref := range slices.Backward(refs) {
		c, _ := v.State.Comments.Get(v.Coop.History().ID(ref))
		of[c.Owner]++
		if of[c.Owner] > maxCommentsPerAuthor {
			more++
			continue
		}
		out = append(out, v.commentInThread(ref))
	}
	slices.Reverse(out)
	return out, more
}

// causalOrder orders records so that a reply follows the comment that its author had seen.
func (v *View) causalOrder(a, b history.Ref) int {
	h := v.Coop.History()
	return cmp.Or(cmp.Compare(h.At(a).Depth, h.At(b).Depth), h.ID(a).Compare(h.ID(b)))
}

// commentInThread converts a comment for a list, without its text if it is hidden.
func (v *View) commentInThread(ref history.Ref) Comment {
	c, _ := v.State.Comments.Get(v.Coop.History().ID(ref))
	shown := v.comment(c)
	if v.isHidden(c.ID, c.Owner) {
		shown.Text = ""
	}
	return shown
}

// listComments returns a page of comments, without the limit per author.
func listComments(v *View, q CommentsQ) (out CommentsA, err error) {
	about, err := desk.FindSubject(v.State, q.ID)
	if err != nil {
		return out, err
	}
	page, err := newPager(q.Page, v.causalOrder, func(typed string) (history.Ref, error) {
		c, err := desk.FindComment(v.State, typed)
		ref, _ := v.Coop.History().Find(c.ID)
		return ref, err
	})
	if err != nil {
		return out, err
	}
	for ref := range facts.RefsOfComments(v.Desk, about) {
		page.offer(ref)
	}
	out.Comments, out.Next = convertPage(page, v.commentInThread, func(row Comment) record.ID { return row.ID })
	return out, nil
}

func getComment(v *View, q IDQ) (Comment, error) {
	c, err := desk.FindComment(v.State, q.ID)
	if err != nil {
		return Comment{}, err
	}
	return v.comment(c), nil
}

func (v *View) comment(c listing.Comment) Comment {
	out := Comment{
		ID: c.ID, Author: v.who(c.Owner), Mine: v.isMine(c.Owner), Time: timeOf(v.recordTime(c.ID)),
		Withdrawn: c.Withdrawn, Hidden: v.hidden(c.ID), Text: c.Text, Erasing: v.State.Erasures.Has(c.ID),
	}
	if out.Mine {
		out.Delivery = v.documentDelivery(c.ID)
	}
	if last, edited := v.Coop.Library().Edited(c.ID); edited {
		edit := v.Coop.History().At(last)
		out.Edited, out.EditedBy = timeOf(edit.Time), &edit.ID
		if !c.Withdrawn {
			out.Text, _ = v.readText(c.ID)
		}
	}
	out.Text, out.Links = desk.ShowMentions(v.State, out.Text, v.labels.Name), commentLinks(v, c)
	return out
}
