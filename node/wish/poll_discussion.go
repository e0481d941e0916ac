package wish

import (
	"cmp"
	"strings"

	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
)

// StartDiscussion starts a discussion that belongs to no proposal or draft. See [desk.OpensDiscussion].
type StartDiscussion struct {
	Title string `json:"title"`
	Text  string `json:"text,omitempty"` // "@Name" mentions and notifies a member
}

func (cmd StartDiscussion) Records(a *Author) ([]Unsigned, error) {
	title := text.Line(cmd.Title)
	whole := strings.TrimSpace(title + "\n\n" + desk.StoreMentions(a.State, cmd.Text))
	ops, err := listing.NewComment(a.State.People.Coop, whole)
	err = cmp.Or(proposal.CheckTitle(title), err)
	return createDocument(listing.CommentSchemaName, ops), err
}
