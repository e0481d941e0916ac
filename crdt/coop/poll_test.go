package coop_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func (d *testDevice) openPoll(kind tally.Type, choices ...proposal.Choice) record.ID {
	d.w.t.Helper()
	terms := proposal.Terms{Type: kind, Choices: choices, OpenBody: proposal.OpenBody{
		Title: "Which one", Rule: proposal.Ordinary, ClosesAt: d.w.clock + 7*24*time.Hour.Milliseconds(),
	}}
	name, body, err := terms.Record(d.c.People(), d.id())
	if err != nil {
		d.w.t.Fatal(err)
	}
	return d.act(name, body)
}

func (d *testDevice) pollOf(id record.ID) proposal.Poll { return d.c.State().Proposals.PollOf(id) }

func (d *testDevice) castBallot(id record.ID, marks ...int) record.ID {
	d.w.t.Helper()
	poll := d.pollOf(id)
	return d.act(poll.BallotRecord(poll.Revision, marks, "because"))
}

func (d *testDevice) closePoll(id record.ID) { d.act(d.pollOf(id).CloseRecord(d.key)) }

func (d *testDevice) amendPoll(id record.ID) record.ID {
	doc := record.ID{1}
	return d.act(proposal.KindAmend, record.MarshalFields(proposal.AmendBody{
		Poll: id, Revision: 1, Amendment: doc, Doc: doc, Version: []record.ID{doc}, ClosesAt: d.proposal(id).ClosesAt,
	}))
}

// sortLater makes the device's next record sort after those that others write in a partition.
func (d *testDevice) sortLater() *testDevice {
	for range 5 {
		d.ack()
	}
	return d
}

var twoOptions = []proposal.Choice{{Text: "A"}, {Text: "B"}}

func TestNonceIsDueOnlyAfterTheCloseIsCommitted(t *testing.T) {
	_, ds := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := ds[0], ds[1], ds[2]
	id := ana.openPoll(tally.TypeApprove, twoOptions...)
	ana.castBallot(id, 0)
	ben.pull(ana).castBallot(id, 1)
	commitAll(ds...)
	deadline := time.UnixMilli(ana.proposal(id).ClosesAt)
	if due, next := ana.c.DueWithKey(ana.key, deadline.Add(-1)); due != nil || !next.Equal(deadline) {
		t.Fatalf("before the deadline: %v, next at %v", due, next)
	}
	for _, d := range []*testDevice{ana, ben} {
		due, _ := d.pull(ana).c.DueWithKey(d.key, deadline)
		equal(t, "closes that are due", len(due), 1)
		d.act(due[0].Kind, due[0].Body)
	}
	if len(ben.pollOf(id).Lot) != 2 || ben.c.DueReveals(ben.key) != nil {
		t.Fatalf("Ben would reveal his nonce after a provisional close: %+v", ben.pollOf(id))
	}
	commitAll(ds...)
	restored, _ := restore(t, ana.held, cached(ana.c), nil)
	equal(t, "digest after a restart", restored.State().Digest(), ana.c.State().Digest())
	equal(t, "nonces that Cleo owes", len(cleo.c.DueReveals(cleo.key)), 0)
	for _, d := range []*testDevice{ana, ben} {
		equal(t, "status", d.proposal(id).Status, proposal.StatusOpen)
		due := d.c.DueReveals(d.key)
		equal(t, "nonces that are due", len(due), 1)
		d.act(due[0].Kind, due[0].Body)
		equal(t, "nonces that are due afterwards", len(d.c.DueReveals(d.key)), 0)
	}
	commitAll(ds...)
	same(ds...)
	equal(t, "winners", len(cleo.pollOf(id).Winners), 1)
}

func TestTellerClosesAtMostSixteenPollsAtOnce(t *testing.T) {
	_, ds := foundUpgraded(t, "Ana")
	for range 17 {
		ds[0].openPoll(tally.TypeConsent)
	}
	now := time.UnixMilli(ds[0].w.clock).AddDate(0, 1, 0)
	if due, next := ds[0].c.DueWithKey(ds[0].key, now); len(due) != 16 || next.IsZero() || next.After(now) {
		t.Errorf("%d records are due, and the next at %v", len(due), next)
	}
}

