package coop_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

func erasing(doc record.ID) []byte { return record.Marshal(coop.EraseBody{Doc: doc}) }

func typing(doc record.ID, at int, s string) []byte {
	return document.Edit{Doc: doc, Ops: []document.Op{document.Splice("text", at, 0, s)}}.Encode()
}

// has stores the changed bodies and reports whether a word occurs in the records
// or the cache.
func (d *testDevice) has(word string) bool {
	cache := cached(d.c).Fold
	d.c.StoreBodies(func(changed map[history.Ref]*record.Record) error {
		for ref, r := range changed {
			d.held[ref] = r
		}
		return nil
	})
	return bytes.Contains(append(cache, d.c.Evidence("ledger")...), []byte(word))
}

// TestErasureRemovesAllEdits checks that a committed erasure removes everything written to a
// listing, including rejected and late edits.
func TestErasureRemovesAllEdits(t *testing.T) {
	_, ana, ben, _, dora, _ := village(t)
	phone := dora.addDevice("phone")
	id := dora.offer("secret title")
	dora.offer("Eggs")
	dora.act(document.KindEdit, typing(id, 0, "secret text"))
	dora.write(document.KindEdit, typing(id, 99, "secret in vain"))
	early := phone.write(coop.KindErase, erasing(id))
	refuse(t, phone.pull(dora).problem(early), "document/unseen")
	phone.act(document.KindEdit, typing(id, 0, "secret and late"))
	refuse(t, ben.problem(ben.pull(dora).write(coop.KindErase, erasing(id))), "erase/of-another")
	dora.act(coop.KindErase, erasing(id))
	refuse(t, dora.problem(dora.write(coop.KindErase, erasing(id))), "erase/twice")
	equal(t, "there before the minutes", dora.has("secret title"), true)

	commitAll(ana.pull(dora, ben))
	ana.pull(phone)
	whole, cache := append([]*record.Record{}, ana.held...), coop.Stored{Fold: cached(ana.c).Fold}
	equal(t, "there after them", ana.has("secret"), false)
	equal(t, "the other listing", ana.has("Eggs"), true)
	equal(t, "bodies that are taken again", ana.c.Fill(whole), 0)
	same(ana, ana.restart(), ben.pull(ana), phone.pull(ana))
	for seed := range uint64(8) {
		equal(t, "in another order", replay(t, shuffled(whole, seed)).State().Digest(), ana.c.State().Digest())
	}
	crashed, _ := restore(t, whole, cache, nil) // the cache was written, but the bodies were not yet erased
	crashed.State()
	equal(t, "there after a crash", bytes.Contains(crashed.Evidence("ledger"), []byte("secret")), false)
}

// TestProposalTextsCannotBeErased checks that a proposal's text cannot be erased, sent header-only,
// or written with erasable records.
func TestProposalTextsCannotBeErased(t *testing.T) {
	_, ana, ben, cleo, _, _ := village(t)
	body := document.Create{Schema: proposal.TextSchemaName, Ops: proposal.NewText("Rules", "Be kind.")}.Encode()
	id := ana.act(document.KindCreateText, body)
	refuse(t, ana.problem(ana.write(coop.KindErase, erasing(id))), "erase/lasts")
	ana.decide([]*testDevice{ben, cleo}, proposal.Effect{Kind: proposal.EffectErase, Doc: id})
	commitAll(ana)
	equal(t, "erased", ana.c.State().Erased.Len(), 0)
	refuse(t, ana.problem(ana.write(document.KindCreate, body)), "document/unknown-schema")
	refuse(t, ana.problem(ana.write(document.KindEdit, typing(id, 0, "x"))), "document/unseen")
	lasting := document.Create{Schema: listing.SchemaName}.Encode()
	refuse(t, ana.problem(ana.write(document.KindCreateText, lasting)), "document/unknown-schema")
	_, _, err := ana.c.Add(ana.sign(document.KindEditText, typing(id, 0, "x")).Erase())
	refuse(t, fmt.Sprint(err), "A1")
}

