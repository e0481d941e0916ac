package coop_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// plantedBugs are two ways in which a rule can fail: at once, or by breaking an invariant.
var plantedBugs = map[string]func(*coop.Acts){
	"panic": func(*coop.Acts) { panic("planted") },
	"unbalanced": func(a *coop.Acts) {
		a.Ledger.Accounts.Put(ledger.AccountKey{Unit: "hour", Owner: record.ID{9}}, ledger.Account{Balance: 1})
	},
}

// plantAt plants a bug in the rule for one record.
func plantAt(t *testing.T, id record.ID, bug func(*coop.Acts)) (fix func()) {
	return coop.Plant(t, func(a *coop.Acts, r *record.Record) {
		if r.ID == id {
			bug(a)
		}
	})
}

// survivor returns a desk with these records that contains panics. If eager is set, it reads its
// state after each record.
func (w *world) survivor(held []*record.Record, eager bool) *testDevice {
	d := w.desk("nobody", "survivor", nil)
	d.c.Survive(func(any) {})
	for _, r := range held {
		if d.add(r); eager {
			d.c.State()
		}
	}
	return d
}

// restoredSurvivor starts a co-op that contains panics.
func restoredSurvivor(t *testing.T, s coop.Stored) *coop.Coop {
	t.Helper()
	c := coop.New(s.Load)
	c.Survive(func(any) {})
	if _, err := c.Restore(s); err != nil {
		t.Fatal(err)
	}
	return c
}

// TestCommittedPanicFreezesAllNodesAlike checks that a committed act that panics stops the state before its batch, on
// every node alike, and that a fixed program continues.
func TestCommittedPanicFreezesAllNodesAlike(t *testing.T) {
	for name, bug := range plantedBugs {
		for _, opens := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", opens an epoch: ", opens), func(t *testing.T) {
				w, ana, ben, cleo, dora, _ := village(t)
				teller := ana
				ana.pay(w.id, 1)
				if opens {
					teller = ben
					ana.decide([]*testDevice{ben, cleo, dora},
						proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{ben.device()}})
					ana.ack()
				}
				before, caches := ana.c.State(), cached(ana.c)
				equal(t, "acts that wait", before.Provisional(), 0)
				cleo.pull(ana).pay(w.id, 2) // in the same batch
				fatal := cleo.pay(w.id, 4)
				teller.pull(cleo).ack()
				later := teller.pay(w.id, 8)
				want, anchors := teller.c.State().Digest(), teller.c.Log().Anchors()

				fix := plantAt(t, fatal, bug)
				caches.Load, caches.Records, caches.Anchors = teller.load, len(teller.held), anchors
				frozen := []*coop.Coop{restoredSurvivor(t, caches)}
				for seed := range uint64(4) {
					frozen = append(frozen, w.survivor(shuffled(teller.held, seed), seed%2 == 0).c)
				}
				for _, c := range frozen {
					s := c.State()
					refuse(t, errorText(c.ReadOnly()), "bug/frozen("+fatal.Short()+", ledger/transfer)")
					equal(t, "the last leader", s.Last, before.Last)
					equal(t, "committed records", s.Order, before.Order)
					equal(t, "the committed state", bytes.Equal(bytesOf(s.Committed), bytesOf(before.Committed)), true)
					equal(t, "the shown state", bytes.Equal(bytesOf(&s.Acts), bytesOf(before.Committed)), true)
					equal(t, "confirmed", s.InLog(fatal) || s.InLog(later), false)
					equal(t, "digest", s.Digest(), frozen[0].State().Digest())
					equal(t, "snapshot bytes", len(cached(c).Fold), 0)
				}
				written := cached(frozen[0])
				_, _, err := coop.Audit(frozen[0].Evidence("ledger"))
				refuse(t, errorText(err), "bug/audit")

				fix()
				for _, s := range []coop.Stored{caches, written} {
					fixed, _ := restore(t, teller.held, s, frozen[0].Log().Anchors())
					equal(t, "digest of a fixed program", fixed.State().Digest(), want)
				}
			})
		}
	}
}

