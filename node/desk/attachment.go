package desk

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/proposal"
)

// AttachmentSubject is the [Subject] of attachments.
var AttachmentSubject = Subject{
	DescribeRecord: describeAttachmentRecord,
	Notify:         notifyOfAttachment,
}

// FindAttached returns the ID of the attachment document that has an ID prefix. It also accepts the ID of the record
// that attached the document to a proposal or a meeting, which is what that command returns.
func FindAttached(s *coop.State, typed string) (record.ID, error) {
	none := reason.New("attachment/none", typed)
	doc, err := findRow(s.Documents, typed, none)
	if err == nil && !s.Attached.Has(doc.ID) {
		err = none
	}
	if reason.Is(err, none.Code) {
		switch docs := attachedBy(s, typed); {
		case len(docs) > 1:
			err = reason.New("id/several", typed, len(docs))
		case len(docs) == 1 && s.Attached.Has(docs[0]):
			return docs[0], nil
		case len(docs) == 1:
			typed = docs[0].String() // it may have been erased
		}
	}
	return doc.ID, orErased(s, typed, err)
}

// attachedBy returns the documents that the records with an ID prefix attached to proposals and meetings.
func attachedBy(s *coop.State, typed string) (docs []record.ID) {
	prefix := strings.ToLower(strings.TrimSpace(typed))
	for _, papers := range s.Attachments.Papers.All() {
		for _, p := range papers {
			if strings.HasPrefix(p.Record.String(), prefix) {
				docs = append(docs, p.Doc)
			}
		}
	}
	return docs
}

// FindAttachable returns the ID and the title of the proposal or meeting that has an ID prefix.
func FindAttachable(s *coop.State, typed string) (Item, error) {
	if p, err := FindProposal(s, typed); err == nil {
		return Item{Kind: "proposal", ID: p.ID, Title: p.Title}, nil
	}
	m, err := findRow(s.Meetings.Meetings, typed, reason.New("attachment/no-subject", typed))
	return Item{Kind: "meeting", ID: m.ID, Title: m.Title}, err
}

// SharingFiles returns the other documents that have one of the files of doc, and so preserve it if doc is erased.
func SharingFiles(s *coop.State, doc record.ID) (others []record.ID) {
	set, _ := s.Attached.Get(doc)
	if len(set.Files) == 0 {
		return nil
	}
	shared := func(f attachment.File) bool {
		return slices.ContainsFunc(set.Files, func(o attachment.File) bool { return slices.Equal(f.Blobs, o.Blobs) })
	}
	for other, files := range s.WithFiles() {
		if other.ID != doc && slices.ContainsFunc(files, shared) {
			others = append(others, other.ID)
		}
	}
	return others
}

func describeAttachmentRecord(_ *View, r *record.Record) *reason.Reason {
	if r.Kind == attachment.KindAdd {
		if b, ok := decodeFields[attachment.AddBody](r); ok {
			return reason.New("attachment/says-add", b.To)
		}
	}
	return nil
}

// notifyOfAttachment tells everyone of a meeting's new files, those who have voted of a proposal's, and an author of
// files that came too late.
func notifyOfAttachment(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != attachment.KindAdd {
		return
	}
	b, _ := decodeFields[attachment.AddBody](r.Load(ref))
	switch problem, rejected := r.State.Problem(n.ID); {
	case rejected && n.by == r.Me.ID:
		r.notify(n, WhyYours, b.To, reason.New("attachment/news-rejected", problem.Reason))
	case rejected || n.by == r.Me.ID:
	case r.State.Meetings.Meetings.Has(b.To):
		r.notify(n, WhyAll, b.To, reason.New("attachment/news-added", n.by, b.To))
	case r.State.Proposals.Ballots.Has(proposal.BallotKey{Proposal: b.To, Voter: r.Me.ID}):
		r.notify(n, WhyYours, b.To, reason.New("attachment/news-added", n.by, b.To))
	}
}
