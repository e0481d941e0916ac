package coop_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

// street returns a co-op of six members with Ana, Ben and Cleo as tellers. All
// desks are in sync and all acts are committed.
func street(t testing.TB) (w *world, ds []*testDevice) {
	t.Helper()
	w, ds = found(t, "Ana", "Ben", "Cleo")
	var others []record.ID
	for _, who := range []string{"Dora", "Eve", "Finn"} {
		others = append(others, ds[0].join(who).id())
	}
	ds[0].decide(ds[1:], proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(others)})
	commitAll(ds...)
	sync(w.desks...)
	equal(t, "members", len(ds[0].c.People().Voters()), 6)
	return w, w.desks
}

// plan returns a forced change with these tellers, from the device's last leader.
func (d *testDevice) plan(tellers ...*testDevice) member.ForcedChange {
	r := member.ForcedChange{After: d.c.State().Last}
	for _, t := range tellers {
		r.Tellers = append(r.Tellers, t.device())
	}
	return r
}

// signedBy adds these members' signatures, made with their root keys.
func (w *world) signedBy(r member.ForcedChange, whom ...string) member.ForcedChange {
	for _, who := range whom {
		r = r.Signed(w.id, member.MemberID(w.id, rootOf(who).Public()), rootOf(who))
	}
	return r
}

// forcedChange returns a desk's description of a forced change.
func (d *testDevice) forcedChange(id record.ID) coop.ForcedChange {
	d.w.t.Helper()
	for _, r := range d.c.State().ForcedChanges {
		if r.Record == id {
			return r
		}
	}
	d.w.t.Fatalf("%s does not hold the forced change %s", d.name, id.Short())
	return coop.ForcedChange{}
}

// everywhere checks that a desk's state is reproduced by other orders of arrival,
// by restarts with and without caches, and by an audit.
func (d *testDevice) everywhere() {
	t := d.w.t
	t.Helper()
	want := d.c.State()
	for seed := range uint64(12) {
		if got := replay(t, shuffled(d.held, seed)).State(); got.Digest() != want.Digest() {
			t.Fatalf("order %d: another state\n%s\nwant\n%s", seed, problems(got), problems(want))
		}
	}
	same(d, d.restart())
	bare, _ := restore(t, d.held, coop.Stored{}, d.c.Log().Anchors())
	equal(t, "state from the stored anchors", bare.State().Digest(), want.Digest())
	d.refilled()
	d.startsWarm()
	equal(t, "snapshot from the stored anchors", bytes.Equal(cachedTables(t, bare), cachedTables(t, d.c)), true)
	report, err := coop.Examine(d.c.Evidence("ledger")) // some tests write malformed forced changes
	if err != nil {
		t.Fatal(err)
	}
	equal(t, "what an auditor finds", report.Coop.State().Digest(), want.Digest())
}