// TestPendingPanicBlocksNoOtherOperation checks that a provisional act that panics is left out, without being rejected
// or holding up the others.
func TestPendingPanicBlocksNoOtherOperation(t *testing.T) {
	for name, bug := range plantedBugs {
		t.Run(name, func(t *testing.T) {
			w, ana, ben, _, _, _ := village(t)
			phone := ben.addDevice("phone")
			first, fatal, last := ben.pay(w.id, 1), ben.pay(w.id, 2), ben.pay(w.id, 4)
			ben.act(member.KindRevoke, record.Marshal(member.KeyBody{Key: phone.device()})) // starts the lenient state
			want := ben.c.State().Digest()

			fix := plantAt(t, fatal, bug)
			for _, eager := range []bool{true, false} {
				d := w.survivor(ben.held, eager)
				s := d.c.State()
				equal(t, "the treasury", d.balance(w.id), 5)
				equal(t, "read-only", errorText(d.c.ReadOnly()), "")
				equal(t, "problems", problems(s), "")
				equal(t, "warnings", fmt.Sprint(d.c.Bugs()), "[bug/pending("+fatal.Short()+", ledger/transfer)]")
				equal(t, "confirmed", s.InLog(fatal), false)
				equal(t, "applied", slices.Contains(s.Pending, first) && slices.Contains(s.Pending, last), true)
				equal(t, "acts that wait", s.Provisional(), 5)
			}
			d := w.survivor(ben.held, false)
			caches := cached(d.c)
			fix()
			fixed, covered := restore(t, d.held, caches, nil)
			equal(t, "cached records", covered, len(d.held))
			equal(t, "digest of a fixed program", fixed.State().Digest(), want)

			ana.pay(w.id, 8) // the act is tried again in its new position
			equal(t, "the treasury", d.pull(ana).balance(w.id), 15)
			equal(t, "warnings", len(d.c.Bugs()), 0)
		})
	}
}

// TestTrialPanicIsReportedAsBug checks that the trial of an act reports a bug, and that only a co-op that was
// told to contains it.
func TestTrialPanicIsReportedAsBug(t *testing.T) {
	w, ana, _, _, _, _ := village(t)
	d := w.survivor(ana.held, false)
	want := d.c.State().Digest()
	ana.c.State()
	for _, bug := range plantedBugs {
		coop.Plant(t, func(a *coop.Acts, _ *record.Record) { bug(a) })
		refuse(t, errorText(d.c.Try(ana.device(), ledger.KindTransfer, transfer(w.id, 1))), "bug/trial(ledger/transfer)")
		equal(t, "digest", d.c.State().Digest(), want)
	}
	refuse(t, errorText(d.c.TryAutomatic(ana.device(), proposal.KindClose, nil)), "bug/trial(vote/close)")
	equal(t, "warnings", fmt.Sprint(d.c.Bugs()), "[bug/due]")
	defer func() { equal(t, "a panic reaches the caller", recover() != nil, true) }()
	_ = ana.c.Try(ana.device(), ledger.KindTransfer, transfer(w.id, 1))
}

// TestDiagnosticsPanicDoesNotStopStateMachine checks that the state machine goes on when it cannot classify a vote.
func TestDiagnosticsPanicDoesNotStopStateMachine(t *testing.T) {
	w, ana, ben, _, _, _ := village(t)
	id := ana.open()
	cast := ben.pull(ana).vote(id, proposal.Yes)
	paid := ana.pull(ben).pay(w.id, 3)
	plantAt(t, cast, func(a *coop.Acts) { a.Proposals.Ballots.Delete(proposal.BallotKey{Proposal: id, Voter: ben.id()}) })
	d := w.survivor(ana.held, false)
	equal(t, "read-only", errorText(d.c.ReadOnly()), "")
	equal(t, "confirmed", d.c.State().InLog(paid), true)
	equal(t, "problems", problems(d.c.State()), "")
	equal(t, "warnings", fmt.Sprint(d.c.Bugs()), "[bug/troubles]")
	equal(t, "cacheable", d.c.Cacheable(), false)
}

