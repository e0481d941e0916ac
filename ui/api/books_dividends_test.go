package api_test

import (
	"testing"

	"coop/crdt/books"
	"coop/crdt/ledger"
	"coop/crdt/proposal"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api/internal/facts"
)

func TestDividendCountsAnOrderInThePeriodOfItsDelivery(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.pass(wish.ProposePeriods{Title: "Periods", First: k.ana.Now().UTC().Format("2006-01"), Months: 1})
	nodetest.Decide([]string{"office:Bo,auditor"}, k.ana.House, k.bo.House)
	deliver := func(title, count string) string {
		id := k.do(wish.OpenOrder{SupplierFile: millList("1.50"), Title: title})
		k.do(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "rye", Count: count}}})
		k.do(wish.CloseOrder{Order: id})
		k.do(wish.DeliverOrder{Order: id})
		return id
	}
	terms := books.DividendBody{Unit: "euro", From: 1, To: 1}
	weights := func(d *desk.Desk) []int64 {
		env := d.State.BooksEnv()
		running := env.Running(ledger.AccountKey{Unit: "euro", Owner: d.Me.ID}).Purchases
		return []int64{env.WeightIn(terms, 1, d.Me.ID), env.WeightIn(terms, 2, d.Me.ID) + running}
	}
	before, after := deliver("Before", "2"), deliver("After", "4")
	k.do(wish.ClosePeriod{Period: "1", Early: true})
	k.bo.Does(wish.ClosePeriod{Period: "1", Early: true})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.do(wish.SettleOrder{Order: before})
	k.do(wish.RefundOrder{Order: before, Who: "Ana", Code: "rye", Count: "1"})
	k.wantBilled("before the audit", nodetest.Ask(k.ana.House, weights), "[150 0]")

	k.bo.Does(wish.SignPeriod{Period: "1"})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.do(wish.SettleOrder{Order: after})
	p := proposal.Proposal{Status: proposal.StatusOpen,
		Effects: []proposal.Effect{proposal.NewEffect(proposal.EffectDividend, terms)}}
	k.wantBilled("the orders to warn of", facts.Cautions(k.ana.See(), p)[0].Args, "[[After]]")
	k.wantBilled("after the audit", nodetest.Ask(k.ana.House, weights), "[150 600]")
}

func TestDividendWaitsForACorrectionOfConfirmedHours(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.pass(wish.ProposePeriods{Title: "Periods", First: k.ana.Now().UTC().Format("2006-01"), Months: 1})
	entry := k.do(wish.AddHours{Who: "Bo", Hours: "8", Day: k.ana.Now().UTC().Format("2006-01") + "-01"})
	k.do(wish.ClosePeriod{Period: "1", Early: true})
	k.bo.Does(wish.ClosePeriod{Period: "1", Early: true})
	k.bo.Does(wish.CorrectHours{Entry: entry, Note: new("Stairs")})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.ana.Refuses(wish.OpenProposal{Title: "Dividend", Effects: []string{"dividend:8 euro,1,1,hours"}}, "dividend/corrected-hours")
}
