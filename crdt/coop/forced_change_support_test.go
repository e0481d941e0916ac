package coop_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

// linden is a co-op of Ana, Bo and Chi with the guests Dee and Eli. Ana's laptop is its only teller.
type linden struct {
	*world
	ana, bo, chi, dee, eli *testDevice
	desktop, phone         *testDevice // second devices of Ana and Bo
	growth                 record.ID   // a proposal to make the guests members, which only lacks Ana's vote
}

func newLinden(t *testing.T, rules int64) *linden {
	w, ds := found(t, "Ana")
	l := &linden{world: w, ana: ds[0]}
	l.ana.decide(nil, proposal.Effect{Kind: proposal.EffectRules, Amount: rules})
	l.bo, l.chi, l.dee, l.eli = l.ana.join("Bo"), l.ana.join("Chi"), l.ana.join("Dee"), l.ana.join("Eli")
	l.ana.decide(nil, promotionOf(l.bo, l.chi))
	l.desktop, l.phone = l.ana.addDevice("desktop"), l.bo.addDevice("phone")
	l.growth = l.ana.open(promotionOf(l.dee, l.eli))
	l.bo.pull(l.ana).vote(l.growth, proposal.Yes)
	l.ana.pull(l.bo).ack()
	sync(w.desks...)
	equal(t, "voters", len(l.ana.c.People().Voters()), 3)
	return l
}

func promotionOf(a, b *testDevice) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs([]record.ID{a.id(), b.id()})}
}

// goOn has each device take d's records and write the checkpoint that it then owes.
func (d *testDevice) goOn(devices ...*testDevice) {
	for _, o := range append(devices, d) {
		if due, ok := o.pull(d).c.CheckpointDue(o.device()); ok {
			o.write(coop.KindAck, due.Body)
		}
		d.pull(o)
	}
}

// takeOver makes d the only teller, with the signatures of some devices.
func (d *testDevice) takeOver(signers ...*testDevice) record.ID {
	r := d.plan(d)
	r.Replaces = d.c.State().ForcedBy
	for _, s := range signers {
		r = r.Signed(d.w.id, s.id(), s.key)
	}
	return d.act(member.KindForcedChange, r.Encode())
}

// republish has d publish a forced change under an ID that is smaller than another.
func (d *testDevice) republish(r member.ForcedChange, below record.ID) record.ID {
	for range 1 << 16 {
		if rec := d.sign(member.KindForcedChange, r.Encode()); rec.ID.Compare(below) < 0 {
			d.add(rec)
			return rec.ID
		}
	}
	panic("no smaller ID")
}

func (l *linden) replaceAna(signers ...*testDevice) record.ID {
	id := l.bo.takeOver(signers...)
	l.bo.goOn(l.chi)
	l.bo.pay(l.id, 100)
	return id
}

func (l *linden) grow(supporters ...*testDevice) {
	l.ana.vote(l.growth, proposal.Yes)
	equal(l.t, "voters after the growth", len(l.ana.c.State().Committed.People.Voters()), 5)
	l.ana.goOn(supporters...)
}

// wantFollows checks which forced change decides once all records meet, also if they arrive one at a time.
func (l *linden) wantFollows(want record.ID) {
	l.t.Helper()
	all := l.desk("Ana", "observer", nil).pull(l.desks...)
	equal(l.t, "the chosen re-seating", all.c.State().ForcedBy, want)
	for seed := range uint64(2) {
		d := l.desk("Ana", "observer", nil)
		for i, r := range shuffled(all.held, seed) {
			if d.add(r); d.c.Changed() > 0 && i > len(all.held)-8 && seed == 0 {
				d = d.restart()
			}
		}
		same(all, d)
	}
	all.startsWarm()
}