// TestDocumentPanicAffectsOneDocument checks that a panic leaves out one document, rejects none of its records, and
// does not keep it from being erased.
func TestDocumentPanicAffectsOneDocument(t *testing.T) {
	_, ana, _, _, _, _ := village(t)
	eggs, milk := ana.offer("Eggs"), ana.offer("Milk")
	fatal := ana.act(document.KindEdit, typing(eggs, 0, "fresh"))
	next := ana.act(document.KindEdit, typing(eggs, 5, " and brown"))
	armed := true
	c := coop.New(nil)
	c.Survive(func(any) {})
	ana.ack() // so that checking the cached graph does not read the edit
	s := coop.Stored{Graph: cached(ana.c).Graph, Records: len(ana.held)}
	s.Load = func(ref history.Ref) *record.Record {
		if ana.held[ref].ID == fatal && armed {
			armed = false
			panic("planted")
		}
		return ana.held[ref]
	}
	if _, err := c.Restore(s); err != nil {
		t.Fatal(err)
	}
	equal(t, "warnings", fmt.Sprint(c.Bugs()), "[bug/document("+fatal.Short()+", doc/edit)]")
	equal(t, "the document is shown", c.State().Listings.Has(eggs), false)
	equal(t, "another is shown", c.State().Listings.Has(milk), true)
	equal(t, "problems", problems(c.State()), "")
	equal(t, "read-only", errorText(c.ReadOnly()), "")
	equal(t, "cacheable", c.Cacheable(), false)

	ana.act(coop.KindErase, record.Marshal(coop.EraseBody{Doc: eggs}))
	if _, _, err := c.Add(ana.held[len(ana.held)-1]); err != nil {
		t.Fatal(err)
	}
	c.State()
	for _, id := range []record.ID{eggs, fatal, next} {
		ref, _ := c.History().Find(id)
		equal(t, "erased", c.HeaderOnly(ref), true)
	}
}

// TestOnlyDecisiveBranchesFreezeTheCoop checks which branches of the log freeze the co-op.
func TestOnlyDecisiveBranchesFreezeTheCoop(t *testing.T) {
	w, ds := street(t)
	ana, ben, cleo, dora := ds[0], ds[1], ds[2], ds[3]
	start := ana.c.State()
	terms := w.signedBy(dora.plan(dora), "Ana", "Dora", "Eve", "Finn")
	unaware := ana.pay(w.id, 1)
	commitAll(ana, ben, cleo)
	forcedChange := dora.pull(ana).act(member.KindForcedChange, terms.Encode())
	aware := dora.pay(w.id, 2)
	ana.pull(dora)
	for range 8 { // the old tellers commit it on their branch too
		sync(ana, ben, cleo)
		ana.ack()
		ben.ack()
		cleo.ack()
	}
	dora.pull(ana, ben, cleo).ack()
	onOldBranch := func(a *coop.Acts) {
		if len(a.People.Tellers) == 3 {
			panic("planted")
		}
	}
	want := dora.c.State().Digest()

	plantAt(t, aware, onOldBranch)
	d := w.survivor(dora.held, false)
	equal(t, "after a panic that no verdict depends on", errorText(d.c.Frozen()), "")
	equal(t, "digest", d.c.State().Digest(), want)
	equal(t, "cacheable", d.c.Cacheable(), false)

	plantAt(t, unaware, onOldBranch)
	refuse(t, errorText(w.survivor(dora.held, false).c.Frozen()), "bug/frozen("+unaware.Short())

	plantAt(t, forcedChange, plantedBugs["panic"])
	d = w.survivor(dora.held, false)
	refuse(t, errorText(d.c.Frozen()), "bug/frozen("+forcedChange.Short())
	equal(t, "the state", bytes.Equal(bytesOf(&d.c.State().Acts), bytesOf(start.Committed)), true)
}

// TestFrozenCoopRejectsNoTellerChange checks that a frozen co-op has no verdict on a forced change that
// continues from a later leader.
func TestFrozenCoopRejectsNoTellerChange(t *testing.T) {
	w, ana, ben, _, _, _ := village(t)
	fatal := ana.pay(w.id, 1)
	ben.pull(ana).act(member.KindForcedChange, w.signedBy(ben.plan(ben), "Ana", "Ben", "Cleo").Encode())
	plantAt(t, fatal, plantedBugs["panic"])
	d := w.survivor(ben.held, false)
	refuse(t, errorText(d.c.Frozen()), "bug/frozen("+fatal.Short())
	equal(t, "problems", problems(d.c.State()), "")
}
