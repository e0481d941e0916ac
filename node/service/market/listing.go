package market

import (
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
	"coop/node/reminder"
	"coop/node/service/decide"
	"coop/node/view"
)

// TaskSettleListing asks the user to resolve conflicting edits of a listing.
const TaskSettleListing view.TaskKind = "settle"

// ListingSubject is the [view.Subject] of listings and comments.
var ListingSubject = view.Subject{
	Tasks:          []view.TaskSource{{Kind: TaskSettleListing, Find: settleTasks}},
	Kinds:          []view.ItemKind{{Name: "listing", Reminders: reminder.Deals}},
	DescribeRecord: describeDocument,
	NotifyOfOthers: notifyOfDocument,
}

func settleTasks(v *view.View) (list view.TaskList) {
	for _, l := range UnsettledListings(v) {
		list.Add(view.Task{What: reason.New("task/settle", l.ID), Listing: &l.Listing})
	}
	return list
}

// HasListing reports whether the user may have a listing, open or closed. See [view.MayHave].
func HasListing(v *view.View) bool {
	return view.MayHave(v.State.Listings.All(), func(_ record.ID, l listing.Listing) bool { return l.Owner == v.Me.ID })
}

// MayTakeOver reports whether a listing was posted by someone else for the user, or for a member whom they help.
func MayTakeOver(v *view.View, l *listing.Listing) bool {
	person, ok := view.ListedFor(v.State, l)
	return ok && !v.IsMe(l.Owner) && view.ManagesListings(v.State, v.Me.ID, person) &&
		view.Replacement(v.State, l) == record.ID{}
}

// RefsOfComments iterates over the records that created the comments on a subject.
func RefsOfComments(v *view.View, about record.ID) iter.Seq[history.Ref] {
	return func(yield func(history.Ref) bool) {
		var ids []record.ID
		add := func(about record.ID) {
			for c := range v.State.CommentsAbout(about) {
				ids = append(ids, c.ID)
			}
		}
		if c, _ := v.State.Comments.Get(about); decide.OpensDiscussion(v.State, c) {
			ids = append(ids, about)
		}
		for _, subject := range decide.SubjectsOf(v.State, about) {
			add(subject)
			// see [decide.SubjectOf]
			for _, schema := range []string{meeting.ReplySchema, proposal.AmendmentSchemaName} {
				for doc := range v.State.DocumentsAbout(schema, subject) {
					add(doc.ID)
				}
			}
		}
		for _, id := range slices.Compact(record.SortIDs(ids)) {
			if ref, held := v.Coop.History().Find(id); held && !yield(ref) {
				return
			}
		}
	}
}

func describeDocument(_ *view.View, r *record.Record) *reason.Reason {
	var erase coop.EraseBody
	if r.Kind == coop.KindErase && record.Unmarshal(r.Body, &erase) == nil {
		return reason.New("record/erases", erase.Doc)
	}
	var hide coop.HideBody
	if r.Kind == coop.KindHide && record.Unmarshal(r.Body, &hide) == nil {
		return reason.New("record/hides", hide.Doc, hide.Why)
	}
	if r.Kind == coop.KindShow && record.Unmarshal(r.Body, &hide) == nil {
		return view.WithNote("record/shows", hide.Why, hide.Doc)
	}
	if !document.Creates(r.Kind) && !document.Edits(r.Kind) {
		return nil
	}
	if c, err := document.DecodeCreate(r.Body); document.Creates(r.Kind) && err == nil {
		switch c.Schema {
		case sealed.SchemaName:
			return reason.New("sealed/says-text")
		case sealed.KeysSchemaName:
			return reason.New("sealed/says-keys")
		}
		return reason.New("record/writes", c.Schema, titleInOps(c.Ops))
	}
	if e, err := document.DecodeEdit(r.Body); document.Edits(r.Kind) && err == nil {
		return reason.New("record/changes", e.Doc, titleInOps(e.Ops))
	}
	return nil
}

// titleInOps returns an excerpt of the first title or text that ops write.
func titleInOps(ops []document.Op) string {
	for _, op := range ops {
		if op.Text != "" && (op.Field == "title" || op.Field == "text") {
			return view.Excerpt(op.Text)
		}
	}
	return ""
}

// notifyOfDocument reports a new listing or comment.
func notifyOfDocument(r *view.Notifier, n view.Notification, kind string, _ history.Ref) {
	if kind != document.KindCreate {
		return
	}
	if l, ok := r.State.Listings.Get(n.ID); ok && !view.ListingOver(r.State, &l, r.Now) {
		code := "news/offers"
		if l.Kind == listing.Need {
			code = "news/needs"
		}
		who := n.By
		if person, ok := view.ListedFor(r.State, &l); ok {
			who = person
		}
		why, what := view.WhyAll, reason.New(code, who, l.ID)
		if s, found := searchFor(r.View, l); found {
			why, what = view.WhySearch, reason.New("news/search", who, l.ID, s.Words)
		}
		r.Notify(n, why, l.ID, what)
	}
	c, ok := r.NewComment(n)
	if !ok {
		return
	}
	l, isListing := r.State.Listings.Get(c.About)
	p, isProposal := r.State.Proposals.Proposals.Get(c.About)
	why := view.WhyFollowed
	switch {
	case !isListing && !isProposal:
		return
	case isListing && r.IsMe(l.Owner), isProposal && p.Author == r.Me.ID:
		why = view.WhyYours
	case r.HasCommented(c.About):
		why = view.WhyCommented
	}
	r.Notify(n, why, c.About, reason.New(view.CommentCode, n.By, c.About))
}