// TestForcedChangeReplacesLostTellers checks that four of six members can replace the tellers when two of
// three are gone, and that every node then commits the waiting acts.
func TestForcedChangeReplacesLostTellers(t *testing.T) {
	tier.Long(t)
	w, ds := street(t)
	ana, dora, eve, finn := ds[0], ds[3], ds[4], ds[5]
	paid := dora.pay(ana.id(), 700)
	alive := []*testDevice{ana, dora, eve, finn}
	sync(alive...)
	ana.act(ledger.KindAccept, answer(paid))
	for range 10 {
		sync(alive...)
		ana.ack()
	}
	equal(t, "acts that wait", ana.c.Provisional(), 2)
	before := ana.c.Log().Batches()

	r := w.signedBy(eve.plan(dora, eve, finn), "Ana", "Dora", "Eve")
	refuse(t, fmt.Sprint(eve.c.Try(eve.device(), member.KindForcedChange, r.Encode())), "reseat/few-signed(3, 4)")
	r = w.signedBy(r, "Finn")
	if err := eve.c.Try(eve.device(), member.KindForcedChange, r.Encode()); err != nil {
		t.Fatal(err)
	}
	id := eve.act(member.KindForcedChange, r.Encode())
	equalSlices(t, "tellers at once", eve.c.People().Tellers, r.Tellers)
	equal(t, "it counts as a batch", eve.c.Log().Batches(), before+1)
	equal(t, "before a batch its anchor is not stored", slices.Contains(eve.c.Log().Anchors(), id), false)
	eve.everywhere()
	commitAll(alive...)
	same(alive...)
	s := ana.c.State()
	equal(t, "Ana has", ana.balance(ana.id()), 700)
	equal(t, "in the minutes", s.InLog(paid) && s.InLog(id), true)
	equalSlices(t, "stored anchors", ana.c.Log().Anchors(), []record.ID{id})
	equalSlices(t, "epochs", s.Epochs, []record.ID{w.id, id})
	got := ana.forcedChange(id)
	equal(t, "reason", got.Reason.Code, "")
	equal(t, "signers", len(got.Signers), 4)
	equal(t, "what it took back", len(got.Took), 0)
	ana.everywhere()

	// Ben returns with his old records, which changes nothing.
	ben := ds[1]
	late := ben.pay(w.id, 50)
	sync(w.desks...)
	equal(t, "the epoch goes on", ben.c.State().Epochs[1], id)
	commitAll(alive...)
	equal(t, "what Ben did while he was away", ana.c.State().InLog(late), true)
	ana.everywhere()

	// From here on, the tellers change by ordinary decisions.
	sync(w.desks...)
	ana.decide([]*testDevice{ben, dora, eve, finn}, proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{ana.device()}})
	sync(w.desks...)
	commitAll(alive...)
	ana.pay(w.id, 10)
	ana.ack()
	sync(w.desks...)
	same(w.desks...)
	equal(t, "epochs", len(ana.c.State().Epochs), 3)
	equal(t, "stored anchors", len(ana.c.Log().Anchors()), 2)
	ana.everywhere()
	ana.placed()
}

// startsWarm checks that a start with caches replays no branch from the founding
// record, whatever forced changes exist.
func (d *testDevice) startsWarm() {
	t, s, founded := d.w.t, cached(d.c), false
	t.Helper()
	s.Records, s.Load = len(d.held), func(ref history.Ref) *record.Record { founded = founded || ref == 0; return d.held[ref] }
	c, _, err := coop.Restore(s)
	if founded = false; err != nil || c.State() == nil || founded {
		t.Errorf("a start folds from the founding on: %v", err)
	}
}

// refilled checks that a node that lost its store reaches the device's state,
// wherever it restarts while refilling.
func (d *testDevice) refilled() {
	t, anchors := d.w.t, d.c.Log().Anchors()
	t.Helper()
	load := func(ref history.Ref) *record.Record { return d.held[ref] }
	for had := 1; had < len(d.held); had += 3 {
		var s coop.Stored
		for _, start := range []string{"first", "second"} {
			s.Load, s.Records, s.Anchors = load, had, anchors
			c, _, err := coop.Restore(s)
			s = cached(c)
			for _, r := range d.held[had:] {
				if err == nil {
					_, _, err = c.Add(r)
				}
				c.Changed()
			}
			if err != nil || c.State().Digest() != d.c.State().Digest() {
				t.Fatalf("behind its %s start with %d of %d records: another state, %v", start, had, len(d.held), err)
			}
		}
		if c, _ := restore(t, d.held, s, anchors); c.State().Digest() != d.c.State().Digest() {
			t.Fatalf("killed with all records and the caches of %d: another state", had)
		}
	}
}

// placed checks that every batch except a forced change's has records, and that no
// record comes after its descendants.
func (d *testDevice) placed() {
	d.w.t.Helper()
	h, batches, forcedChanges := d.c.History(), map[int]bool{}, 0
	for ref := history.Ref(1); int(ref) < h.Len(); ref++ {
		place := d.c.Place(ref)
		if committed := d.c.Log().Committed(ref); committed != (place > 0) {
			d.w.t.Errorf("record %d is in batch %d, in the minutes: %v", ref, place, committed)
		}
		if prev := h.At(ref).Prev; place > 0 && prev != history.None && d.c.Place(prev) > place {
			d.w.t.Errorf("record %d is in batch %d, the one before it in %d", ref, place, d.c.Place(prev))
		}
		if place > 0 {
			batches[place] = true
		}
	}
	for _, r := range d.c.State().ForcedChanges {
		if r.Reason.Zero() {
			forcedChanges++
		}
	}
	equal(d.w.t, "batches with records", len(batches), d.c.Log().Batches()-forcedChanges)
	equal(d.w.t, "batch of the last leader", d.c.Place(d.c.Log().Last()), d.c.Log().Batches())
}