// Each story returns the forced change that must decide, or zero for the first branch.
var supportStories = map[string]func(l *linden) record.ID{
	"the teller returns and admits members": func(l *linden) record.ID {
		l.grow(l.dee, l.eli, l.desktop)
		return l.replaceAna(l.bo, l.chi)
	},
	"the lost laptop revokes a signer": func(l *linden) record.ID {
		l.ana.act(member.KindRevoke, member.NewRevoke(l.desktop.device()))
		return l.replaceAna(l.bo, l.desktop)
	},
	"a minority's change does not bind a replacement without checkpoints": func(l *linden) record.ID {
		l.grow()
		return l.bo.takeOver(l.bo, l.chi)
	},
	"a stale phone supports the old branch after all have moved": func(l *linden) record.ID {
		l.grow(l.phone)
		id := l.replaceAna(l.bo, l.chi)
		l.bo.goOn(l.desktop)
		return id
	},
	"growth wins a tie": func(l *linden) record.ID {
		l.grow(l.phone)
		l.replaceAna(l.bo, l.chi)
		return record.ID{}
	},
	"a revoked device gives no support": func(l *linden) record.ID {
		l.bo.act(member.KindRevoke, member.NewRevoke(l.phone.device()))
		l.ana.pull(l.bo).ack()
		l.ana.goOn(l.bo, l.chi)
		l.grow(l.phone)
		return l.replaceAna(l.bo, l.chi)
	},
	"a supported revocation voids a signature": func(l *linden) record.ID {
		l.ana.act(member.KindRevoke, member.NewRevoke(l.desktop.device()))
		l.ana.goOn(l.chi)
		l.bo.takeOver(l.bo, l.desktop)
		return record.ID{}
	},
	"a spare signature outlasts it": func(l *linden) record.ID {
		l.ana.act(member.KindRevoke, member.NewRevoke(l.desktop.device()))
		l.ana.goOn(l.chi)
		return l.bo.takeOver(l.bo, l.chi, l.desktop)
	},
	"a member who left cannot sign": func(l *linden) record.ID {
		l.chi.act(member.KindLeave, nil)
		l.ana.pull(l.chi).ack()
		l.bo.takeOver(l.bo, l.chi)
		return record.ID{}
	},
	"a signer leaves later, and the old teller commits that": func(l *linden) record.ID {
		id := l.replaceAna(l.bo, l.chi)
		l.chi.act(member.KindLeave, nil)
		l.ana.pull(l.chi).ack()
		return id
	},
	"the founder starts again from the first day": func(l *linden) record.ID {
		old := l.desk("Ana", "forgotten", l.ana.held[:1])
		old.act(member.KindDeviceAdd, l.deviceGrant("Ana", "forgotten"))
		old.act(member.KindForcedChange, l.signedBy(old.plan(l.ana), "Ana").Encode())
		return record.ID{}
	},
	"a late rival has a smaller ID and more guests": func(l *linden) record.ID {
		id := l.replaceAna(l.bo, l.chi)
		l.desktop.republish(l.signedBy(l.desktop.plan(l.desktop), "Ana", "Bo"), id)
		l.desktop.goOn(l.dee, l.eli)
		return id
	},
	"guests break a tie": func(l *linden) record.ID {
		id := l.replaceAna(l.bo, l.chi)
		l.bo.goOn(l.dee)
		l.desktop.republish(l.signedBy(l.desktop.plan(l.desktop), "Ana", "Bo"), id)
		l.desktop.goOn(l.phone)
		return id
	},
	"the ID breaks a full tie": func(l *linden) record.ID {
		id := l.desktop.republish(l.signedBy(l.desktop.plan(l.desktop), "Ana", "Bo"), l.replaceAna(l.bo, l.chi))
		l.desktop.goOn(l.phone)
		return id
	},
	"support for a second replacement counts for the first": func(l *linden) record.ID {
		first := l.bo.takeOver(l.bo, l.chi)
		second := l.chi.pull(l.bo).takeOver(l.bo, l.chi)
		l.chi.goOn(l.bo)
		l.desktop.republish(l.signedBy(l.desktop.plan(l.bo), "Bo", "Chi"), first)
		l.desktop.goOn()
		return second
	},
	"a checkpoint must descend from what it names": func(l *linden) record.ID {
		l.grow()
		due, _ := l.desktop.pull(l.ana).c.CheckpointDue(l.desktop.device())
		l.phone.write(coop.KindAck, due.Body)
		l.phone.write(coop.KindAck, make([]byte, 70))
		return l.replaceAna(l.bo, l.chi)
	},
}

func TestSupportDecidesForcedChanges(t *testing.T) {
	tier.Long(t)
	for name, story := range supportStories {
		t.Run(name, func(t *testing.T) {
			l := newLinden(t, member.Rules)
			l.wantFollows(story(l))
		})
	}
}

