package web_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// In this file, every order's goods cost 27.80 euro, and a buyer may cost the co-op 50 euro without approval.

var lateDecember = time.Date(2026, 12, 28, 12, 0, 0, 0, time.UTC)

// settleInvoiced settles an order whose invoice has a total, of which some is for the shelf. It returns the order.
func (c *oddCoop) settleInvoiced(number, total, shelf string) string {
	order := c.openOrder("Mill Farm", "For "+number, 0)
	c.advance(order, "close", "deliver")
	c.do(c.ana, `enter-invoice {"orders": [{"order": %q}], "number": %q, "total": %q, "shelf": %q}`,
		order, number, total, shelf)
	c.advance(order, "settle")
	return order
}

func (c *oddCoop) confirmBankLines() {
	entries, _ := json.Marshal(webtest.WaitingEntries(c.dev))
	c.do(c.dev, `confirm-bank-entries {"entries": %s}`, entries)
}

func (c *oddCoop) approveCosts() {
	for cost := range c.dev.See().State.Allowances.Unreviewed() {
		c.do(c.dev, `approve-costs {"costs": [%q]}`, cost.ID)
	}
}

// wantTransfer checks how many cents Ana is asked to send to suppliers.
func (c *oddCoop) wantTransfer(when string, want int64) {
	c.t.Helper()
	var got int64
	for _, debt := range nodetest.Ask(c.ana, banking.SuppliersToPay) {
		got += debt.Amount.N
	}
	if got != want {
		c.t.Errorf("%s, the transfers to suppliers are %d cents, want %d", when, got, want)
	}
}

func TestUnapprovedInvoiceStaysOutOfTransfersAndBalances(t *testing.T) {
	tier.Long(t)
	c := newSmallCoop(t, lateDecember, 0)
	ana, dev := webtest.OpenAsMember(t, c.ana), webtest.OpenAsMember(t, c.dev)
	const waits = "Pay this once it is approved or corrected."

	first := c.settleInvoiced("R-1", "147.80", "120")
	c.wantTransfer("while the only invoice waits", 0)
	webtest.CheckPageTexts(t, ana, "/books/bank", "invoice R-1", "€147.80", waits, "!Transfers to make")
	webtest.CheckPageTexts(t, ana, "/invoices", "!The co-op owes", "Not approved")
	webtest.CheckPageTexts(t, ana, "/suppliers", "!The co-op owes")
	webtest.CheckPageTexts(t, dev, "/books/costs", "Invoice R-1", "€147.80", "Goods for the shelf")

	second := c.settleInvoiced("R-2", "27.80", "0")
	c.wantTransfer("with a second invoice", 2780)
	webtest.CheckPageTexts(t, ana, "/books/bank", "Mill Farm€27.80", waits)

	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "147.80", "out": true, "other": %q}`, first)
	c.wantTransfer("while the first invoice's payment is not confirmed", 2780)
	webtest.CheckPageTexts(t, ana, "/books/bank/"+c.bankAccount(), "!paid more than they invoiced")
	c.confirmBankLines()
	c.wantTransfer("once the first invoice is paid", 2780)
	webtest.CheckPageTexts(t, ana, "/invoices", "The co-op owes Mill Farm €27.80")
	webtest.CheckPageTexts(t, ana, "/books/bank", "!"+waits)

	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "57.80", "out": true, "other": %q}`, second)
	c.confirmBankLines()
	webtest.CheckPageTexts(t, ana, "/suppliers", "Owes the co-op €30.00")
	c.approveCosts()
	c.wantTransfer("after the approval", 0)
	webtest.CheckPageTexts(t, ana, "/suppliers", "Owes the co-op €30.00")
}

func (c *oddCoop) bankAccount() string {
	v := c.ana.See()
	id, err := view.FindAccount(v.State, "Current")
	if err != nil {
		c.t.Fatal(err)
	}
	return id.String()
}

func TestOneWaitingCostHoldsBackTheWholeInvoice(t *testing.T) {
	tier.Long(t)
	c := newSmallCoop(t, lateDecember, 0)
	first, second := c.openOrder("Mill Farm", "First", 0), c.openOrder("Mill Farm", "Second", 0)
	c.advance(first, "close", "deliver", "settle")
	c.advance(second, "close", "deliver", "settle")
	c.do(c.ana, `enter-invoice {"total": "305.80",
		"orders": [{"order": %q, "goods": "27.80"}, {"order": %q, "goods": "278"}]}`, first, second)
	c.wantTransfer("while one of its orders waits", 0)
	c.approveCosts()
	c.wantTransfer("after the approval", 30580)
}

