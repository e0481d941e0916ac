package coop_test

import (
	"maps"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// rentInvoice returns an invoice of 4 October 2024 from the mill's supplier.
func (m *mill) rentInvoice(total int64) invoice.EnterBody {
	return invoice.EnterBody{
		Supplier: m.supplier(), Name: "Farm", Unit: "euro", Day: 20_000,
		Direct: invoice.Direct{Total: total, Fund: m.id, Category: category.Rent},
	}
}

func (m *mill) issuedInvoice(number string, total int64) invoice.EnterBody {
	b := m.rentInvoice(total)
	b.Number, b.Direct.Issued, b.Direct.Category = number, true, category.Sales
	return b
}

// spentOn checks what the treasury has spent, by accounting day and category.
func (m *mill) spentOn(want map[string]int64) {
	m.t.Helper()
	s, got := m.ana.c.State(), map[string]int64{}
	for _, p := range s.Ledger.Payments.All() {
		for flow, n := range s.YearEnv().FlowsOf(p) {
			if at := s.YearEnv().DateOf(p).Day.String() + " " + string(flow.Category); p.From == m.id {
				got[at] += n
			} else if p.To == m.id {
				got[at] -= n
			}
		}
	}
	if maps.DeleteFunc(got, func(_ string, n int64) bool { return n == 0 }); !maps.Equal(got, want) {
		m.t.Errorf("the treasury spent %v, want %v", got, want)
	}
}

func TestRentIsSpendingAndADebtUntilPaid(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, invoice.KindEnter, m.rentInvoice(4000))
	m.books("before the payment", 4000, -4000)
	equal(t, "the allowance used", m.usedBy(m.ana), 4000)
	paid := m.cash(bank.LineBody{Day: 20_040, N: 1, Amount: -4000, Other: m.supplier()})
	m.do(m.ana, bank.KindBook, paid)
	m.do(m.bo, bank.KindBook, paid)
	m.books("after the payment", 0, -4000)
	m.spentOn(map[string]int64{"2024-10-04 rent": 4000})
}

func TestSupplierKeepsTheUnitOfItsInvoices(t *testing.T) {
	m := newMill(t, member.Rules)
	b := m.rentInvoice(4000)
	b.Supplier, b.Name = order.SupplierID(m.id, "Landlord"), "Landlord"
	m.do(m.ana, invoice.KindEnter, b)
	m.refused(m.ana, "supplier/unit", order.KindSupplier, order.SupplierBody{Name: "Landlord", Unit: "hour"})
	m.do(m.ana, order.KindSupplier, order.SupplierBody{Name: "Landlord", Unit: "euro"})
}

func TestDirectInvoiceCorrectionsCountTowardsAllowance(t *testing.T) {
	m := newMill(t, member.Rules)
	b := m.rentInvoice(400_000)
	id := m.do(m.ana, invoice.KindEnter, b)
	m.books("beyond the allowance", 0, 0)
	b.Day++
	m.do(m.ana, invoice.KindEnter, m.correcting(id, b))
	cost := m.latestCost(id)
	m.do(m.bo, allowance.KindReview, review(false, cost))
	m.spentOn(map[string]int64{"2024-10-05 rent": 400_000})

	b.Day, b.Direct.Category, b.Direct.Total, b.Document = 19_000, category.Equipment, 4000, record.ID{1}
	m.do(m.ana, invoice.KindEnter, m.correcting(id, b))
	m.spentOn(map[string]int64{"2022-01-08 equipment": 4000})
	equal(t, "the allowance used by moving it", m.usedBy(m.ana), 0)
	booking, _ := m.ana.c.State().Bank.Bookings.Get(cost.LatePayment())
	equal(t, "the earlier payment's document", booking.Document, b.Document)

	b.Supplier, b.Name = order.SupplierID(m.id, "Friend"), "Friend"
	m.do(m.ana, invoice.KindEnter, m.correcting(id, b))
	m.books("with another supplier", 0, -4000)
	equal(t, "the allowance used by redirecting it", m.usedBy(m.ana), 4000)
	m.do(m.ana, invoice.KindWithdraw, m.withdrawing(id))
	m.spentOn(nil)
}

