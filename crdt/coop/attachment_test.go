package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
)

// writeAttachment creates an attachment document with one file.
func (d *testDevice) writeAttachment(description string) record.ID {
	file := attachment.File{Name: description + ".pdf", Size: 1, Blobs: []record.ID{{1}}}
	ops := attachment.Set{Description: description, Files: []attachment.File{file}}.Ops()
	return d.act(document.KindCreate, document.Create{Schema: attachment.SchemaName, Ops: ops}.Encode())
}

func (d *testDevice) attachProblem(to, doc record.ID) string {
	return d.problem(d.write(attachment.KindAdd, record.MarshalFields(attachment.AddBody{To: to, Doc: doc})))
}

func (d *testDevice) attach(to, doc record.ID) record.ID {
	d.act(attachment.KindAdd, record.MarshalFields(attachment.AddBody{To: to, Doc: doc}))
	return doc
}

func TestProposalAttachmentIsErasedByDecision(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ana, ben := all[0], all[1]
	id := ana.open()
	wrong, quote := ana.attach(id, ana.writeAttachment("wrong")), ana.attach(id, ana.writeAttachment("secret"))
	bens := ana.attach(id, ben.offer("Eggs"))
	refuse(t, ben.pull(ana).attachProblem(id, quote), "attachment/not-yours")
	refuse(t, ana.attachProblem(id, quote), "attachment/twice")
	refuse(t, ana.attachProblem(id, record.ID{}), "attachment/no-file")
	refuse(t, ana.attachProblem(quote, quote), "attachment/no-subject")
	ana.vote(id, proposal.Yes)
	ana.act(coop.KindErase, erasing(wrong))

	ben.pull(ana).vote(id, proposal.No)
	refuse(t, ana.problem(ana.pull(ben).write(coop.KindErase, erasing(quote))), "attachment/relied-on")
	ben.act(coop.KindErase, erasing(bens)) // Ana named it, but it is his
	all[2].pull(ana, ben).vote(id, proposal.No)
	sync(all...)
	refuse(t, ana.problem(ana.write(coop.KindErase, erasing(quote))), "attachment/relied-on")
	refuse(t, ana.attachProblem(id, record.ID{1}), "attachment/closed")

	ana.decide(all[1:], proposal.Effect{Kind: proposal.EffectErase, Doc: quote})
	sync(all...)
	commitAll(all...)
	equal(t, "there after a decision", ana.has("secret"), false)
	for doc := range ana.c.State().WithFiles() {
		t.Errorf("%v is still listed", doc)
	}
	same(ana, ana.restart(), ben.pull(ana))
}

func TestSignedMinutesFixMeetingAttachments(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := all[0], all[1], all[2]
	id := ana.meetingAct(meeting.KindCall, meetingCall(ana, ben))
	sync(all...)
	refuse(t, cleo.attachProblem(id, record.ID{1}), "attachment/not-yours")
	ben.act(coop.KindErase, erasing(ben.attach(id, ben.writeAttachment("draft"))))
	report := ben.attach(id, ben.writeAttachment("report"))
	for i := range byte(attachment.MaxPapers - 2) {
		ben.attach(id, record.ID{1, i})
	}
	refuse(t, ben.attachProblem(id, record.ID{2}), "attachment/many-papers")
	ana.pull(ben).meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana, ben))
	refuse(t, ben.problem(ben.pull(ana).write(coop.KindErase, erasing(report))), "attachment/relied-on")
	ben.meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana, ben))
	refuse(t, ben.attachProblem(id, record.ID{2}), "attachment/closed")
}

func TestAttachmentIgnoresEdits(t *testing.T) {
	_, all := foundUpgraded(t, "Ana")
	ana := all[0]
	doc := ana.writeAttachment("Rent")
	swap := []document.Op{document.Put("description", "Wine"), document.ListDelete("files", 0)}
	ana.act(document.KindEdit, document.Edit{Doc: doc, Ops: swap}.Encode())
	for _, d := range []*testDevice{ana, ana.restart()} {
		set, _ := d.c.State().Attached.Get(doc)
		equal(t, "description", set.Description, "Rent")
		equal(t, "files", len(set.Files), 1)
	}
}
