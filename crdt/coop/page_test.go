package coop_test

import (
	"encoding/binary"
	"reflect"
	"slices"
	"testing"

	"coop/crdt/document"
	"coop/crdt/rules/ledger"
)

// op returns the page's last op that sets a field of a payment.
func op(p document.Page, payment, field string) (found document.Op) {
	for _, line := range p {
		for _, puts := range line.Puts {
			i := slices.IndexFunc(puts.Ops, func(o document.Op) bool { return o.Field == field })
			if i >= 0 && slices.Equal(puts.In, []string{"payments", payment}) {
				found = puts.Ops[i]
			}
		}
	}
	return found
}

// TestLedgerPageDependsOnlyOnCommittedLog checks that the ledger page depends only on the committed log, and that
// a newer page starts like an older one.
func TestLedgerPageDependsOnlyOnCommittedLog(t *testing.T) {
	_, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	paid := ana.act(ledger.KindTransfer, transfer(ben.id(), 150))
	commitAll(ds...)
	older := ana.c.State().Page()
	equal(t, "not answered yet", op(older, paid.String(), "status").Text, "pending")
	equal(t, "the amount", op(older, paid.String(), "amount").Text, "1.50")

	ben.pull(ana).act(ledger.KindAccept, answer(paid))
	ana.act(ledger.KindTransfer, transfer(ben.id(), 20))
	commitAll(ds...)
	sync(ds...)
	newer := ana.c.State().Page()
	ben.act(ledger.KindTransfer, transfer(ana.id(), 30)) // not committed
	if !reflect.DeepEqual(ben.c.State().Page(), newer) {
		t.Error("what is not in the minutes is on the page")
	}
	equal(t, "answered", op(newer, paid.String(), "status").Text, "accepted")
	equal(t, "payments", len(newer)-len(older), 1)
	kept := len(older) - 1
	if !reflect.DeepEqual(newer[:kept], older[:kept]) {
		t.Error("the page begins otherwise than before")
	}
	last := newer[len(newer)-1].Actor // so the last entry of an older page cannot hide any of it
	equal(t, "minuted", binary.BigEndian.Uint64(last[:]), uint64(ana.c.State().Order))
}
