package coop

import (
	"iter"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/table"
)

// attachmentRules is the [subject] for attachments.
type attachmentRules struct{ noRules }

func (attachmentRules) kinds() map[string]kind {
	return map[string]kind{attachment.KindAdd: {act: (*step).addAttachment, body: attachment.AddBody{}}}
}

func (attachmentRules) schemas() []document.Schema { return []document.Schema{attachment.Schema()} }

func (attachmentRules) superseded() []string { return []string{"attachment/closed"} }

func (s *step) addAttachment(by member.Member, r *record.Record) error {
	var b attachment.AddBody
	if err := s.People.DecodeBody(r, &b); err != nil {
		return err
	}
	if err := s.CheckAttach(by, b.To); err != nil {
		return err
	}
	return s.Attachments.Add(b.To, attachment.Paper{Doc: b.Doc, By: by.ID, Record: r.ID})
}

// CheckAttach returns why by cannot attach files to a proposal or a meeting, or nil.
func (a *Acts) CheckAttach(by member.Member, to record.ID) error {
	if err := a.People.Need(member.Attachments); err != nil {
		return err
	}
	var open, responsible bool
	if p, ok := a.Proposals.Proposals.Get(to); ok {
		open, responsible = p.Status == proposal.StatusOpen, p.Author == by.ID
	} else if m, ok := a.Meetings.Meetings.Get(to); ok {
		open, responsible = m.Open(), m.Signs(by.ID) || m.MayOrganise(a.People, by)
	} else {
		return reason.New("attachment/no-subject", to.Short())
	}
	switch {
	case !responsible || !a.People.InGoodStanding(by):
		return reason.New("attachment/not-yours")
	case !open:
		return reason.New("attachment/closed")
	}
	return nil
}

// ReliedOn reports whether others rely on a document that its author attached, so that only a decision can erase it.
func (a *Acts) ReliedOn(doc, author record.ID) bool {
	use, used := a.Attachments.UseBy(doc, author)
	if !used || use.Booked {
		return use.Booked
	}
	if m, ok := a.Meetings.Meetings.Get(use.About); ok {
		return len(m.Signatures) > 0
	}
	if p, _ := a.Proposals.Proposals.Get(use.About); p.Status != proposal.StatusOpen {
		return p.Status != proposal.StatusWithdrawn
	}
	for key := range a.Proposals.Ballots.From(proposal.BallotKey{Proposal: use.About}) {
		if key.Proposal != use.About || key.Voter != author {
			return key.Proposal == use.About
		}
	}
	return false
}

// WithFiles iterates over the attachment documents that have files, newest first.
func (c Contents) WithFiles() iter.Seq2[Document, []attachment.File] {
	return func(yield func(Document, []attachment.File) bool) {
		for l := range table.LinkedBackward(c.withFiles, record.ID{}) {
			d, _ := c.Documents.Get(l.ID)
			if set, _ := c.Attached.Get(l.ID); !yield(d, set.Files) {
				return
			}
		}
	}
}

// firstVersion returns the first version of a document whose current value is v.
func (c *Coop) firstVersion(doc record.ID, v document.Value) document.Value {
	if len(c.library.History(doc)) > 1 {
		v, _ = c.library.ValueAt(doc, []record.ID{doc}) // a document always has its first version
	}
	return v
}

// putAttached stores the first version of an attachment document, whose current value is v.
func (c *Coop) putAttached(doc record.ID, v document.Value) {
	set := attachment.FromValue(c.firstVersion(doc, v))
	c.contents.Attached.Put(doc, set)
	if len(set.Files) > 0 {
		c.contents.withFiles.Put(c.filesLink(doc), true)
	}
}

// deleteAttached undoes putAttached, if doc is an attachment document.
func (c *Coop) deleteAttached(doc record.ID) {
	if c.contents.Attached.Has(doc) {
		c.contents.Attached.Delete(doc)
		c.contents.withFiles.Delete(c.filesLink(doc))
	}
}

func (c *Coop) filesLink(doc record.ID) table.Link {
	return table.Link{Rank: int64(c.h.At(c.find(doc)).Depth), ID: doc}
}
