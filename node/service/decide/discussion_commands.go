package decide

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/thread"
	"coop/node/view"
)

// StartDiscussion starts a discussion that belongs to no proposal or draft. See [OpensDiscussion].
type StartDiscussion struct {
	Title string `json:"title"`
	Text  string `json:"text,omitempty"` // "@Name" mentions and notifies a member
}

func (cmd StartDiscussion) Records(a *command.Author) ([]command.Unsigned, error) {
	title := text.Line(cmd.Title)
	whole := strings.TrimSpace(title + "\n\n" + view.StoreMentions(a.State, cmd.Text))
	ops, err := listing.NewComment(a.State.People.Coop, whole)
	err = cmp.Or(proposal.CheckTitle(title), err)
	return command.CreateDocument(listing.CommentSchemaName, ops), err
}

// Reply answers a comment.
type Reply struct {
	Comment string `json:"comment"` // its ID or a prefix of it
	Text    string `json:"text"`    // "@Name" mentions and notifies a member
}

func (cmd Reply) Records(a *command.Author) ([]command.Unsigned, error) {
	c, err := view.FindComment(a.State, cmd.Comment)
	if err != nil {
		return nil, err
	}
	text := view.StoreMentions(a.State, cmd.Text)
	if _, err := listing.NewComment(c.ID, text); err != nil {
		return nil, err
	}
	naming := func(link record.ID) []byte { return commentBody(link, text) }
	link := command.CreateDocument(meeting.ReplySchema, []document.Op{
		document.Put("about", SubjectOf(a.State, c).String()), document.Put("to", c.ID.String()),
	})
	return append(link, command.Unsigned{Kind: document.KindCreate, Body: naming(c.ID), Naming: naming}), nil
}

// React sets the user's reaction to a comment, replacing any earlier one.
type React struct {
	Comment string `json:"comment"`
	// agree, disagree, thanks, celebrate or unsure, or the emoji itself; empty removes the reaction
	Emoji string `json:"emoji,omitempty"`
}

func (cmd React) Records(a *command.Author) ([]command.Unsigned, error) {
	c, err := view.FindComment(a.State, cmd.Comment)
	if err != nil {
		return nil, err
	}
	var names []string
	symbol := ""
	current := ""
	reactions := Reactions(a.View, c.ID)
	for _, e := range Emojis {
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
	return command.CreateDocument(meeting.ReactionSchema, ops), nil
}

// continueThread appends the comments that link the item which the last record creates to an earlier one. typed is
// the ID of the earlier item or a prefix of it, or "" for no link.
func continueThread(
	a *command.Author, all []command.Unsigned, kind thread.Kind, typed string,
) ([]command.Unsigned, error) {
	if typed == "" {
		return all, nil
	}
	id, err := FindSubject(a.State, typed)
	earlier, _, found := thread.Find(a.State, id)
	if err != nil || !found {
		return nil, reason.New("discussion/none", typed)
	}
	later := thread.Item{Kind: kind}
	back := func(created record.ID) []byte {
		later.ID = created // for forward, which is called next and is given the ID of this comment
		return commentBody(created, thread.BackText(earlier))
	}
	forward := func(record.ID) []byte { return commentBody(earlier.ID, thread.ForwardText(later)) }
	for _, naming := range []func(record.ID) []byte{back, forward} {
		all = append(all, command.Unsigned{Kind: document.KindCreate, Body: naming(record.ID{}), Naming: naming})
	}
	return all, nil
}

// commentBody returns the body that creates a comment. The text must be valid.
func commentBody(about record.ID, text string) []byte {
	ops, _ := listing.NewComment(about, text)
	return command.CreateDocument(listing.CommentSchemaName, ops)[0].Body
}