// TestDecisionOrRecoveredOwnerCanErase checks that a decision can erase anyone's document, and
// that a recovered member can erase what their old device wrote.
func TestDecisionOrRecoveredOwnerCanErase(t *testing.T) {
	w, ana, ben, cleo, dora, _ := village(t)
	spam, old := dora.offer("Pills"), dora.offer("Bread")
	request, err := member.NewRecoveryRequest(member.JoinRequestTerms{Coop: w.id, Recovers: dora.id(), Name: "Dora",
		DeviceName: "new"}, key("new root"), key("new"))
	if err != nil {
		t.Fatal(err)
	}
	ana.pull(dora).decide([]*testDevice{ben, cleo}, proposal.Effect{Kind: proposal.EffectErase, Doc: spam},
		proposal.Effect{Kind: proposal.EffectRecover, Member: dora.id(), Body: request.Encode()})
	commitAll(ana)
	equal(t, "what was decided on", ana.has("Pills"), false)
	refuse(t, dora.problem(dora.pull(ana).write(coop.KindErase, erasing(old))), "device/revoked")
	recovered := w.desk("Dora", "new", ana.held)
	recovered.act(coop.KindErase, erasing(old))
	commitAll(ana.pull(recovered))
	equal(t, "what her old device wrote", ana.has("Bread"), false)
}

// TestErasureOutlastsForcedTellerChange checks that a document stays erased when the act is
// reverted and fails in the new order, even on a node that receives the body
// later.
func TestErasureOutlastsForcedTellerChange(t *testing.T) {
	tier.Long(t)
	w, ds := street(t)
	ana, dora, eve, finn := ds[0], ds[3], ds[4], ds[5]
	id := dora.offer("secret")
	phone := dora.addDevice("phone")
	act := phone.act(coop.KindErase, erasing(id))
	commitAll(ana.pull(phone), ds[1], ds[2])
	dora.act(member.KindRevoke, member.NewRevoke(phone.device()))
	dora.act(member.KindForcedChange, record.Marshal(w.signedBy(dora.plan(dora, eve, finn), "Cleo", "Dora", "Eve", "Finn")))
	commitAll(dora, eve, finn)
	commitAll(dora.pull(ana), eve, finn)
	refuse(t, dora.problem(act), "device/revoked")
	equal(t, "there", dora.has("secret"), false)
	same(dora, ana.pull(dora))
	dora.everywhere()
}

// TestLateBodiesGiveSameState checks that late bodies, in any order, give the same state as timely
// ones, and that nobody is blamed meanwhile.
func TestLateBodiesGiveSameState(t *testing.T) {
	w, ana, _, _, _, _ := village(t)
	before := len(ana.held)
	id := ana.offer("Eggs")
	for i, letter := range "abc" {
		ana.act(document.KindEdit, typing(id, i, string(letter)))
	}
	for missing := range 32 {
		d, late := w.desk("Ben", "late", ana.held[:before]), []*record.Record{}
		for i, r := range ana.held[before:] {
			if missing>>i&1 == 1 {
				late, r = append(late, r), r.Erase()
			}
			d.add(r)
		}
		troubles, _ := d.c.Troubles()
		equal(t, "troubles", len(troubles), 0)
		d = d.restart()
		for i := range late {
			if missing >= 16 {
				i = len(late) - 1 - i
			}
			d.c.Fill(late[i : i+1])
		}
		same(ana, d)
	}
}

// An undecodable edit names no document, whether its body arrives at once or late.
func TestUndecodableEditNamesNoDocument(t *testing.T) {
	_, ana, ben, _, _, eve := village(t)
	id := eve.offer("x")
	eve.act(coop.KindErase, erasing(id))
	commitAll(ana.pull(eve))
	r := eve.sign(document.KindEdit, document.Edit{Doc: id, Ops: []document.Op{{Verb: 99}}}.Encode())
	ben.pull(ana).add(r.Erase())
	ana.add(r)
	ben.c.State()
	ben.c.Fill([]*record.Record{r})
	same(ana, ben)
}

func TestReportGoesWithErasedDocument(t *testing.T) {
	_, ana, _, _, _, eve := village(t)
	id := ana.offer("x")
	eve.pull(ana).write(document.KindCreate, nil)
	eve.write(document.KindEdit, typing(id, 0, "x"))
	before, _ := ana.pull(eve).c.Troubles()
	ana.act(coop.KindErase, erasing(id))
	after, _ := ana.c.Troubles()
	equal(t, "further records, before and after", [2]int{before[0].More, after[0].More}, [2]int{1, 0})
}

// The cost of a late body includes the bytes of its document, not only the number
// of records.
func TestLateBodyCostCountsBytes(t *testing.T) {
	_, ana, _, _, dora, _ := village(t)
	id := dora.offer("Eggs")
	dora.act(document.KindEdit, typing(id, 0, strings.Repeat("a", 9<<10)))
	ana.pull(dora)
	dora.act(document.KindEdit, typing(id, 0, "late"))
	late := dora.held[len(dora.held)-1]
	ana.add(late.Erase())
	equal(t, "cost", ana.c.Fill([]*record.Record{late}), 3+9)
}