func TestDeclinedInvoiceStaysOutOfTransfers(t *testing.T) {
	tier.Long(t)
	c := newSmallCoop(t, lateDecember, 0)
	ana := webtest.OpenAsMember(t, c.ana)
	c.settleInvoiced("R-1", "147.80", "120")
	c.do(c.ana, `book-invoice {"party": "Hall Trust", "new": true, "total": "400"}`)
	costs := slices.Collect(c.dev.See().State.Allowances.Unreviewed())
	for _, cost := range costs {
		c.do(c.dev, `decline-cost {"cost": %q}`, cost.ID)
	}
	c.wantTransfer("after both costs were declined", 0)
	webtest.CheckPageTexts(t, ana, "/books/bank", "invoice R-1", "Pay this once it is approved or corrected.")

	c.settleInvoiced("R-2", "27.80", "0")
	c.wantTransfer("with a further invoice", 2780)
	c.wait(9)
	webtest.CheckPageTexts(t, ana, "/books/year?year=2026", "Hall Trust", "declined")

	for _, cost := range costs {
		c.do(c.dev, `approve-costs {"costs": [%q]}`, cost.ID)
	}
	c.wantTransfer("after the approval", 14780+2780+40000)
	webtest.CheckPageTexts(t, ana, "/books/year?year=2026", "!declined")
}

func TestOwedAmountsAreNamedUntilTheyAreAccepted(t *testing.T) {
	tier.Long(t)
	c := newSmallCoop(t, lateDecember, 0)
	ana := webtest.OpenAsMember(t, c.ana)
	order := c.openOrder("Mill Farm", "Late basket", 1)
	c.advance(order, "close")
	c.do(c.ana, `enter-basket {"order": %q, "who": "Cleo", "lines": [{"code": "cheese", "count": "1kg"}]}`, order)
	c.wait(1)
	c.advance(order, "deliver", "settle")
	webtest.CheckPageTexts(t, ana, "/sales/day/"+order,
		"Margin−€14.00€14.00 more if accepted", "€0.00€14.00 more if accepted")
	webtest.CheckPageTexts(t, ana, "/orders", "29 December 2026 · Delivered and charged")

	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "40", "other": "Cleo"}`)
	c.confirmBankLines()
	c.do(c.cleo, `request-payout {"amount": "40"}`)
	webtest.CheckPageTexts(t, ana, "/books/bank", "They are still asked to pay €14.00 for orders.")

	c.wait(9)
	const leftOut = "Not included: 1 amount for orders awaiting acceptance by members. " +
		"That would change income by €14.00"
	const toDo = "Members have not accepted €14.00 for orders"
	webtest.CheckPageTexts(t, ana, "/books/year?year=2026", leftOut, toDo, "Income€27.80")
	webtest.CheckPageTexts(t, ana, "/books/year?year=2027", "!That would change income")
	blocksSignature := nodetest.Ask(c.ana, func(v *view.View) bool {
		y, _ := years.FindYear(v, "2026")
		return slices.ContainsFunc(years.YearGaps(v, y), func(g years.Gap) bool {
			return reason.Is(g.What, "gap/owed") && !g.Advisory()
		})
	})
	if !blocksSignature {
		t.Error("an auditor can sign the year as complete")
	}

	for debt := range c.cleo.See().State.Orders.UnpaidDebts(record.ID{}) {
		c.do(c.cleo, `accept-debt {"debt": %q}`, debt.ID)
	}
	webtest.CheckPageTexts(t, ana, "/books/year?year=2026", "!"+leftOut, "!"+toDo, "Income€41.80")
	webtest.CheckPageTexts(t, ana, "/books/bank", "!still asked to pay")
}

func TestCancellingAnOrderNamesItsInvoice(t *testing.T) {
	tier.Long(t)
	c := newSmallCoop(t, lateDecember, 0)
	ana := webtest.OpenAsMember(t, c.ana)
	order := c.openOrder("Mill Farm", "Called off", 0)
	c.advance(order, "close")
	review := "/orders/" + order + "/review"
	webtest.CheckPageTexts(t, ana, review, "!still pays")
	c.do(c.ana, `enter-invoice {"orders": [{"order": %q}], "number": "R-3", "total": "27.80"}`, order)
	webtest.CheckPageTexts(t, ana, review, "The co-op still pays the €27.80 that was invoiced for this order.")
	ana.Post(review, "do", "cancel")
	c.wantTransfer("after cancelling", 2780)
}