// TestForcedChangeReordersUnseenCommits checks that when a leader unknown to a forced change appears,
// the acts that it committed are ordered again and reported.
func TestForcedChangeReordersUnseenCommits(t *testing.T) {
	tier.Long(t)
	w, ds := street(t)
	ana, ben, dora, eve, finn := ds[0], ds[1], ds[3], ds[4], ds[5]
	paid := ana.pay(w.id, 900)
	commitAll(ana, ben)
	equal(t, "final for Ben", ben.c.State().InLog(paid), true)

	id := eve.act(member.KindForcedChange, w.signedBy(eve.plan(dora, eve, finn), "Cleo", "Dora", "Eve", "Finn").Encode())
	dora.pull(eve).pay(w.id, 100)
	commitAll(dora, eve, finn)
	equal(t, "took back as long as nobody knows", len(dora.forcedChange(id).Took), 0)
	sync(w.desks...)
	same(w.desks...)
	equalSlices(t, "took back", ben.forcedChange(id).Took, []record.ID{paid})
	equal(t, "final", ben.c.State().InLog(paid), false)
	equal(t, "still there", ben.balance(w.id), 1000)
	ben.everywhere()
	commitAll(dora, eve, finn)
	equal(t, "final again", dora.c.State().InLog(paid), true)
	equalSlices(t, "took back", dora.forcedChange(id).Took, []record.ID{paid})

	// The old tellers keep acknowledging, but those batches were never final for
	// anyone.
	ana.pay(w.id, 50)
	for range 8 {
		ana.pull(ben).ack()
		ben.pull(ana).ack()
	}
	sync(w.desks...)
	commitAll(dora, eve, finn)
	equalSlices(t, "took back when the old tellers go on", dora.forcedChange(id).Took, []record.ID{paid})
	dora.everywhere()
}

// TestConcurrentForcedChangesConverge checks that the smaller ID wins between two forced changes,
// and that one which replaces the winner overrides both, in any order of arrival.
func TestConcurrentForcedChangesConverge(t *testing.T) {
	tier.Long(t)
	w, ds := street(t)
	ana, ben, cleo, dora, eve, finn := ds[0], ds[1], ds[2], ds[3], ds[4], ds[5]
	r := eve.plan(dora, eve, finn)
	one := eve.write(member.KindForcedChange, w.signedBy(r, "Cleo", "Dora", "Eve", "Finn").Encode())
	greater := ana.sign(member.KindForcedChange, w.signedBy(ana.plan(ana, ben, cleo), "Ana", "Ben", "Cleo", "Finn").Encode())
	for greater.ID.Compare(one) < 0 {
		greater = ana.sign(member.KindForcedChange, greater.Body) // same body, different timestamp
	}
	ana.add(greater)
	two := greater.ID
	paid := eve.pay(w.id, 10)
	commitAll(dora.pull(eve), eve, finn)
	commitAll(ana, ben)
	sync(w.desks...)
	same(w.desks...)
	equal(t, "the smaller id", ana.forcedChange(one).Reason.Code, "")
	refuse(t, ana.problem(two), "reseat/smaller-id("+one.Short()+")")
	ana.everywhere()

	next := eve.plan(eve)
	refuse(t, fmt.Sprint(eve.c.Try(eve.device(), member.KindForcedChange, w.signedBy(next, "Ana", "Dora", "Eve", "Finn").Encode())), "reseat/other-counts("+one.Short()+")")
	next.Replaces = one
	third := eve.act(member.KindForcedChange, w.signedBy(next, "Ana", "Dora", "Eve", "Finn").Encode())
	eve.ack()
	sync(w.desks...)
	same(w.desks...)
	equalSlices(t, "tellers", ana.c.People().Tellers, []record.Key{eve.device()})
	equal(t, "paid", ana.c.State().InLog(paid), true)
	equal(t, "the last anchor", slices.Contains(ana.c.Log().Anchors(), third), true)
	ana.everywhere()

	// This one has the same branch point as the first and replaces it, which
	// reverts everything committed since.
	anew := ana.plan(ana)
	anew.After, anew.Replaces = r.After, one
	above := ana.sign(member.KindForcedChange, w.signedBy(anew, "Ana", "Dora", "Eve", "Finn").Encode())
	for above.ID.Compare(third) > 0 {
		above = ana.sign(member.KindForcedChange, above.Body) // same body, different timestamp
	}
	ana.add(above)
	sync(w.desks...)
	same(w.desks...)
	equal(t, "it counts", ana.problem(above.ID), "")
	refuse(t, ana.problem(third), "reseat/smaller-id("+above.ID.Short()+")")
	equal(t, "it took the payment back", slices.Contains(ana.forcedChange(above.ID).Took, paid), true)
	ana.everywhere()
}

