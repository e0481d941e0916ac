package coop_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
)

var noRule = record.Marshal(ledger.RuleBody{})

func TestBacklogIsDeferredUntilCommit(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana, ben, phone := ds[0], ds[1].addDevice("tablet"), ds[1].addDevice("phone")
	commitAll(ds...)
	ben.pull(ana)
	for range coop.MaxProvisional - 1 {
		ben.write(ledger.KindRule, noRule)
	}
	equal(t, "the last that is folded", ben.c.Try(ben.device(), ledger.KindTransfer, transfer(w.id, 1)), nil)
	ben.pay(w.id, 1)
	refuse(t, fmt.Sprint(ben.c.Try(phone.device(), ledger.KindRule, noRule)), "act/backlog(512)")
	equal(t, "to revoke", ben.c.Try(ben.device(), member.KindRevoke, member.NewRevoke(phone.device())), nil)
	late := ben.write(ledger.KindTransfer, transfer(w.id, 10))
	ana.pull(ben).pay(w.id, 100)
	s := ana.c.State()
	equal(t, "paid so far", ana.balance(w.id), 101)
	equal(t, "deferred", s.Deferred.Has(late) && !s.InLog(late), true)
	equal(t, "acts that wait", s.Provisional(), coop.MaxProvisional+2)
	commitAll(ds...)
	equal(t, "paid in the end", ana.balance(w.id), 111)
	equal(t, "deferred in the end", ana.c.State().Deferred.Len(), 0)
}

// Uncommitted newcomers share one backlog limit, separate from their sponsor's.
func TestNewcomersShareOneBacklogLimit(t *testing.T) {
	_, ds := found(t, "Ana", "Ben", "Cleo")
	ana := ds[0]
	eve, fay := ana.join("Eve"), ana.join("Fay")
	eve.write("long", make([]byte, record.MaxBodyLen))
	late := fay.pull(eve).write(ledger.KindRule, noRule)
	equal(t, "deferred", fay.c.State().Deferred.Has(late), true)
	equal(t, "their sponsor", fay.c.Backlogged(ana.device()), nil)
	commitAll(ds...)
	equal(t, "deferred once she is in the minutes", fay.pull(ana).c.State().Deferred.Has(late), false)
}

// The state equals that of applying everything at once, for any order of arrival
// and any checkpoint.
func TestBacklogConvergesInAnyOrder(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(6) {
		dice := rand.New(rand.NewPCG(seed, 0))
		w, ds := found(t, "Ana", "Ben", "Cleo")
		eve := ds[0].join("Eve")
		all := []*testDevice{eve, w.desk("Eve", "Eve", eve.held), ds[0].join("Fay"), ds[1].addDevice("a"), ds[1].addDevice("b")}
		seer, deferred := w.desk("Cleo", "seer", ds[2].held), 0
		for i := range 400 {
			switch d := all[dice.IntN(len(all))]; dice.IntN(20) {
			case 0:
				d.pull(all[dice.IntN(len(all))])
			case 1, 2:
				d.write("long", make([]byte, dice.IntN(20_000)))
			case 3, 4:
				d.ack()
			case 5, 6:
				deferred += seer.pull(d).c.State().Deferred.Len()
				equal(t, "digest", seer.c.State().Digest(), replay(t, slices.Clone(seer.held)).State().Digest())
			default:
				d.write(ledger.KindTransfer, transfer(w.id, int64(1+i)))
			}
			if i == 300 {
				commitAll(ds[0].pull(all[dice.IntN(len(all))]), ds[2])
				seer.pull(ds[0])
			}
		}
		sync(all...)
		same(seer.pull(all...), eve.pull(seer))
		equal(t, "something was deferred", deferred > 0, true)
	}
}

// A record that sorts near the end replays few acts, and a record that is not an
// act replays none.
func TestCheckpointsLimitReplay(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := ds[0], ds[1].addDevice("phone"), ds[2]
	for i := range 500 {
		if ana.write(ledger.KindRule, noRule); i == 490 {
			ben.pull(ana)
		} else if i == 0 {
			ana.pull(ben)
		}
	}
	ben.pay(w.id, 1)
	cleo.offer("Eggs")
	ana.c.State()
	before := ana.c.Work().Folded
	ana.pull(ben, cleo).c.State()
	if n := ana.c.Work().Folded - before; n > 64 {
		t.Errorf("%d records were folded", n)
	}
}

func TestDeferredEquivocationIsReportedAlike(t *testing.T) {
	_, ana, ben, _, _, eve := village(t)
	eve.write("long", make([]byte, record.MaxBodyLen))
	rs := []*record.Record{eve.sign(coop.KindAck, nil), eve.sign(coop.KindAck, nil), eve.sign(coop.KindAck, nil)}
	for i := range rs {
		ana.pull(eve).add(rs[i])
		ben.pull(eve).add(rs[len(rs)-1-i])
	}
	hers, _ := ana.c.Troubles()
	his, _ := ben.c.Troubles()
	equal(t, "kind", hers[0].Kind, coop.TroubleFork)
	equalSlices(t, "evidence", hers[0].Evidence, his[0].Evidence)
}

// Every start applies the backlog again. The acknowledgements of a forked device cost one step each, although a
// removal is pending and there are two provisional states.
func TestForkedAcksAreAppliedOnce(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana, ben := ds[0], ds[1]
	twin := w.desk("Ben", "Ben", ben.held)
	ben.ack()
	const acks = 300
	for range acks {
		twin.ack()
	}
	ana.pull(ben, twin)

	started, _ := restore(t, ana.held, cached(ana.c), nil)
	equal(t, "digest", started.State().Digest(), ana.c.State().Digest())
	if n := started.Work().Folded; n > acks+1 {
		t.Errorf("%d records were folded, of %d", n, acks+1)
	}
}

// The state without removals rejects an act whose sequence number an earlier acknowledgement has used.
func TestRepeatedNumberIntroducesNobody(t *testing.T) {
	for _, tt := range []struct {
		name       string
		acks       int  // on the branch of Ben's laptop, whose twin signs one and then an admission
		ackIsLater bool // whether the last of them sorts after the admission
		introduced bool
	}{
		{name: "the number is unused", acks: 1, introduced: true},
		{name: "the number was used earlier", acks: 2},
		{name: "higher numbers were used too", acks: 4},
		{name: "the number is used later", acks: 2, ackIsLater: true, introduced: true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			w, ds := found(t, "Ana", "Ben", "Cleo")
			ana, ben, cleo := ds[0], ds[1], ds[2]
			request := ben.invited("Eve")
			twin := w.desk("Ben", "Ben", ben.held)
			for range 10 {
				cleo.ack() // what descends from these sorts after what does not
			}
			twin.pull(cleo).ack()
			twin.act(member.KindAdmit, member.Admit(request, twin.key))
			for range tt.acks - 1 {
				ben.ack()
			}
			if tt.ackIsLater {
				for range 10 {
					cleo.ack()
				}
				ben.pull(cleo)
			}
			ben.ack()

			eve := key("Eve").Public()
			ana.pull(twin).c.State()
			ana.pull(ben).c.State()
			equal(t, "Eve, if her admission arrives first", ana.c.Introduced(eve), tt.introduced)
			cleo.pull(ben).c.State()
			cleo.pull(twin).c.State()
			equal(t, "Eve, if it arrives last", cleo.c.Introduced(eve), tt.introduced)
		})
	}
}
