package api

import (
	"slices"
	"strings"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/desk"
)

type (
	// Discussion is a discussion that belongs to no proposal or draft.
	Discussion struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		Text  string    `json:"text"`
		// the comment that holds the title and the text. It has the same id, and is edited and erased like any other
		Opening      Comment   `json:"opening"`
		Comments     []Comment `json:"comments,omitempty"`      // only when one discussion is requested
		MoreComments int       `json:"more_comments,omitempty"` // how many are left out
	}
	// DiscussionsQ requests a page of discussions, newest first.
	DiscussionsQ struct{ Page }
	// DiscussionsA is a page of discussions.
	DiscussionsA struct {
		Discussions []Discussion `json:"discussions"`
		Next        string       `json:"next,omitempty"`
	}
)

func describeDiscussion(v *View, c listing.Comment) Discussion {
	ref, _ := v.Coop.History().Find(c.ID)
	out := Discussion{ID: c.ID, Title: desk.DiscussionTitle(v.State, c), Opening: v.commentInThread(ref)}
	out.Text = strings.TrimSpace(strings.TrimPrefix(out.Opening.Text, out.Title))
	return out
}

func listDiscussions(v *View, q DiscussionsQ) (out DiscussionsA, err error) {
	refOf := func(c listing.Comment) history.Ref {
		ref, _ := v.Coop.History().Find(c.ID)
		return ref
	}
	page, err := newPager(q.Page, func(a, b listing.Comment) int { return v.causalOrder(refOf(b), refOf(a)) },
		findIn(v, desk.FindDiscussion))
	if err != nil {
		return out, err
	}
	for c := range v.State.CommentsAbout(v.State.People.Coop) {
		if !c.Withdrawn && !v.isHidden(c.ID, c.Owner) {
			page.offer(c)
		}
	}
	show := func(c listing.Comment) Discussion { return describeDiscussion(v, c) }
	out.Discussions, out.Next = convertPage(page, show, func(row Discussion) record.ID { return row.ID })
	return out, nil
}

func getDiscussion(v *View, q IDQ) (Discussion, error) {
	c, err := desk.FindDiscussion(v.State, q.ID)
	if err != nil {
		return Discussion{}, err
	}
	out := describeDiscussion(v, c)
	out.Comments, out.MoreComments = v.comments(c.ID)
	out.Comments = slices.DeleteFunc(out.Comments, func(other Comment) bool { return other.ID == c.ID })
	return out, nil
}