// TestForcedChangeNeedsEveryRequirement checks that a forced change is invalid when any one requirement is
// missing.
func TestForcedChangeNeedsEveryRequirement(t *testing.T) {
	tier.Long(t)
	enough := []string{"Ana", "Dora", "Eve", "Finn"}
	for _, test := range []struct {
		name string
		make func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte)
		want string
	}{
		{"nonsense", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) { return ds[4], []byte{1} }, "act/unreadable(seat/reseat, "},
		{"no tellers", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r.Tellers = nil
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "seat/number(0, "},
		{"no leader", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r.After = record.ID{}
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "does not say behind which leader"},
		{"signatures unsorted", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r = w.signedBy(r, enough...)
			slices.Reverse(r.Sigs)
			return ds[4], r.Encode()
		}, "sorted by member"},
		{"one member twice", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r = w.signedBy(r, "Ana", "Dora", "Eve")
			r.Sigs = append(r.Sigs, r.Sigs[2])
			return ds[4], r.Encode()
		}, "each once"},
		{"too few", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			return ds[4], w.signedBy(r, "Ana", "Dora", "Eve").Encode()
		}, "reseat/few-signed(3, 4)"},
		{"a stranger among them", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			return ds[4], w.signedBy(r, "Ana", "Dora", "Eve", "Zoe").Encode()
		}, "reseat/few-signed(3, 4)"},
		{"a key of somebody else", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			return ds[4], w.signedBy(r, "Ana", "Dora", "Eve").Signed(w.id, ds[5].id(), rootOf("Eve")).Encode()
		}, "reseat/few-signed(3, 4)"},
		{"a device of somebody else", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			return ds[4], w.signedBy(r, "Ana", "Dora", "Eve").Signed(w.id, ds[5].id(), ds[4].key).Encode()
		}, "reseat/few-signed(3, 4)"},
		{"signed other terms", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r = w.signedBy(r, enough...)
			r.Tellers = r.Tellers[:2]
			return ds[4], r.Encode()
		}, "reseat/few-signed(0, 4)"},
		{"signed for another co-op", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r = w.signedBy(r, "Ana", "Dora", "Eve")
			return ds[4], r.Signed(record.ID{7}, ds[5].id(), rootOf("Finn")).Encode()
		}, "reseat/few-signed(3, 4)"},
		{"a record that leads nothing", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r.After = ds[4].offer("Pears")
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "reseat/no-leader"},
		{"a leader its author had not seen", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			ds[0].pay(w.id, 1)
			commitAll(ds[0], ds[1])
			r.After = ds[0].c.State().Last
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "reseat/leader-unseen"},
		{"an unknown leader", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r.After = record.ID{1}
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "reseat/leader-unseen"},
		{"it replaces what is not there", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r.Replaces = record.ID{1}
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "reseat/replaces-none"},
		{"a teller who is a stranger", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			r.Tellers[1] = key("Zoe").Public()
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "device/unknown("},
		{"two tellers of one member", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			phone := ds[4].addDevice("Eve's phone")
			ds[0].pull(ds[4])
			commitAll(ds[0], ds[1])
			sync(w.desks...)
			r.After = ds[4].c.State().Last
			r.Tellers = append(r.Tellers, phone.device())
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "seat/two("},
		{"a teller who was admitted later", func(w *world, ds []*testDevice, r member.ForcedChange) (*testDevice, []byte) {
			gus := ds[0].join("Gus")
			commitAll(ds[0], ds[1])
			sync(w.desks...)
			r.Tellers = append(r.Tellers, gus.device())
			return ds[4], w.signedBy(r, enough...).Encode()
		}, "device/unknown("},
	} {
		t.Run(test.name, func(t *testing.T) {
			w, ds := street(t)
			by, body := test.make(w, ds, ds[4].plan(ds[3], ds[4], ds[5]))
			tried := by.c.Try(by.device(), member.KindForcedChange, body)
			if tried == nil && test.want != "reseat/leader-unseen" {
				t.Error("a node would sign it")
			}
			if tried != nil && !reason.Agreed(tried).Equal(*reason.Of(tried)) { // its text is not kept
				refuse(t, tried.Error(), test.want)
				test.want = reason.CodeProtocol
			}
			id := by.write(member.KindForcedChange, body)
			refuse(t, by.problem(id), test.want)
			sync(w.desks...)
			equalSlices(t, "tellers", ds[0].c.People().Tellers, []record.Key{ds[0].device(), ds[1].device(), ds[2].device()})
			commitAll(ds[0], ds[1])
			equal(t, "the act is committed and does nothing", len(ds[0].c.State().Pending), 0)
			refuse(t, ds[0].problem(id), test.want)
			ds[0].everywhere()
		})
	}
}

