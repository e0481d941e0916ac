package api

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/desk"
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
func commentLinks(v *View, c listing.Comment) *CommentLinks {
	var out CommentLinks
	if id, isReply := v.Answered(c); isReply {
		out.ReplyTo = &id
		if parent, ok := v.State.Comments.Get(id); ok {
			out.Answers = new(v.who(parent.Owner))
		}
	}
	for _, id := range desk.Mentioned(c.Text) {
		if v.State.People.Members.Has(id) && !v.isHidden(c.ID, c.Owner) {
			out.Mentions = append(out.Mentions, v.who(id))
		}
	}
	reactions := v.Reactions(c.ID)
	for _, e := range desk.Emojis {
		if people := reactions[e.Symbol]; len(people) > 0 {
			out.Reactions = append(out.Reactions, Reaction{
				Name: e.Name, Emoji: e.Symbol, Who: v.whosByName(people), Mine: slices.Contains(people, v.Me.ID),
			})
		}
	}
	if out.ReplyTo == nil && out.Mentions == nil && out.Reactions == nil {
		return nil
	}
	return &out
}

// Discussion returns the comments on a subject in causal order, but only each author's latest 100.
func (v *View) Discussion(about record.ID) []Comment { return v.CommentsOn(about) }

// CommentsOn is like [View.Discussion] for several subjects together.
func (v *View) CommentsOn(subjects ...record.ID) []Comment {
	comments, _ := v.comments(subjects...)
	return comments
}
