package market

import (
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
)

// Comment posts a comment on a listing, a proposal, a draft, an amendment or a meeting.
// "@Name" in its text mentions and notifies a member.
type Comment struct {
	About string `json:"about"`
	Text  string `json:"text"`
}

func (cmd Comment) Records(a *command.Author) ([]command.Unsigned, error) {
	about, err := decide.FindSubject(a.State, cmd.About)
	if err != nil {
		return nil, err
	}
	ops, err := listing.NewComment(about, view.StoreMentions(a.State, cmd.Text))
	return command.CreateDocument(listing.CommentSchemaName, ops), err
}

// EditComment replaces the text of one of this member's comments.
type EditComment struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

func (cmd EditComment) Records(a *command.Author) ([]command.Unsigned, error) {
	stored := view.StoreMentions(a.State, cmd.Text)
	return editComment(a, cmd.ID, func(v document.Value) ([]document.Op, error) {
		return listing.EditComment(v, stored)
	})
}

// WithdrawComment withdraws one of this member's comments.
type WithdrawComment struct {
	ID string `json:"id"`
}

func (cmd WithdrawComment) Records(a *command.Author) ([]command.Unsigned, error) {
	return editComment(a, cmd.ID, listing.WithdrawComment)
}

func editComment(
	a *command.Author, typed string, ops func(document.Value) ([]document.Op, error),
) ([]command.Unsigned, error) {
	c, err := view.FindComment(a.State, typed)
	if err != nil {
		return nil, err
	}
	return decide.EditWithText(a, c.ID, ops)
}

// Hide hides a listing or comment from everyone. Only a moderator can give this
// command.
type Hide struct {
	ID  string `json:"id"`
	Why string `json:"why"`
}

func (cmd Hide) Records(a *command.Author) ([]command.Unsigned, error) {
	return moderate(a, coop.KindHide, cmd.ID, cmd.Why)
}

// Show makes a hidden listing or comment visible again.
type Show struct {
	ID  string `json:"id"`
	Why string `json:"why,omitempty"`
}

func (cmd Show) Records(a *command.Author) ([]command.Unsigned, error) {
	return moderate(a, coop.KindShow, cmd.ID, cmd.Why)
}

func moderate(a *command.Author, kind, typed, why string) ([]command.Unsigned, error) {
	id, err := view.FindContent(a.State, typed)
	return command.SingleRecord(kind, coop.HideBody{Doc: id, Why: text.Line(why)}), err
}

// Erase permanently erases one of this member's listings or comments from all
// computers.
type Erase struct {
	ID string `json:"id"`
}

func (cmd Erase) Records(a *command.Author) ([]command.Unsigned, error) {
	id, err := view.FindErasable(a.State, cmd.ID)
	return command.SingleRecord(coop.KindErase, coop.EraseBody{Doc: id}), err
}