// TestForcedChangeStaysValid checks that a forced change stays valid when the co-op later grows
// or a signer leaves, even if the old tellers commit those acts on their branch
// too.
func TestForcedChangeStaysValid(t *testing.T) {
	tier.Long(t)
	w, ds := street(t)
	ana, eve, finn := ds[0], ds[4], ds[5]
	id := eve.act(member.KindForcedChange, w.signedBy(eve.plan(ds[3], eve), "Ana", "Dora", "Eve", "Finn").Encode())
	sync(ds...)
	commitAll(ds...)
	paid := ana.pay(w.id, 100)
	finn.act(member.KindLeave, nil)
	sync(ds...)
	var ids []record.ID
	for i := range 6 {
		ids = append(ids, ana.join(fmt.Sprint("M", i)).id())
	}
	ana.decide(ds[1:5], proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)})
	for range 6 {
		sync(w.desks...)
		for _, d := range ds[:5] {
			d.ack()
		}
	}
	sync(w.desks...)
	equal(t, "members", len(ana.c.People().Voters()), 11)
	equal(t, "it counts", ana.problem(id), "")
	equal(t, "paid", ana.c.State().InLog(paid), true)
	equal(t, "signers", len(ana.forcedChange(id).Signers), 4)
	ana.everywhere()
	same(ana, ana.restart())
}

// TestForcedChangeIgnoresInactiveMembers checks that inactive members count neither as voters nor as
// signers.
func TestForcedChangeIgnoresInactiveMembers(t *testing.T) {
	w, ds := street(t)
	poll := ds[0].open(proposal.Effect{Kind: proposal.EffectRest, Member: ds[5].id()})
	ds[0].vote(poll, proposal.Yes)
	sync(w.desks...)
	for _, d := range ds[1:3] {
		d.vote(poll, proposal.Yes)
	}
	for _, d := range ds[:3] {
		d.act(proposal.KindClose, closing(poll))
	}
	commitAll(ds[:3]...)
	sync(w.desks...)
	equal(t, "Finn", ds[0].member(ds[5]).Status, member.StatusResting)
	void := ds[4].write(member.KindForcedChange, w.signedBy(ds[4].plan(ds[3], ds[4], ds[5]), "Dora", "Eve", "Ana", "Finn").Encode())
	refuse(t, ds[4].problem(void), "reseat/few-signed(3, 4)")
	ds[4].act(member.KindForcedChange, w.signedBy(ds[4].plan(ds[3], ds[4], ds[5]), "Dora", "Eve", "Ana", "Cleo").Encode())
	equal(t, "a resting member is a teller", ds[4].c.People().IsTeller(ds[5].id()), true)
	ds[4].everywhere()
}

