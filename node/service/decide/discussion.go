package decide

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/search"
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

// searchDiscussions returns the discussions whose titles have the words, in the order of their IDs.
func searchDiscussions(v *view.View, words string) (ids []record.ID) {
	s := v.State
	source := search.Source[listing.Comment]{
		Name: "discussions", Table: s.Comments, Related: []search.Related{search.ByID(s.Hidden)},
		Describe: func(id record.ID, c listing.Comment) search.Entry {
			if !OpensDiscussion(s, c) {
				return search.Entry{}
			}
			return search.Entry{Text: listing.SearchText(DiscussionTitle(s, c)), Keys: search.KeysOf(id)}
		},
		Rows: func(yield func(record.ID, listing.Comment) bool) {
			for c := range s.CommentsAbout(s.People.Coop) {
				if !yield(c.ID, c) {
					return
				}
			}
		},
	}
	for e := range search.Find(v, source, search.Matching(words)) {
		ids = append(ids, e.ID)
	}
	slices.Reverse(ids)
	return ids
}

// FindSubject is like [view.FindAbout], and also finds the drafts, meetings and amendments that can be discussed.
func FindSubject(s *coop.State, typed string) (record.ID, error) {
	id, err := view.FindAbout(s, typed)
	if !reason.Is(err, "about/none") {
		return id, err
	}
	if id, none := view.FindEither(s.Texts, s.Meetings.Meetings, "about", typed); none == nil {
		return id, nil
	}
	if c, none := FindDiscussion(s, typed); none == nil {
		return c.ID, nil
	}
	if doc, none := view.FindByID(s.Documents, "about", typed); none == nil &&
		doc.Schema == proposal.AmendmentSchemaName {
		return doc.ID, nil
	}
	return id, err
}

// SubjectOf returns the listing, proposal, draft or meeting in whose discussion c belongs, or else the comment
// that opened that discussion.
func SubjectOf(s *coop.State, c listing.Comment) record.ID {
	if OpensDiscussion(s, c) {
		return c.ID
	}
	doc, ok := s.Documents.Get(c.About)
	if ok && (doc.Schema == meeting.ReplySchema || doc.Schema == proposal.AmendmentSchemaName) {
		return doc.About
	}
	return c.About
}

// SubjectsOf returns id and, if it is a proposal's, the IDs of its drafts, whose comments are part of its discussion.
func SubjectsOf(s *coop.State, id record.ID) []record.ID {
	all := []record.ID{id}
	if p, ok := s.Proposals.Proposals.Get(id); ok {
		all = append(all, p.Doc)
		for _, earlier := range s.Proposals.PollOf(id).Revisions {
			all = append(all, earlier.Doc)
		}
	}
	return slices.DeleteFunc(all, func(id record.ID) bool { return id == record.ID{} })
}

// RepliedTo returns the ID of the comment that c replies to, which may have been erased.
func RepliedTo(v *view.View, c listing.Comment) (id record.ID, isReply bool) {
	if doc, _ := v.State.Documents.Get(c.About); doc.Schema != meeting.ReplySchema {
		return id, false
	}
	value, _ := v.Coop.Library().Value(c.About)
	id, err := record.ParseID(value.Text("to"))
	return id, err == nil
}

// Emoji is one of the reactions that Coop offers.
type Emoji struct {
	Name   string // what to type in its place
	Symbol string
}

// Emojis lists the reactions that Coop offers. Any other is ignored.
var Emojis = []Emoji{{"agree", "👍"}, {"disagree", "👎"}, {"thanks", "🙏"}, {"celebrate", "🎉"}, {"unsure", "🤔"}}

// Reactions returns the people who reacted to a comment, by emoji. Only each person's latest reaction counts.
func Reactions(v *view.View, comment record.ID) map[string][]record.ID {
	all, seen := map[string][]record.ID{}, map[record.ID]bool{}
	for doc := range view.FirstOf(v.State.DocumentsAbout(meeting.ReactionSchema, comment), maxReadDocuments) {
		if by, known := v.State.People.Person(doc.Owner); known && !seen[by.ID] {
			seen[by.ID] = true
			value, _ := v.Coop.Library().Value(doc.ID)
			all[value.Text("emoji")] = append(all[value.Text("emoji")], by.ID)
		}
	}
	return all
}

// readDiscussion reports mentions, replies, and the comments on anything but a listing or a proposal.
func readDiscussion(r *view.Notifier, n view.Notification) {
	c, ok := r.NewComment(n)
	if !ok {
		return
	}
	subject := SubjectOf(r.State, c)
	owned, known := ownsSubject(r.View, subject)
	answered, isReply := RepliedTo(r.View, c)
	parent, _ := r.State.Comments.Get(answered)
	switch said := reason.New(view.CommentCode, n.By, subject); {
	case !known:
	case slices.Contains(view.Mentioned(c.Text), r.Me.ID):
		r.Notify(n, view.WhyYours, subject, reason.New("news/mentioned", n.By, subject))
	case isReply && r.IsMe(parent.Owner):
		r.Notify(n, view.WhyYours, subject, reason.New("news/replied", n.By, subject))
	case r.State.Listings.Has(c.About) || r.State.Proposals.Proposals.Has(c.About):
	case OpensDiscussion(r.State, c): // it is reported as the start of the discussion
	case owned:
		r.Notify(n, view.WhyYours, subject, said)
	case r.HasCommented(subject):
		r.Notify(n, view.WhyCommented, subject, said)
	default:
		r.Notify(n, view.WhyFollowed, subject, said)
	}
}

// ownsSubject reports whether the user created the subject of a discussion, and whether there is such a subject.
func ownsSubject(v *view.View, id record.ID) (owned, known bool) {
	if l, ok := v.State.Listings.Get(id); ok {
		return v.IsMe(l.Owner), true
	}
	if c, _ := v.State.Comments.Get(id); OpensDiscussion(v.State, c) {
		return v.IsMe(c.Owner), true
	}
	if t, ok := v.State.Texts.Get(id); ok {
		return v.IsMe(t.Owner), true
	}
	if m, ok := v.State.Meetings.Meetings.Get(id); ok {
		return m.Caller == v.Me.ID, true
	}
	p, ok := v.State.Proposals.Proposals.Get(id)
	return p.Author == v.Me.ID, ok
}
