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

	// CommentsRequest requests the comments on one subject, earliest first.
	CommentsRequest struct {
		ID string `json:"id"`
		Page
	}

	// CommentsResponse is a page of comments.
	CommentsResponse struct {
		Comments []Comment `json:"comments"`
		Next     string    `json:"next,omitempty"`
	}
)

// maxCommentsPerAuthor is how many of one person's latest comments are shown with their subject. More would bury the
// comments of others.
const maxCommentsPerAuthor = 100

// comments returns the comments on some subjects in causal order, and how many are left out.
func (pr *Presenter) comments(subjects ...record.ID) (out []Comment, more int) {
	out = []Comment{}
	var refs []history.Ref
	for _, about := range subjects {
		refs = slices.AppendSeq(refs, market.RefsOfComments(pr.View, about))
	}
	slices.SortFunc(refs, pr.causalOrder)
	refs = slices.Compact(refs)
	of := map[record.ID]int{}
	for _, ref := range slices.Backward(refs) {
		c, _ := pr.State.Comments.Get(pr.Coop.History().ID(ref))
		of[c.Owner]++
		if of[c.Owner] > maxCommentsPerAuthor {
			more++
			continue
		}
		out = append(out, pr.commentInThread(ref))
	}
	slices.Reverse(out)
	return out, more
}

// causalOrder orders records so that a reply follows the comment that its author had seen.
func (pr *Presenter) causalOrder(a, b history.Ref) int {
	h := pr.Coop.History()
	return cmp.Or(cmp.Compare(h.At(a).Depth, h.At(b).Depth), h.ID(a).Compare(h.ID(b)))
}

// commentInThread converts a comment for a list, without its text if it is hidden.
func (pr *Presenter) commentInThread(ref history.Ref) Comment {
	c, _ := pr.State.Comments.Get(pr.Coop.History().ID(ref))
	shown := pr.comment(c)
	if pr.isHidden(c.ID, c.Owner) {
		shown.Text = ""
	}
	return shown
}

// listComments returns a page of comments, without the limit per author.
func listComments(pr *Presenter, q CommentsRequest) (out CommentsResponse, err error) {
	about, err := decide.FindSubject(pr.State, q.ID)
	if err != nil {
		return out, err
	}
	page, err := newPager(q.Page, pr.causalOrder, func(typed string) (history.Ref, error) {
		c, err := view.FindComment(pr.State, typed)
		ref, _ := pr.Coop.History().Find(c.ID)
		return ref, err
	})
	if err != nil {
		return out, err
	}
	for ref := range market.RefsOfComments(pr.View, about) {
		page.offer(ref)
	}
	out.Comments, out.Next = convertPage(page, pr.commentInThread, func(row Comment) record.ID { return row.ID })
	return out, nil
}

func getComment(pr *Presenter, q IDRequest) (Comment, error) {
	c, err := view.FindComment(pr.State, q.ID)
	if err != nil {
		return Comment{}, err
	}
	return pr.comment(c), nil
}

func (pr *Presenter) comment(c listing.Comment) Comment {
	out := Comment{
		ID: c.ID, Author: pr.who(c.Owner), Mine: pr.isMine(c.Owner), Time: timeOf(pr.recordTime(c.ID)),
		Withdrawn: c.Withdrawn, Hidden: pr.hidden(c.ID), Text: c.Text, Erasing: pr.State.Erasures.Has(c.ID),
	}
	if out.Mine {
		out.Delivery = pr.documentDelivery(c.ID)
	}
	if last, edited := pr.Coop.Library().Edited(c.ID); edited {
		edit := pr.Coop.History().At(last)
		out.Edited, out.EditedBy = timeOf(edit.Time), &edit.ID
		if !c.Withdrawn {
			out.Text, _ = pr.readText(c.ID)
		}
	}
	out.Text, out.Links = view.ShowMentions(pr.State, out.Text, pr.labels.Name), commentLinks(pr, c)
	return out
}