// TestFoundersCannotTakeOverLater checks that the founders cannot take over the co-op
// later, neither with a forgotten device that has seen nothing since, nor after
// leaving.
func TestFoundersCannotTakeOverLater(t *testing.T) {
	w, ds := found(t, "Ana")
	ana := ds[0]
	ana.addDevice("Ana's old phone")
	var others []record.ID
	for _, who := range []string{"Ben", "Cleo", "Dora", "Eve"} {
		others = append(others, ana.join(who).id())
	}
	first := ana.c.State().Last
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(others)})
	ana.ack()
	sync(w.desks[0], w.desks[2], w.desks[3], w.desks[4], w.desks[5])
	ben := w.desks[2]
	ana.pay(ben.id(), 500)
	ana.ack()
	ben.pull(ana)

	for name, after := range map[string]record.ID{"the founding": w.id, "the first leader": first} {
		w, ds := w.clone(t)
		then := 1 + slices.IndexFunc(ana.held, func(r *record.Record) bool { return r.ID == first })
		old := w.desk("Ana", "Ana's old phone", ana.held[:then])
		r := member.ForcedChange{After: after, Tellers: []record.Key{ana.device()}}
		id := old.write(member.KindForcedChange, r.Signed(w.id, ana.id(), rootOf("Ana")).Encode())
		equal(t, name+": where nothing else is known it counts", old.problem(id), "")
		for _, d := range []*testDevice{ds[0], ds[2]} {
			d.pull(old)
			refuse(t, d.problem(id), "reseat/few-signed(1, 4)")
			equal(t, name+": members", len(d.c.People().Voters()), 5)
			d.everywhere()
		}
		same(old.pull(ds[0], ds[2]), ds[0].pull(ds[2]), ds[2].pull(ds[0]))
	}
}

// TestRemovedMembersCannotSignForcedChange checks that a member or device removed after the branch
// point cannot sign a forced change.
func TestRemovedMembersCannotSignForcedChange(t *testing.T) {
	w, ds := street(t)
	ana, eve, finn := ds[0], ds[4], ds[5]
	phone := eve.addDevice("Eve's phone")
	ana.pull(eve)
	commitAll(ds[:3]...)
	sync(w.desks...)
	r := eve.plan(ds[3], eve)
	ana.decide(ds[1:5], proposal.Effect{Kind: proposal.EffectExpel, Member: finn.id()})
	eve.pull(ds...).act(member.KindRevoke, member.NewRevoke(phone.device()))
	ana.pull(ds[1:5]...)
	commitAll(ds[:3]...)
	sync(w.desks[:5]...)

	// Four of the remaining five must sign.
	void := eve.write(member.KindForcedChange, w.signedBy(r, "Cleo", "Dora", "Eve", "Finn").Encode())
	refuse(t, eve.problem(void), "reseat/few-signed(3, 4)")
	void = eve.write(member.KindForcedChange, w.signedBy(r, "Ana", "Cleo", "Dora").Signed(w.id, eve.id(), phone.key).Encode())
	refuse(t, eve.problem(void), "reseat/few-signed(3, 4)")
	good := w.signedBy(r, "Ana", "Cleo", "Dora").Signed(w.id, eve.id(), eve.key)
	id := eve.act(member.KindForcedChange, good.Encode())
	equal(t, "it took acts back", len(eve.forcedChange(id).Took) > 0, true)
	eve.everywhere()
}

// TestNewcomersDoNotCountAtBranchPoint checks that members added after the branch point count at
// the end of the log, but not at the branch point.
func TestNewcomersDoNotCountAtBranchPoint(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana := ds[0]
	ana.pay(w.id, 1)
	commitAll(ds...)
	r := ana.plan(ana)
	gus := ana.join("Gus")
	ana.decide(ds[1:], proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{gus.id()}})
	commitAll(ds...)
	gus.pull(ana)
	equal(t, "members", len(ana.c.People().Voters()), 4)
	void := gus.write(member.KindForcedChange, w.signedBy(r, "Ana", "Gus").Encode())
	refuse(t, gus.problem(void), "reseat/few-signed(2, 3)")
	gus.act(member.KindForcedChange, w.signedBy(r, "Ana", "Ben", "Gus").Encode()) // two of three then, three of four now
	gus.everywhere()
}

// TestForcedChangeNeedsMembersAtBranchPoint checks that two thirds of the current members are not
// enough without enough of those at the branch point.
func TestForcedChangeNeedsMembersAtBranchPoint(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana := ds[0]
	ana.pay(w.id, 1)
	commitAll(ds...)
	r := ana.plan(ana)
	names := []string{"Dora", "Eve", "Finn", "Gus", "Hal"}
	var others []record.ID
	for _, who := range names {
		others = append(others, ana.join(who).id())
	}
	ana.decide(ds[1:], proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(others)})
	commitAll(ds[:3]...)
	void := ana.write(member.KindForcedChange, w.signedBy(r, append(names, "Ana")...).Encode())
	refuse(t, ana.problem(void), "reseat/few-signed-then(1, 2)")
	ana.everywhere()
}

