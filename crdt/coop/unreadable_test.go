package coop_test

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// examine returns the report on a desk's export, and checks that Audit fails
// exactly if the report is incomplete.
func examine(t *testing.T, d *testDevice) coop.Report {
	t.Helper()
	file := d.c.Evidence("ledger")
	report, err := coop.Examine(file)
	if err != nil {
		t.Fatal(err)
	}
	equal(t, "state", report.Coop.State().Digest(), d.c.State().Digest())
	_, _, err = coop.Audit(file)
	equal(t, "Audit's error", errorText(err), errorText(report.Incomplete))
	return report
}

// appendRecord returns an evidence file with one more encoded record.
func appendRecord(file, encoded []byte) []byte {
	return append(binary.BigEndian.AppendUint32(slices.Clone(file), uint32(len(encoded))), encoded...)
}

// TestAuditReportsUnreadableRecord checks that a confirmed record which this version cannot
// interpret is reported, and that the rest of the export stays usable.
func TestAuditReportsUnreadableRecord(t *testing.T) {
	open := func(rule proposal.Rule, effects ...proposal.Effect) []byte {
		return record.Marshal(proposal.OpenBody{Title: "Plan", Rule: rule, Effects: effects, ClosesAt: 1})
	}
	for name, c := range map[string]struct {
		kind string
		body []byte
	}{
		"unknown kind":   {"deal/open", nil},
		"payment":        {ledger.KindTransfer, record.Marshal([]int{1, 2})},
		"invitation":     {member.KindInvite, record.Marshal([]int{1, 2, 3})},
		"re-seating":     {member.KindForcedChange, []byte{1}},
		"unknown effect": {proposal.KindOpen, open(proposal.Constitutional, proposal.Effect{Kind: "levy"})},
		"unknown rule":   {proposal.KindOpen, open("no-such-rule")},
		"edit":           {document.KindEdit, []byte{1}},
		"unknown schema": {document.KindCreate, document.Create{Schema: "deal",
			Ops: []document.Op{document.Put("title", "Eggs")}}.Encode()},
	} {
		t.Run(name, func(t *testing.T) {
			w, ds := found(t, "Ana")
			ana := ds[0]
			id := ana.write(c.kind, c.body)
			ana.pay(w.id, 1000)
			report := examine(t, ana)
			refuse(t, errorText(report.Incomplete), "evidence/unreadable(1, "+id.Short()+", "+c.kind+")")
			if len(report.Unreadable) != 1 || report.Unreadable[0].Record != id {
				t.Errorf("unreadable records: %+v", report.Unreadable)
			}
			treasury := ledger.AccountKey{Unit: "hour", Owner: w.id}
			equal(t, "treasury", report.Coop.State().Committed.Ledger.Account(treasury).Balance, 1000)
		})
	}
}

// TestAuditIsCompleteDespiteRejectedRecords checks that neither a record that breaks a rule nor an
// unconfirmed one makes an audit incomplete.
func TestAuditIsCompleteDespiteRejectedRecords(t *testing.T) {
	w, ds := found(t, "Ana")
	ana := ds[0]
	ben := ana.join("Ben")
	refuse(t, ana.problem(ana.write(ledger.KindTransfer, transfer(w.id, ledger.MaxAmount))), ledger.Short)
	ben.pull(ana).write("deal/open", nil)
	equal(t, "before confirmation", errorText(examine(t, ben).Incomplete), "")
	ana.pull(ben).ack()
	refuse(t, errorText(examine(t, ana).Incomplete), "evidence/unreadable")
}

// TestAuditOfNewerRulesIsIncomplete checks an export of a co-op that has adopted later rules.
func TestAuditOfNewerRulesIsIncomplete(t *testing.T) {
	w, ds := found(t, "Ana")
	ana := ds[0]
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules + 1})
	refuse(t, errorText(examine(t, ana).Incomplete), "evidence/newer-rules")
	ana.write(ledger.KindTransfer, transfer(w.id, 1))
	report := examine(t, ana)
	refuse(t, errorText(report.Incomplete), "evidence/newer-rules")
	equal(t, "skipped records", len(report.Unreadable), 1)
}

// TestAuditExplainsUndecodableRecords checks the errors for records that cannot be decoded or
// admitted.
func TestAuditExplainsUndecodableRecords(t *testing.T) {
	w, ds := found(t, "Ana")
	ana := ds[0]
	failure := func(encoded []byte) string {
		_, err := coop.Examine(appendRecord(ana.c.Evidence("ledger"), encoded))
		return errorText(err)
	}
	ack := ana.sign(coop.KindAck, nil)
	newer := ack.Encode()
	newer[bytes.Index(newer, ack.Raw)+1]++ // the header's first field is its version
	equal(t, "a newer header", failure(newer), "evidence/other-version(2)")
	refuse(t, failure([]byte{0x80}), "evidence/bad-record(2, evidence/undecodable")

	byStranger := func() []byte { return w.desk("Ben", "Ben", ana.held).sign(coop.KindAck, nil).Encode() }
	refuse(t, failure(byStranger()), "evidence/bad-record", "record/stranger")
	ana.write(member.KindAdmit, record.Marshal([]int{1}))
	equal(t, "after an unreadable admission", failure(byStranger()), "evidence/other-version(3)")
}
