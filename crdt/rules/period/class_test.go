package period_test

import (
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

func TestDuesDependOnClass(t *testing.T) {
	w := newWorld(t)
	w.must(w.People.SetClass(member.Class{Name: "Users"}))
	w.must(w.People.SetClass(member.Class{Name: "Workers", Unit: "euro", OwnDues: true, Dues: 700}))
	w.must(w.People.SetClass(member.Class{Name: "Honorary", Unit: "euro", OwnDues: true}))
	w.must(w.People.MoveToClass(bo, "Workers"))
	w.must(w.People.MoveToClass(dan, "Workers"))
	w.must(w.People.MoveToClass(chi, "Honorary"))
	w.close()
	w.levy(period.LevyBody{Name: "Dues", Kind: ledger.LevyDues, Amount: 100})
	w.close()
	w.balance(ana, -100)
	w.balance(bo, -1400)
	w.balance(chi, 0)
	w.balance(dan, 0)
	w.balance(treasury, 1500)
}
