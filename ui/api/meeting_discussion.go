package api

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/decide"
	"coop/node/view"
)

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

// commentLinks returns the links of a comment, or nil if it has none.
func commentLinks(pr *Presenter, c listing.Comment) *CommentLinks {
	var out CommentLinks
	if id, isReply := decide.Answered(pr.View, c); isReply {
		out.ReplyTo = &id
		if parent, ok := pr.State.Comments.Get(id); ok {
			out.Answers = new(pr.who(parent.Owner))
		}
	}
	for _, id := range view.Mentioned(c.Text) {
		if pr.State.People.Members.Has(id) && !pr.isHidden(c.ID, c.Owner) {
			out.Mentions = append(out.Mentions, pr.who(id))
		}
	}
	reactions := decide.Reactions(pr.View, c.ID)
	for _, e := range decide.Emojis {
		if people := reactions[e.Symbol]; len(people) > 0 {
			out.Reactions = append(out.Reactions, Reaction{
				Name: e.Name, Emoji: e.Symbol, Who: pr.whosByName(people), Mine: slices.Contains(people, pr.Me.ID),
			})
		}
	}
	if out.ReplyTo == nil && out.Mentions == nil && out.Reactions == nil {
		return nil
	}
	return &out
}

// Discussion returns the comments on a subject in causal order, but only each author's latest 100.
func (pr *Presenter) Discussion(about record.ID) []Comment { return pr.CommentsOn(about) }

// CommentsOn is like [Presenter.Discussion] for several subjects together.
func (pr *Presenter) CommentsOn(subjects ...record.ID) []Comment {
	comments, _ := pr.comments(subjects...)
	return comments
}
