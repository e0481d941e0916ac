package allapi_test

import (
	"slices"
	"testing"
	"time"

	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
)

func TestCorrectedInvoiceLeavesOnlyItsRealCostToReview(t *testing.T) {
	k := newBilling(t)
	want := func(remaining, hasTask string) {
		t.Helper()
		var all []string
		for _, c := range askBank(k.bo, booksapi.CostsRoute, booksapi.CostsRequest{Open: true}).Costs {
			all = append(all, c.Amount+">"+c.Remaining)
		}
		k.wantBilled("the costs", all, remaining)
		isReview := func(task allapi.Task) bool { return task.Kind == string(orders.TaskReviewCosts) }
		tasks := askBank(k.bo, allapi.StatusRoute, allapi.StatusRequest{}).Tasks
		k.wantBilled("the task", slices.ContainsFunc(tasks, isReview), hasTask)
		time.Sleep(2 * time.Millisecond) // a correction is later than its cost
	}
	id := k.do(orders.BookInvoice{Party: "Hall", New: true, Unit: "euro", Total: "80", Day: "2024-02-01"})
	want("[80.00>]", "true")
	k.do(orders.BookInvoice{Corrects: id, Total: "8"})
	want("[80.00>8.00]", "false")
	k.do(orders.BookInvoice{Corrects: id, Total: "10"})
	k.do(orders.WithdrawInvoice{Invoice: id})
	want("[2.00>0.00 80.00>0.00]", "false")

	// Money that was paid for the wrong amount is gone, whatever the invoice says now.
	k.do(banking.EnterBankLine{Account: "Current", Amount: "80", Out: true, Other: "Hall", Day: "2024-02-02"})
	want("[2.00> 80.00>]", "true")
}