func TestContestedForcedChangeIsTheSameEverywhere(t *testing.T) {
	l := newLinden(t, member.Rules)
	l.grow()
	id := l.replaceAna(l.bo, l.chi)
	rival := l.desktop.republish(l.signedBy(l.desktop.plan(l.desktop), "Ana", "Bo"), id)
	l.bo.pull(l.desks...).everywhere()
	equal(t, "the rival's verdict", l.bo.forcedChange(rival).Reason.Code, "reseat/less-support")
	equal(t, "reverted acts", len(l.bo.forcedChange(id).Took), 1)
}

// The always-on node commits the first admissions, and the founder never writes a checkpoint.
func TestSoleFounderCannotKeepThePowerToReplaceTellers(t *testing.T) {
	for _, grows := range []bool{false, true} {
		w, ds := found(t, "Ana")
		ana := ds[0]
		ana.decide(nil, proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
		bo, chi, host := ana.join("Bo"), ana.join("Chi"), ana.join("Dee")
		ana.decide(nil, proposal.Effect{Kind: proposal.EffectArchive, Member: host.id()})
		ana.decide(nil, proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{host.device()}})
		early := w.signedBy(ana.plan(ana), "Ana")
		if grows {
			ana.decide(nil, promotionOf(bo, chi))
			host.pull(ana).ack()
			equal(t, "voters", len(host.c.State().Committed.People.Voters()), 3)
		}
		id := ana.write(member.KindForcedChange, early.Encode())
		equal(t, "her replacement counts", host.pull(ana).c.State().ForcedBy == id, !grows)
	}
}

func TestUpgradeDoesNotProtectAnEarlierForcedChange(t *testing.T) {
	l := newLinden(t, member.LastingReplacements.Since()-1)
	l.replaceAna(l.bo, l.chi)
	l.bo.decide([]*testDevice{l.chi, l.desktop}, proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
	l.bo.ack()
	equal(t, "rules", l.bo.c.State().Committed.People.Rules, member.Rules)
	l.bo.goOn(l.chi, l.desktop)
	l.grow()
	l.wantFollows(record.ID{})
}

func TestCheckpointsAreDueOnlyWhereTheyCount(t *testing.T) {
	for _, rules := range []int64{member.LastingReplacements.Since() - 1, member.Rules} {
		l := newLinden(t, rules)
		want := func(from *testDevice, want string) {
			t.Helper()
			got := ""
			for _, d := range []*testDevice{l.ana, l.bo, l.dee} {
				if due, ok := d.pull(from).c.CheckpointDue(d.device()); ok {
					got += fmt.Sprintf("%s:%t ", d.name, due.Urgent)
				}
			}
			if !member.LastingReplacements.In(rules) { // earlier programs could not decode them
				want = ""
			}
			equal(t, "who owes a checkpoint, and whether at once", got, want)
		}
		want(l.ana, "")
		l.grow()
		want(l.ana, "Bo:false ")
		l.ana.goOn(l.bo)
		l.ana.pay(l.id, 1)
		want(l.ana, "")
		l.bo.takeOver(l.bo, l.chi, l.dee, l.eli)
		want(l.bo, "Ana:true Bo:true Dee:true ")
		l.bo.goOn(l.ana, l.dee)
		want(l.bo, "")
	}
}

func TestReversalListsWhatWasConfirmed(t *testing.T) {
	l := newLinden(t, member.LastingReplacements.Since()-1)
	l.bo.c.TakeReversal()
	id := l.bo.takeOver(l.bo, l.chi)
	paid := l.bo.pay(l.id, 100)
	l.bo.write(member.KindLeave, nil) // rejected, since he is the teller
	equal(t, "reversal by a replacement that loses nothing", l.bo.c.TakeReversal(), nil)
	l.grow()
	l.ana.c.TakeReversal()
	l.chi.pay(l.id, 1)
	r := l.bo.pull(l.chi, l.ana).c.TakeReversal()
	if r == nil || r.Log.Follows != id || !slices.Equal(r.Acts, []record.ID{paid}) || !r.Before.Ledger.Payments.Has(paid) {
		t.Fatalf("got %+v", r)
	}
	equal(t, "a second report", l.bo.c.TakeReversal(), nil)
	equal(t, "reversal on the winning branch", l.ana.pull(l.bo).c.TakeReversal(), nil)
}