func TestIssuedInvoiceIsNotForgivenAlone(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.bo, member.Buyer)
	b := m.issuedInvoice("A-1", 400_000)
	m.refused(m.bo, "invoice/not-treasurer", invoice.KindEnter, b)
	id := m.do(m.ana, invoice.KindEnter, b)
	m.spentOn(map[string]int64{"2024-10-04 sales": -400_000})
	b.Supplier, b.Name = order.SupplierID(m.id, "Nobody"), "Nobody"
	m.refused(m.ana, "invoice/issued-twice", invoice.KindEnter, b)
	m.refused(m.ana, "invoice/withdraw-first", invoice.KindEnter, m.correcting(id, b))
	m.refused(m.bo, "invoice/other-type", invoice.KindEnter, m.correcting(id, m.rentInvoice(1)))
	m.refused(m.bo, "invoice/not-treasurer", invoice.KindWithdraw, m.withdrawing(id))
	m.do(m.ana, invoice.KindWithdraw, m.withdrawing(id))
	m.books("until the withdrawal is approved", -400_000, 400_000)
	m.do(m.cy, allowance.KindReview, review(false, m.latestCost(id)))
	m.spentOn(nil)
}

func TestInvalidDirectInvoicesAreRefused(t *testing.T) {
	m := newMill(t, member.Rules)
	m.refused(m.cy, "invoice/not-officer", invoice.KindEnter, m.rentInvoice(100))
	id := m.do(m.ana, invoice.KindEnter, m.rentInvoice(100))
	for code, change := range map[string]func(*invoice.EnterBody){
		"invoice/twice":      func(*invoice.EnterBody) {},
		"invoice/zero":       func(b *invoice.EnterBody) { b.Direct.Total = 0 },
		"invoice/range":      func(b *invoice.EnterBody) { b.Direct.Total = -1 << 63 },
		"invoice/no-number":  func(b *invoice.EnterBody) { b.Direct.Issued = true },
		"invoice/other-type": func(b *invoice.EnterBody) { b.Parts = []invoice.Part{{Order: id}} },
		"invoice/name":       func(b *invoice.EnterBody) { b.Supplier = m.bo.id() },
		"supplier/none":      func(b *invoice.EnterBody) { b.Supplier = m.till },
		"fund/none":          func(b *invoice.EnterBody) { b.Direct.Fund = m.bo.id() },
		"category/unknown":   func(b *invoice.EnterBody) { b.Direct.Category = "yachts" },
	} {
		b := m.rentInvoice(100)
		change(&b)
		m.refused(m.ana, code, invoice.KindEnter, b)
	}
	b := m.rentInvoice(100)
	for range 50 {
		b.Day++
		m.do(m.ana, invoice.KindEnter, m.correcting(id, b))
	}
	m.refused(m.ana, "invoice/many-corrections", invoice.KindEnter, m.correcting(id, b))
	m.do(m.ana, invoice.KindWithdraw, m.withdrawing(id))
}

func TestClaimCountsOnItsReceiptsDate(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, latest bool) {
		b := fund.ClaimBody{Unit: "euro", Amount: 900, Text: "Kettle", Purpose: fund.Purpose{Day: -1}}
		if !latest {
			m.refused(m.bo, "act/unreadable", fund.KindClaim, b)
			return
		}
		m.refused(m.bo, "expense/day", fund.KindClaim, b)
		b.Purpose = fund.Purpose{Day: 20_000, Split: category.Whole("yachts", 900)}
		m.refused(m.bo, "category/unknown", fund.KindClaim, b)
		b.Purpose.Split = category.Whole(category.Equipment, 900)
		id := m.do(m.bo, fund.KindClaim, b)
		m.do(m.ana, fund.KindClaimAnswer, yesTo(id))
		m.do(m.cy, fund.KindClaimAnswer, yesTo(id))
		m.spentOn(map[string]int64{"2024-10-04 equipment": 900})
	})
}

func TestRefundOfAClaimCountsOnItsDay(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, latest bool) {
		if !latest {
			return
		}
		b := fund.ClaimBody{Unit: "euro", Amount: 900, Text: "Kettle", Purpose: fund.Purpose{Day: 20_000}}
		id := m.do(m.bo, fund.KindClaim, b)
		m.do(m.ana, fund.KindClaimAnswer, yesTo(id))
		m.do(m.cy, fund.KindClaimAnswer, yesTo(id))
		c, _ := m.ana.c.State().Funds.Claims.Get(id)
		refund := ledger.TransferBody{To: m.id, Unit: "euro", Amount: 400, Reverses: c.Payment()}
		m.force(m.bo, ledger.KindTransfer, record.Marshal(refund))
		m.spentOn(map[string]int64{"2024-10-04 ": 500})
	})
}
