package desk

import (
	"cmp"
	"fmt"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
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
	c, err := findRow(s.Comments, typed, none)
	if err == nil && !OpensDiscussion(s, c) {
		err = none
	}
	return c, orErased(s, typed, err)
}

func identifyPoll(s *coop.State, id record.ID) Item {
	if c, _ := s.Comments.Get(id); OpensDiscussion(s, c) {
		return Item{Kind: "discussion", ID: id, Title: DiscussionTitle(s, c)}
	}
	return Item{}
}

func searchablePollIDs(v *View) (ids []record.ID) {
	for c := range v.State.CommentsAbout(v.State.People.Coop) {
		ids = append(ids, c.ID)
	}
	return ids
}
