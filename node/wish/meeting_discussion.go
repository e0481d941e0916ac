package wish

import (
	"slices"
	"strings"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/node/desk"
)

// Reply answers a comment.
type Reply struct {
	Comment string `json:"comment"` // its ID or a prefix of it
	Text    string `json:"text"`    // "@Name" mentions and notifies a member
}

func (cmd Reply) Records(a *Author) ([]Unsigned, error) {
	c, err := desk.FindComment(a.State, cmd.Comment)
	if err != nil {
		return nil, err
	}
	text := desk.StoreMentions(a.State, cmd.Text)
	if _, err := listing.NewComment(c.ID, text); err != nil {
		return nil, err
	}
	naming := func(link record.ID) []byte { return commentBody(link, text) }
	link := createDocument(meeting.ReplySchema, []document.Op{
		document.Put("about", desk.SubjectOf(a.State, c).String()), document.Put("to", c.ID.String()),
	})
	return append(link, Unsigned{Kind: document.KindCreate, Body: naming(c.ID), Naming: naming}), nil
}

// React sets the user's reaction to a comment, replacing any earlier one.
type React struct {
	Comment string `json:"comment"`
	// agree, disagree, thanks, celebrate or unsure, or the emoji itself; empty removes the reaction
	Emoji string `json:"emoji,omitempty"`
}

func (cmd React) Records(a *Author) ([]Unsigned, error) {
	c, err := desk.FindComment(a.State, cmd.Comment)
	if err != nil {
		return nil, err
	}
	var names []string
	symbol := ""
	current := ""
	reactions := a.Reactions(c.ID)
	for _, e := range desk.Emojis {
		names = append(names, e.Name)
		if cmd.Emoji == e.Name || cmd.Emoji == e.Symbol {
			symbol = e.Symbol
		}
		if slices.Contains(reactions[e.Symbol], a.Me.ID) {
			current = e.Symbol
		}
	}
	switch {
	case symbol == "" && cmd.Emoji != "":
		return nil, reason.New("reaction/unknown", cmd.Emoji, strings.Join(names, ", "))
	case symbol == current:
		return nil, reason.New("document/nothing-changed")
	}
	ops := []document.Op{document.Put("about", c.ID.String()), document.Put("emoji", symbol)}
	return createDocument(meeting.ReactionSchema, ops), nil
}
