package coop_test

import (
	"math"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// billFor returns an invoice of 4 October 2024 for work until 24 September. Its total includes 19%.
func (m *mill) billFor(total int64, corrects record.ID) invoice.IssueBody {
	return invoice.IssueBody{
		Client: m.supplier(), After: m.ana.c.State().Invoices.LatestBill(m.supplier()), Day: 20_000, Category: category.Sales,
		Bill: invoice.Bill{
			Lines: []invoice.Line{{Quantity: invoice.One, Price: total, Rate: 190_000}}, Inclusive: true,
			First: 19_980, Last: 19_990, Due: 20_014, Series: "A-1", Corrects: corrects,
		},
	}
}

func (m *mill) numberOf(id record.ID) string {
	v, _ := m.ana.c.State().Invoices.Invoices.Get(id)
	return v.Number
}

func TestBillingLimitsADishonestTreasurer(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, invoice.KindEnter, m.issuedInvoice("a1", 100))
	b := m.billFor(119_000, record.ID{})
	m.refused(m.ana, "tax/unknown-rate", invoice.KindIssue, b)
	m.do(m.ana, invoice.KindTax, invoice.Tax{Name: "VAT", From: 1, Rates: []int64{190_000}})
	m.refused(m.cy, "billing/not-treasurer", invoice.KindIssue, b)
	id := m.do(m.ana, invoice.KindIssue, b)
	equal(t, "the number", m.numberOf(id), "A-2")
	m.refused(m.ana, "billing/billed-meanwhile", invoice.KindIssue, b)
	m.refused(m.ana, "billing/final", invoice.KindWithdraw, m.withdrawing(id))
	m.refused(m.ana, "billing/final", invoice.KindEnter, m.correcting(id, m.issuedInvoice("A-2", 1)))
	for code, change := range map[string]func(*invoice.IssueBody){
		"billing/credit-range":   func(b *invoice.IssueBody) { b.Bill.Lines[0].Price = -119_001 },
		"billing/frees-part":     func(b *invoice.IssueBody) { b.Bill.Frees = true },
		"billing/not-creditable": func(b *invoice.IssueBody) { b.Bill.Corrects = m.id },
		"billing/series":         func(b *invoice.IssueBody) { b.Bill.Corrects, b.Bill.Series = record.ID{}, "" },
		"invoice/range":          func(b *invoice.IssueBody) { b.Bill.Lines[0].Quantity = math.MinInt64 },
		"hours/not-as-seen":      func(b *invoice.IssueBody) { b.Hours = hours.Select([]hours.Item{{Day: 1, Minutes: 1}}) },
	} {
		b := m.billFor(-1, id)
		change(&b)
		m.refused(m.ana, code, invoice.KindIssue, b)
	}
	credit := m.do(m.ana, invoice.KindIssue, m.billFor(-119_000, id))
	equal(t, "the number of a waiting credit note", m.numberOf(credit), "")
	m.spentOn(map[string]int64{"2024-10-04 sales": -100, "2024-09-24 sales": -100_000, "2024-09-24 tax.19": -19_000})
	m.do(m.bo, allowance.KindReview, review(false, m.latestCost(credit)))
	equal(t, "its number after approval", m.numberOf(credit), "A-3")
	m.spentOn(map[string]int64{"2024-10-04 sales": -100})
}

func TestBillingMovesCorrectedTax(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, invoice.KindTax, invoice.Tax{Name: "VAT", From: 1, Rates: []int64{190_000, 55_000}})
	b := m.rentInvoice(1190)
	b.Taxes = []invoice.Taxed{{Rate: 190_000, Net: 1000, Tax: 191}}
	m.refused(m.ana, "tax/parts", invoice.KindEnter, b)
	b.Taxes[0].Tax = 190
	id := m.do(m.ana, invoice.KindEnter, b)
	b.Direct.Total, b.Taxes[0] = 2110, invoice.Including(2110, 55_000)
	m.do(m.ana, invoice.KindEnter, m.correcting(id, b))
	m.spentOn(map[string]int64{"2024-10-04 rent": 2000, "2024-10-04 tax.5.5": 110})
	m.do(m.ana, invoice.KindWithdraw, m.withdrawing(id))
	m.spentOn(nil)
}