// TestForcedChangeOutlastsStolenTellerKeys checks that a node that stored a forced change keeps it when
// the old tellers' stolen keys fork the log, even after a full replay.
func TestForcedChangeOutlastsStolenTellerKeys(t *testing.T) {
	w, ds := street(t)
	_, thieves := w.clone(t)
	ana, eve := ds[0], ds[4]
	paid := ana.pay(w.id, 100)
	commitAll(ds[:3]...)
	sync(w.desks...)
	id := eve.act(member.KindForcedChange, w.signedBy(eve.plan(ds[3], eve, ds[5]), "Cleo", "Dora", "Eve", "Finn").Encode())
	commitAll(ds[3:6]...)
	sync(w.desks...)
	equal(t, "it counts", eve.problem(id), "")
	equal(t, "stored", slices.Contains(eve.c.Log().Anchors(), id), true)

	// The thieves write many rounds without seeing the forced change.
	for range 12 {
		thieves[0].pay(w.id, 1)
		commitAll(thieves[:3]...)
	}
	for _, d := range []*testDevice{eve, eve.restart()} {
		for _, r := range thieves[0].held {
			d.add(r)
		}
		if _, _, ok := d.c.History().Fork(ana.device()); !ok {
			t.Fatal("nobody forked")
		}
		equal(t, d.name+": it counts", d.problem(id), "")
		equal(t, d.name+": paid", d.c.State().InLog(paid), true)
		bare, _ := restore(t, d.held, coop.Stored{}, d.c.Log().Anchors())
		equal(t, d.name+": from the stored anchors", bare.State().Digest(), d.c.State().Digest())
		same(d, d.restart())
	}
}

// TestForcedChangeCannotReplaceUnseenOne checks that a forced change cannot replace one that its author has
// not seen.
func TestForcedChangeCannotReplaceUnseenOne(t *testing.T) {
	w, ds := street(t)
	ana, eve := ds[0], ds[4]
	first := w.signedBy(eve.plan(eve), "Cleo", "Dora", "Eve", "Finn")
	r := ana.plan(ana)
	id := eve.act(member.KindForcedChange, first.Encode())
	r.Replaces = id
	unseen := ana.write(member.KindForcedChange, w.signedBy(r, "Ana", "Ben", "Cleo", "Dora").Encode())
	refuse(t, ana.problem(unseen), "reseat/replaces-none")
	ana.pull(eve)
	refuse(t, ana.problem(unseen), "reseat/replaced-unseen("+id.Short()+")")
	equal(t, "the first", ana.forcedChange(id).Reason.Code, "")
	ana.everywhere()
}

// TestForcedChangeDecidesClosedPoll checks that a forced change decides a poll that most of its
// tellers had already closed.
func TestForcedChangeDecidesClosedPoll(t *testing.T) {
	w, ds := street(t)
	ana, eve := ds[0], ds[4]
	poll := ana.open()
	ana.vote(poll, proposal.Yes)
	ds[1].pull(ana).vote(poll, proposal.Yes)
	ana.pull(ds[1]).act(proposal.KindClose, closing(poll))
	commitAll(ds[:3]...)
	sync(w.desks...)
	equal(t, "one of three tellers closed it", eve.proposal(poll).Status, proposal.StatusOpen)
	eve.act(member.KindForcedChange, w.signedBy(eve.plan(ana), "Cleo", "Dora", "Eve", "Finn").Encode())
	s := eve.c.State()
	committed, _ := s.Committed.Proposals.Proposals.Get(poll)
	equal(t, "the one teller there is now did", committed.Status, proposal.StatusPassed)
	eve.everywhere()
}

