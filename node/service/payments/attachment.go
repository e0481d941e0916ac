package payments

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// AttachmentSubject is the [view.Subject] of attachments.
var AttachmentSubject = view.Subject{
	DescribeRecord: describeAttachmentRecord,
	Notify:         notifyOfAttachment,
}

// FindAttachable returns the ID and the title of the proposal or meeting that has an ID prefix.
func FindAttachable(s *coop.State, typed string) (view.Item, error) {
	if p, err := view.FindProposal(s, typed); err == nil {
		return view.Item{Kind: "proposal", ID: p.ID, Title: p.Title}, nil
	}
	m, err := view.FindRow(s.Meetings.Meetings, typed, reason.New("attachment/no-subject", typed))
	return view.Item{Kind: "meeting", ID: m.ID, Title: m.Title}, err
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

func describeAttachmentRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind == attachment.KindAdd {
		if b, ok := view.DecodeFields[attachment.AddBody](r); ok {
			return reason.New("attachment/says-add", b.To)
		}
	}
	return nil
}

// notifyOfAttachment tells everyone of a meeting's new files, those who have voted of a proposal's, and an author of
// files that came too late.
func notifyOfAttachment(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != attachment.KindAdd {
		return
	}
	b, _ := view.DecodeFields[attachment.AddBody](r.Load(ref))
	switch problem, rejected := r.State.Problem(n.ID); {
	case rejected && n.By == r.Me.ID:
		r.Notify(n, view.WhyYours, b.To, reason.New("attachment/news-rejected", problem.Reason))
	case rejected || n.By == r.Me.ID:
	case r.State.Meetings.Meetings.Has(b.To):
		r.Notify(n, view.WhyAll, b.To, reason.New("attachment/news-added", n.By, b.To))
	case r.State.Proposals.Ballots.Has(proposal.BallotKey{Proposal: b.To, Voter: r.Me.ID}):
		r.Notify(n, view.WhyYours, b.To, reason.New("attachment/news-added", n.By, b.To))
	}
}
