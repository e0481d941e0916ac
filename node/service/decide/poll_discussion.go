package decide

import (
	"cmp"
	"fmt"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/thread"
	"coop/node/view"
)

// OpensDiscussion reports whether c starts a discussion of its own. Such a comment is about the co-op itself, and its
// first line is the title. It is edited, hidden and erased like any other.
func OpensDiscussion(s *coop.State, c listing.Comment) bool {
	return c.ID != record.ID{} && c.About == s.People.Coop
}

// DiscussionTitle returns the title of the discussion that c opens, or its ID if its text may not be shown.
func DiscussionTitle(s *coop.State, c listing.Comment) string {
	title, _, _ := strings.Cut(c.Text, "\n")
	if c.Withdrawn || s.Hidden.Has(c.ID) {
		title = ""
	}
	return cmp.Or(fmt.Sprintf("%.*s", proposal.MaxTitleLen, text.Line(title)), c.ID.Short())
}

// FindDiscussion returns the opening comment of the discussion that has an ID prefix.
func FindDiscussion(s *coop.State, typed string) (listing.Comment, error) {
	none := reason.New("discussion/none", typed)
	c, err := view.FindRow(s.Comments, typed, none)
	if err == nil && !OpensDiscussion(s, c) {
		err = none
	}
	return c, view.OrErased(s, typed, err)
}

func identifyPoll(s *coop.State, id record.ID) view.Item {
	if c, _ := s.Comments.Get(id); OpensDiscussion(s, c) {
		return view.Item{Kind: "discussion", ID: id, Title: DiscussionTitle(s, c)}
	}
	return view.Item{}
}

func searchablePollIDs(v *view.View) (ids []record.ID) {
	for c := range v.State.CommentsAbout(v.State.People.Coop) {
		ids = append(ids, c.ID)
	}
	return ids
}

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

// continueThread appends the comments that link the item which the last statement creates to an earlier one. typed is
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
