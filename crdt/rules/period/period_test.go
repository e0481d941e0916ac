package period_test

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
	"coop/internal/lab/target"
)

func TestMajorityOfTellersCloses(t *testing.T) {
	w := newWorld(t)
	first := period.EndBody{Period: 1}
	w.refused(w.actFrom(record.Key{9}, ana, period.KindEnd, first), "close/not-teller")
	w.refused(w.actFrom(tellers[0], ana, period.KindEnd, period.EndBody{Period: 2}), "period/not-open")
	w.must(w.actFrom(tellers[0], ana, period.KindEnd, first))
	w.refused(w.actFrom(tellers[0], ana, period.KindEnd, first), "close/twice")
	equal(t, "closed by one teller", w.Books.Closed(), 0)

	w.set(member.PeriodMonths, 12) // the first teller spoke of another end
	january := period.EndBody{Period: 1, Until: period.MonthOf(202702)}
	w.refused(w.actFrom(tellers[1], bo, period.KindEnd, january), "period/moved")
	w.must(w.actFrom(tellers[1], bo, period.KindEnd, first))
	equal(t, "closed by statements about different ends", w.Books.Closed(), 0)
	w.must(w.actFrom(tellers[0], ana, period.KindEnd, first))
	w.must(w.actFrom(tellers[2], chi, period.KindEnd, first))
	equal(t, "closed", w.Books.Closed(), 1)

	w.set(member.PeriodMonths, 3)
	open, _ := w.Books.Open(w.People)
	equal(t, "next end", open.Until.Start(), time.Date(2028, 4, 1, 0, 0, 0, 0, time.UTC))
	w.set(member.PeriodFirst, 0)
	w.refused(w.actFrom(tellers[0], ana, period.KindEnd, period.EndBody{Period: 2}), "period/unset")
}

func TestClosedPeriodHasFiguresAndDigest(t *testing.T) {
	w := newWorld(t)
	w.Ledger.Accounts.Put(euro(ana), ledger.Account{Balance: 700}) // opening balances of a successor
	w.Ledger.Accounts.Put(euro(treasury), ledger.Account{Balance: -700})
	w.pay(ana, bo, 1000)
	w.pay(bo, ana, 1500)
	w.close()
	w.pay(ana, bo, 500)
	w.close()
	for n, want := range map[period.PeriodNumber]period.Figures{
		1: {Opening: 700, Closing: 1200, In: 1500, Out: 1000, Lowest: -300, Highest: 1200, Received: 1500, EndEntry: 2},
		2: {Opening: 1200, Closing: 700, Out: 500, Lowest: 700, Highest: 1200, FirstEntry: 2, EndEntry: 3},
	} {
		got, _ := w.Books.Figures.Get(period.FiguresKey{Period: n, Account: euro(ana)})
		equal(t, "figures", got, want)
	}
	rows := [][]any{{"euro", ana, 700}, {"euro", treasury, -700}} // Bo's balance is zero
	if ana.Compare(treasury) > 0 {
		rows[0], rows[1] = rows[1], rows[0]
	}
	p, _ := w.Books.Periods.Get(2)
	equal(t, "digest", p.Digest, sha256.Sum256(append([]byte("coop/1 books\x00"), record.Marshal([]any{treasury, 2, rows})...)))
}

func TestAuditNeedsTwoSignatures(t *testing.T) {
	w := newWorld(t)
	w.set(member.Auditors, 2)
	w.refused(w.act(bo, period.KindSign, period.SignBody{Period: 1}), "period/not-closed")
	w.close()
	w.close()
	p, _ := w.Books.Periods.Get(2)
	b := period.SignBody{Period: 2, Digest: p.Digest}
	w.refused(w.act(chi, period.KindSign, b), "period/not-auditor")
	w.join(ana, member.StatusMember, member.Auditor, member.Treasurer)
	w.refused(w.act(ana, period.KindSign, b), "period/own-books")
	w.refused(w.act(bo, period.KindSign, period.SignBody{Period: 1, Digest: p.Digest}), "period/other-digest")
	w.must(w.act(bo, period.KindSign, b))
	w.refused(w.act(bo, period.KindSign, b), "period/signed-already")
	equal(t, "audited by one", w.Books.Audited(), 0)
	w.join(chi, member.StatusMember, member.Auditor)
	w.must(w.act(chi, period.KindSign, b))
	equal(t, "audited", w.Books.Audited(), 2)
}

func TestAdjustmentKeepsClosedPeriod(t *testing.T) {
	w := newWorld(t)
	wrong := w.pay(ana, bo, 1000)
	w.close()
	b := period.AdjustBody{From: bo, To: ana, Unit: "euro", Amount: 9000, Corrects: wrong}
	e := w.next()
	w.must(e.Adjust(b))
	w.must(e.Adjust(b)) // a second effect of the same decision
	w.balance(bo, -17000)
	p, _ := w.Books.Periods.Get(1)
	equal(t, "digest of the closed period", w.Books.Digest(treasury, 1), p.Digest)
	equal(t, "corrections", w.Books.Corrections.Len(), 2)
	equal(t, "receipts", w.Running(euro(ana)).Received, 0)

	w.Ledger.PutOwner(ledger.Owner{ID: idOf("bank"), Kind: ledger.OwnerBank})
	for code, b := range map[string]period.AdjustBody{
		"adjust/real-money": {From: idOf("bank"), To: ana, Unit: "euro", Amount: 1},
		"member/unknown":    {From: ana, To: idOf("nobody"), Unit: "euro", Amount: 1},
		"books/other-unit":  {From: ana, To: roof, Unit: "hour", Amount: 1},
		"payment/unknown":   {From: ana, To: bo, Unit: "euro", Amount: 1, Corrects: ana},
	} {
		w.refused(w.next().Adjust(b), code)
	}
}

// BenchmarkTargetClosePeriod closes a period in which each of 1,000 members made 20 payments, with one
// levy of each periodic kind. The target is 200 ms.
func BenchmarkTargetClosePeriod(b *testing.B) {
	w := newWorld(b)
	var members []record.ID
	for i := range 1000 {
		members = append(members, idOf(fmt.Sprint("member ", i)))
		w.join(members[i], member.StatusMember)
	}
	w.levy(period.LevyBody{Name: "Dues", Kind: ledger.LevyDues, Amount: 500})
	for _, kind := range []string{ledger.LevyTurnover, ledger.LevyDemurrage, ledger.LevyDebit} {
		w.levy(period.LevyBody{Name: kind, Kind: kind, Rate: 10_000})
	}
	w.close()
	for i := range 20 * len(members) {
		from, to := members[i%1000], members[(i+1+i/1000)%1000]
		if err := w.Ledger.PostDerived(w.People, ledger.Derived{
			Cause: w.next().Act, Label: "deal/payment", From: from, To: to, Unit: "euro", Amount: 100, Overdraw: true,
		}); err != nil {
			b.Fatal(err)
		}
	}
	accounts, state := w.Ledger, *w.Books
	for b.Loop() {
		w.Ledger, *w.Books = accounts.Clone(), state
		table.Part(w.Books.Tables())
		w.close()
	}
	target.AtMost(b, float64(b.Elapsed().Milliseconds())/float64(b.N), "ms/close", 200)
}