func TestStatedTaxFitsItsRateAndTotal(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, invoice.KindTax, invoice.Tax{Name: "VAT", From: 1, Rates: []int64{190_000}})
	b := m.rentInvoice(100)
	for _, b.Taxes = range [][]invoice.Taxed{
		{{Rate: 190_000, Net: -499_900, Tax: 500_000}},
		{{Rate: 190_000, Net: 50, Tax: 50}},
		{{Net: -1090}, {Rate: 190_000, Net: 1000, Tax: 190}},
	} {
		m.refused(m.ana, "tax/parts", invoice.KindEnter, b)
	}
	b.Taxes = []invoice.Taxed{{Rate: 190_000, Net: 83, Tax: 17}} // the supplier rounded each line
	m.do(m.ana, invoice.KindEnter, b)
}

func TestInvoiceForZeroIsReversedWholeAndOnce(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, invoice.KindEnter, m.issuedInvoice("a1", 100))
	m.do(m.ana, invoice.KindTax, invoice.Tax{Name: "VAT", From: 1, Rates: []int64{190_000}})
	b := m.billFor(119, record.ID{})
	b.Bill.Lines = append(b.Bill.Lines, invoice.Line{Quantity: invoice.One, Price: -119})
	credit := m.billFor(-1, m.do(m.ana, invoice.KindIssue, b))
	m.refused(m.ana, "billing/nothing-left", invoice.KindIssue, credit)
	credit.Bill.Lines = b.Bill.Reversed()
	credit.After = m.do(m.ana, invoice.KindIssue, credit)
	equal(t, "the number", m.numberOf(credit.After), "A-3")
	m.refused(m.ana, "billing/nothing-left", invoice.KindIssue, credit)
}

func TestShiftBetweenIncomeAndTaxCountsAsACost(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, invoice.KindEnter, m.issuedInvoice("a1", 100))
	m.do(m.ana, invoice.KindTax, invoice.Tax{Name: "VAT", From: 1, Rates: []int64{190_000}})
	for _, c := range []struct {
		taxed, untaxed, cost int64
		status               allowance.Status
		number               string
	}{
		{-119, 500, 19, allowance.Spent, "A-2"},
		{1_190_000, -1_190_000, 190_000, allowance.Waiting, "A-3"},
		{1_190_000, -1_189_999, 189_999, allowance.Waiting, "A-4"},
	} {
		b := m.billFor(c.taxed, record.ID{})
		b.Bill.Lines = append(b.Bill.Lines, invoice.Line{Quantity: invoice.One, Price: c.untaxed})
		id := m.do(m.ana, invoice.KindIssue, b)
		equal(t, "the number", m.numberOf(id), c.number)
		cost := m.latestCost(id)
		equal(t, "the cost", cost.Amount, c.cost)
		equal(t, "its status", cost.Status, c.status)
		m.do(m.bo, allowance.KindReview, review(false, cost))
	}
}

func TestAmountAtTheZeroRateStaysInTheAccounts(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, invoice.KindTax, invoice.Tax{Name: "VAT", From: 1, Rates: []int64{190_000}})
	m.topUp(m.cy, 1000)
	m.do(m.ana, fund.KindBill, fund.BillBody{
		Unit: "euro", To: m.id, Note: "Hall", Category: category.ZeroRated,
		Lines: []fund.BillLine{{From: m.cy.id(), Amount: 1000}},
	})
	request := m.ana.c.State().Ledger.Pending(m.cy.id())[0]
	payment := ledger.TransferBody{To: m.id, Unit: "euro", Amount: 1000, Request: request.ID, For: request.For}
	_, problem := m.force(m.cy, ledger.KindTransfer, record.Marshal(payment))
	equal(t, "the payment's problem", problem, "")
	var sum int64
	for flow, total := range m.ana.c.State().Years.Flows("euro", 0, math.MaxInt32) {
		if flow.To == m.id {
			sum += total.Amount
		}
	}
	equal(t, "what the treasury received", sum, 1000)
}
