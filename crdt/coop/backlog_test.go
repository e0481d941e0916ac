package coop_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
	"coop/internal/tier"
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
	equal(t, "deferred", s.Deferred.Has(late) && !s.InMinutes(late), true)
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
