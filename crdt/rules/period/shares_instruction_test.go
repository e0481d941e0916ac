package period_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

func TestTwoOfficersMoveTheSharesOfAHolderWhoCannotSign(t *testing.T) {
	w, _ := withShares(t)
	table.Make(w.Books.InstructionTables())
	w.People.Rules = member.Rules
	eve := idOf("Eve")
	w.join(eve, member.StatusMember)
	w.must(w.buy(eve, 10))
	give := func(by record.ID, n int64) error {
		return w.act(by, period.KindShareTransfer, period.TransferBody{Code: "share", Count: n, To: chi, Holder: eve})
	}
	w.refused(give(ana, 1), "share/holder-signs")
	w.People.Members.Put(eve, member.Member{ID: eve, Status: member.StatusMember, Admitted: idOf("on paper")})
	w.refused(give(chi, 1), "share/two-officers")
	toAna := period.TransferBody{Code: "share", Count: 1, To: ana, Holder: eve}
	w.refused(w.act(ana, period.KindShareTransfer, toAna), "share/two-officers")
	w.must(give(ana, 1))
	w.refused(give(ana, 1), "share/two-officers")
	w.must(give(bo, 2))
	w.holds(eve, 10, 0)
	w.must(give(ana, 2))
	w.holds(chi, 2, 0)
	late := period.TransferBody{Code: "share", Count: 2, To: chi, Holder: eve, Confirms: true}
	w.refused(w.act(ana, period.KindShareTransfer, late), "share/not-waiting")
	w.must(give(ana, 2))
	w.must(give(bo, 0))
	equal(t, "waiting", w.Books.Instructions.Len(), 0)

	notice := period.ReturnBody{Code: "share", Count: 3, Holder: eve}
	w.must(w.act(ana, period.KindShareReturn, notice))
	w.must(w.act(bo, period.KindShareReturn, notice))
	w.holds(eve, 8, 3)
	w.refused(give(ana, 6), "share/holder-has")

	w.leave(eve)
	w.refused(give(ana, 6), "share/holder-owes")
	w.derive("top-up", treasury, eve, 1000)
	w.must(give(ana, 6))
	w.must(give(bo, 6))
	w.holds(eve, 2, 2)
	w.holds(chi, 8, 0)
	equal(t, "notices", w.Books.Notices.Len(), 1)
}

// withLeaver returns a world in which Eve has left with ten shares, of which she had given the last four to the co-op.
func withLeaver(t *testing.T) (w *world, eve record.ID) {
	w, _ = withShares(t)
	table.Make(w.Books.InstructionTables())
	w.People.Rules, eve = member.Rules, idOf("Eve")
	w.join(eve, member.StatusMember)
	w.must(w.buy(eve, 10))
	w.derive("top-up", treasury, eve, 1000)
	w.must(w.act(eve, period.KindShareReturn, period.ReturnBody{Code: "share", Count: 6}))
	w.must(w.act(eve, period.KindShareReturn, period.ReturnBody{Code: "share", Count: 4, Gift: true}))
	w.leave(eve)
	return w, eve
}

func TestLeaversTransferKeepsTheirGift(t *testing.T) {
	w, eve := withLeaver(t)
	b := period.TransferBody{Code: "share", Count: 6, To: chi, Holder: eve}
	w.must(w.act(ana, period.KindShareTransfer, b))
	w.must(w.act(bo, period.KindShareTransfer, b))
	w.holds(eve, 4, 4)
	for _, n := range w.Books.Notices.All() {
		equal(t, "the rest is a gift", n.Gift, true)
	}
	b.Count = 1
	w.refused(w.act(ana, period.KindShareTransfer, b), "share/holder-has")
}

func TestLeaversGiftCoversNoDebt(t *testing.T) {
	w, eve := withLeaver(t)
	w.derive("dues", eve, treasury, 100)
	b := period.TransferBody{Code: "share", Count: 6, To: chi, Holder: eve}
	w.refused(w.act(ana, period.KindShareTransfer, b), "share/holder-owes")
	b.Count = 5
	w.must(w.act(ana, period.KindShareTransfer, b))
}

func TestLateConfirmationKeepsACorrectedInstruction(t *testing.T) {
	w, eve := withLeaver(t)
	b := period.TransferBody{Code: "share", Count: 2, To: chi, Holder: eve}
	w.must(w.act(ana, period.KindShareTransfer, b))
	late := b
	b.Count, late.Confirms = 1, true
	w.must(w.act(ana, period.KindShareTransfer, b))
	w.refused(w.act(bo, period.KindShareTransfer, late), "share/not-waiting")
	b.Confirms = true
	w.must(w.act(bo, period.KindShareTransfer, b))
	w.holds(chi, 1, 0)
}