// TestPollsConvergeAfterPartition has Ana and Ben write on one side of a partition, and Cleo, the author, on the other.
func TestPollsConvergeAfterPartition(t *testing.T) {
	base, ds := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ds[0].decide(ds[1:], proposal.Effect{Kind: proposal.EffectBylaw, Name: "proxy-max", Amount: 1})
	sync(ds...)
	motion := ds[2].openPoll(tally.TypeConsent)
	election := ds[2].openPoll(tally.TypeElect, proposal.Choice{Person: ds[0].id()}, proposal.Choice{Person: ds[1].id()})
	ds[2].act(proposal.KindProxy, record.MarshalFields(proposal.ProxyBody{Holder: ds[0].id(), Scope: election}))
	for _, d := range ds[:2] {
		d.pull(ds[2]).castBallot(motion, 1)
		d.castBallot(election, 0)
	}
	commitAll(ds...)
	closeBoth := func(ana, ben *testDevice, id record.ID) {
		ana.closePoll(id)
		ben.closePoll(id)
	}
	for name, run := range map[string]func(t *testing.T, ana, ben, cleo *testDevice, heal func()){
		"a ballot after the close is late": func(t *testing.T, ana, ben, cleo *testDevice, heal func()) {
			closeBoth(ana, ben, motion)
			cleo.sortLater().castBallot(motion, 0)
			heal()
			s := cleo.c.State()
			late := s.Proposals.Recount(s.People, cleo.proposal(motion)).Late
			equal(t, "status", cleo.proposal(motion).Status, proposal.StatusPassed)
			equal(t, "the late ballot would have stopped it", late != nil && !late.Carried, true)
			isLate := func(tr coop.Trouble) bool { return tr.Kind == coop.TroubleLate }
			troubles, _ := cleo.c.Troubles()
			equal(t, "it is reported", slices.ContainsFunc(troubles, isLate), true)
		},
		"a ballot on the old text is asked for again": func(t *testing.T, ana, _, cleo *testDevice, heal func()) {
			cleo.amendPoll(motion)
			ana.sortLater().castBallot(motion, 2)
			heal()
			equal(t, "asked", ana.c.State().Proposals.Asked(ana.proposal(motion), ana.id()), true)
			equalSlices(t, "totals", ana.pollOf(motion).Totals, []int{0, 0, 0})
		},
		"an amendment before the close keeps it open": func(t *testing.T, ana, ben, cleo *testDevice, heal func()) {
			cleo.amendPoll(motion)
			closeBoth(ana.sortLater(), ben.sortLater(), motion)
			heal()
			equal(t, "status", ana.proposal(motion).Status, proposal.StatusOpen)
			equal(t, "problems", problems(ana.c.State()), "")
		},
		"an amendment after the close is rejected": func(t *testing.T, ana, ben, cleo *testDevice, heal func()) {
			closeBoth(ana, ben, motion)
			amendment := cleo.sortLater().amendPoll(motion)
			heal()
			refuse(t, cleo.problem(amendment), "proposal/decided")
		},
		"a vote before the close beats the proxy": func(t *testing.T, ana, ben, cleo *testDevice, heal func()) {
			cleo.castBallot(election, 1)
			closeBoth(ana.sortLater(), ben.sortLater(), election)
			heal()
			equal(t, "proxies", len(ana.pollOf(election).Proxies), 0)
		},
		"a revocation after the close is too late": func(t *testing.T, ana, ben, cleo *testDevice, heal func()) {
			closeBoth(ana, ben, election)
			cleo.sortLater().act(proposal.KindProxy, record.MarshalFields(proposal.ProxyBody{}))
			heal()
			holder, _ := cleo.pollOf(election).HolderFor(cleo.id())
			equal(t, "whose ballot counted for Cleo", holder, ana.id())
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, ds := base.clone(t)
			run(t, ds[0], ds[1], ds[2], func() {
				sync(ds...)
				same(ds...)
			})
		})
	}
}
