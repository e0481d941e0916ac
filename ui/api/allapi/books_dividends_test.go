package allapi_test

import (
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/service/books"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/node/view"
)

func TestDividendCountsAnOrderInThePeriodOfItsDelivery(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.pass(books.ProposePeriods{Title: "Periods", First: k.ana.Now().UTC().Format("2006-01"), Months: 1})
	nodetest.Decide([]string{"office:Bo,auditor"}, k.ana.House, k.bo.House)
	deliver := func(title, count string) string {
		id := k.do(orders.OpenOrder{SupplierFile: millList("1.50"), Title: title})
		k.do(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "rye", Count: count}}})
		k.do(orders.CloseOrder{Order: id})
		k.do(orders.DeliverOrder{Order: id})
		return id
	}
	terms := period.DividendBody{Unit: "euro", From: 1, To: 1}
	weights := func(v *view.View) []int64 {
		env := v.State.BooksEnv()
		running := env.Running(ledger.AccountKey{Unit: "euro", Owner: v.Me.ID}).Purchases
		return []int64{env.WeightIn(terms, 1, v.Me.ID), env.WeightIn(terms, 2, v.Me.ID) + running}
	}
	before, after := deliver("Before", "2"), deliver("After", "4")
	k.do(books.ClosePeriod{Period: "1", Early: true})
	k.bo.Does(books.ClosePeriod{Period: "1", Early: true})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.do(orders.SettleOrder{Order: before})
	k.do(orders.RefundOrder{Order: before, Who: "Ana", Code: "rye", Count: "1"})
	k.wantBilled("before the audit", nodetest.Ask(k.ana.House, weights), "[150 0]")

	k.bo.Does(books.SignPeriod{Period: "1"})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.do(orders.SettleOrder{Order: after})
	p := proposal.Proposal{Status: proposal.StatusOpen,
		Effects: []proposal.Effect{proposal.NewEffect(proposal.EffectDividend, terms)}}
	k.wantBilled("the orders to warn of", service.Cautions(k.ana.See(), p)[0].Args, "[[After]]")
	k.wantBilled("after the audit", nodetest.Ask(k.ana.House, weights), "[150 600]")
}

func TestDividendWaitsForACorrectionOfConfirmedHours(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.pass(books.ProposePeriods{Title: "Periods", First: k.ana.Now().UTC().Format("2006-01"), Months: 1})
	entry := k.do(work.AddHours{Who: "Bo", Hours: "8", Day: k.ana.Now().UTC().Format("2006-01") + "-01"})
	k.do(books.ClosePeriod{Period: "1", Early: true})
	k.bo.Does(books.ClosePeriod{Period: "1", Early: true})
	k.bo.Does(work.CorrectHours{Entry: entry, Note: new("Stairs")})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.ana.Refuses(decide.OpenProposal{Title: "Dividend", Effects: []string{"dividend:8 euro,1,1,hours"}}, "dividend/corrected-hours")
}

func TestDividendWarnsOfTakingReserves(t *testing.T) {
	k := newBookkeeping(t)
	k.pass(books.ProposePeriods{Title: "Periods", First: k.ana.Now().UTC().Format("2006-01"), Months: 1})
	k.receiveAs(k.ana.Now().Format("2006-01-02"), "1000", "sales")
	k.do(books.ClosePeriod{Period: "1", Early: true})
	k.bo.Does(books.ClosePeriod{Period: "1", Early: true})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	cautions := func(cents int64) (codes []string) {
		e := proposal.NewEffect(proposal.EffectDividend, period.DividendBody{Unit: "euro", Amount: cents, From: 1, To: 1})
		p := proposal.Proposal{Status: proposal.StatusOpen, Effects: []proposal.Effect{e}}
		for _, why := range service.Cautions(k.ana.See(), p) {
			codes = append(codes, why.Code)
		}
		return codes
	}
	k.wantBilled("the whole surplus", cautions(1000_00), "[]")
	nodetest.Decide([]string{"fund:Reserve,200 euro"}, k.ana.House, k.bo.House)
	k.do(decide.OpenProposal{Title: "Education", Effects: []string{"fund:Education,50 euro"}})
	k.wantBilled("the rest", cautions(750_00), "[]")
	k.wantBilled("a cent more", cautions(750_01), "[caution/set-aside]")
	k.receiveAs(k.ana.Now().Format("2006-01-02"), "-300", "opening")
	k.wantBilled("after earlier losses", cautions(750_00), "[caution/takes-capital]")
}

func TestDividendCoversTheYearOfItsFirstPeriod(t *testing.T) {
	k := newBookkeeping(t)
	k.receiveAs("2024-11-05", "1000", "sales")
	k.do(work.AddHours{Who: "Bo", Hours: "8", Day: "2024-11-05"})
	k.pass(books.ProposePeriods{Title: "Periods", First: "2024-07", Months: 3})
	nodetest.Decide([]string{"office:Bo,auditor"}, k.ana.House, k.bo.House)
	k.bo.Await("four periods have closed", func(v *view.View) bool { return v.State.Committed.Books.Closed() >= 4 })
	k.bo.Does(books.SignPeriod{Period: "4"})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	fields, _ := service.AllEffects.Form(k.ana.See(), proposal.EffectDividend, nil)
	c := fields[1].Choices
	k.wantBilled("the years", []any{c[0].Name, c[0].Value, c[0].Selected, c[1].Name, c[1].Value}, "[2025 3 true 2024 1]")
	id := k.ana.Does(decide.OpenProposal{Title: "Dividend", Effects: []string{"dividend:8 euro,1,,hours"}})
	p, _ := k.ana.See().State.Proposals.Proposals.Get(id)
	k.wantBilled("the last period", proposal.BodyOf[period.DividendBody](p.Effects[0]).To, "2")
}
