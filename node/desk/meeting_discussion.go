package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
)

// FindSubject is like [FindAbout], and also finds the drafts, meetings and amendments that can be discussed.
func FindSubject(s *coop.State, typed string) (record.ID, error) {
	id, err := FindAbout(s, typed)
	if !reason.Is(err, "about/none") {
		return id, err
	}
	if id, none := findEither(s.Texts, s.Meetings.Meetings, "about", typed); none == nil {
		return id, nil
	}
	if c, none := FindDiscussion(s, typed); none == nil {
		return c.ID, nil
	}
	if doc, none := findByID(s.Documents, "about", typed); none == nil && doc.Schema == proposal.AmendmentSchemaName {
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

// Answered returns the ID of the comment that c replies to, which may have been erased.
func (v *View) Answered(c listing.Comment) (id record.ID, isReply bool) {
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
func (v *View) Reactions(comment record.ID) map[string][]record.ID {
	all, seen := map[string][]record.ID{}, map[record.ID]bool{}
	for doc := range firstOf(v.State.DocumentsAbout(meeting.ReactionSchema, comment), maxReadDocuments) {
		if by, known := v.State.People.Person(doc.Owner); known && !seen[by.ID] {
			seen[by.ID] = true
			v, _ := v.Coop.Library().Value(doc.ID)
			all[v.Text("emoji")] = append(all[v.Text("emoji")], by.ID)
		}
	}
	return all
}

// readDiscussion reports mentions, replies, and the comments that [notifier.readDocument] does not know.
func (r *notifier) readDiscussion(n Notification) {
	c, ok := r.newComment(n)
	if !ok {
		return
	}
	subject := SubjectOf(r.State, c)
	owned, known := r.ownsSubject(subject)
	answered, isReply := r.Answered(c)
	parent, _ := r.State.Comments.Get(answered)
	switch said := reason.New(commentCode, n.by, subject); {
	case !known:
	case slices.Contains(Mentioned(c.Text), r.Me.ID):
		r.notify(n, WhyYours, subject, reason.New("news/mentioned", n.by, subject))
	case isReply && r.isMe(parent.Owner):
		r.notify(n, WhyYours, subject, reason.New("news/replied", n.by, subject))
	case r.State.Listings.Has(c.About) || r.State.Proposals.Proposals.Has(c.About):
	case OpensDiscussion(r.State, c): // it is reported as the start of the discussion
	case owned:
		r.notify(n, WhyYours, subject, said)
	case r.hasCommented(subject):
		r.notify(n, WhyCommented, subject, said)
	default:
		r.notify(n, WhyFollowed, subject, said)
	}
}

// ownsSubject reports whether the user created the subject of a discussion, and whether there is such a subject.
func (v *View) ownsSubject(id record.ID) (owned, known bool) {
	if l, ok := v.State.Listings.Get(id); ok {
		return v.isMe(l.Owner), true
	}
	if c, _ := v.State.Comments.Get(id); OpensDiscussion(v.State, c) {
		return v.isMe(c.Owner), true
	}
	if t, ok := v.State.Texts.Get(id); ok {
		return v.isMe(t.Owner), true
	}
	if m, ok := v.State.Meetings.Meetings.Get(id); ok {
		return m.Caller == v.Me.ID, true
	}
	p, ok := v.State.Proposals.Proposals.Get(id)
	return p.Author == v.Me.ID, ok
}