// TestRegisterAttributesDecisionsToForcedChange checks that decisions triggered by a forced change are
// attributed to it, after a full replay and after a restore.
func TestRegisterAttributesDecisionsToForcedChange(t *testing.T) {
	tier.Long(t)
	w, ds := street(t)
	ana, eve, finn := ds[0], ds[4], ds[5]
	rest := ana.open(proposal.Effect{Kind: proposal.EffectRest, Member: finn.id()})
	for _, d := range ds[:5] {
		ana.pull(d.pull(ana))
		d.vote(rest, proposal.Yes)
	}
	ana.pull(ds[:5]...).act(proposal.KindClose, closing(rest))
	commitAll(ds[:3]...)
	sync(w.desks...)
	restarted := eve.restart()
	id := eve.act(member.KindForcedChange, w.signedBy(eve.plan(ana), "Ana", "Cleo", "Dora", "Eve").Encode())
	register := eve.c.State().Committed.People.Register
	last, _ := register.Get(member.Row(register.Len() - 1))
	equal(t, "the last row", last, member.Change{Member: finn.id(), Status: member.StatusResting, Act: id, Decision: rest})
	same(eve, restarted.pull(eve))

	// It sorts directly after its branch point, regardless of depth in the graph.
	h := eve.c.History()
	find := func(id record.ID) history.Ref { ref, _ := h.Find(id); return ref }
	apart := ds[1].pay(ana.id(), 1)
	eve.pull(ds[1])
	leader := eve.forcedChange(id).After
	for range 2 {
		equal(t, "it comes behind its leader", eve.c.Precedes(find(leader), find(id)), true)
		equal(t, "it comes before what waited", eve.c.Precedes(find(id), find(apart)), true)
		commitAll(ana.pull(eve))
		eve.pull(ana)
	}
	eve.everywhere()
}

// Republishing a forced change's signatures under a smaller ID reverts nothing.
func TestCopiedForcedChangeRevertsNothing(t *testing.T) {
	w, ds := street(t)
	eve, liar := ds[4], ds[5]
	body := w.signedBy(eve.plan(eve), ds[0].who, ds[1].who, eve.who, liar.who).Encode()
	id := eve.act(member.KindForcedChange, body)
	paid := eve.pay(w.id, 1)
	again := liar.sign(member.KindForcedChange, body)
	for again.ID.Compare(id) > 0 {
		again = liar.sign(member.KindForcedChange, body)
	}
	liar.add(again)
	equal(t, "alone it counts", liar.c.State().ForcedBy, again.ID)
	sync(eve, liar)
	same(eve, liar)
	equal(t, "the minutes go on from", eve.c.State().ForcedBy, id)
	equal(t, "the payment is final", eve.c.State().InLog(paid), true)
	refuse(t, eve.problem(again.ID), "reseat/copy")
}

func TestForcedChangesOfOneChainAreLimited(t *testing.T) {
	w, ds := street(t)
	eve := ds[4]
	for range coop.MaxForcedChanges {
		refuse(t, eve.problem(eve.write(member.KindForcedChange, eve.plan(eve).Encode())), "reseat/few-signed")
	}
	body := w.signedBy(eve.plan(eve), ds[0].who, ds[1].who, eve.who, ds[5].who).Encode()
	refuse(t, fmt.Sprint(eve.c.Try(eve.device(), member.KindForcedChange, body)), "reseat/too-many")
	refuse(t, eve.problem(eve.write(member.KindForcedChange, body)), "reseat/too-many")
	ds[5].pull(eve).act(member.KindForcedChange, body)
}

// A deposed sole teller keeps writing, and each record is committed on the old
// branch. The cost per record must stay constant.
func TestDeposedTellerCostsLittle(t *testing.T) {
	tier.Long(t)
	w, ds := found(t, "Ana")
	ana := ds[0]
	ben, cleo := ana.join("Ben"), ana.join("Cleo")
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs([]record.ID{ben.id(), cleo.id()})})
	commitAll(ana)
	ben.pull(ana)
	ben.act(member.KindForcedChange, record.Marshal(w.signedBy(ben.plan(ben), "Ana", "Ben", "Cleo")))
	commitAll(ben)
	const acts = 1000
	before := ben.c.Work().Steps
	for range acts {
		ana.write(ledger.KindRule, noRule)
		ben.add(ana.held[len(ana.held)-1])
		ben.c.Changed()
	}
	if steps := (ben.c.Work().Steps - before) / acts; steps > 100 {
		t.Errorf("%d steps an act", steps)
	}
	equal(t, "taken back", len(ben.c.State().ForcedChanges[0].Took), acts)
	same(ben, ben.restart())
}
