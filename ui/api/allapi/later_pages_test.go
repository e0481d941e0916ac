package allapi_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

// TestLaterPagesRepeatNoList matters because commands join the lists of all pages.
func TestLaterPagesRepeatNoList(t *testing.T) {
	ana, _ := newBankers(t)
	for i := range 2 {
		amount := fmt.Sprint(i + 1)
		ana.Does(orders.BookInvoice{Party: "Hall", New: i == 0, Total: amount, Additional: true})
		ana.Does(banking.EnterBankLine{Account: "Current", Amount: amount, Other: "Bo", Day: "2024-02-02"})
	}
	ana.Does(banking.StateBankBalance{Balance: "3", Day: "2024-02-03"})

	bills := booksapi.InvoicesRequest{Limit: 1}
	first := askBank(ana, booksapi.InvoicesRoute, bills)
	bills.After = first.Next
	if second := askBank(ana, booksapi.InvoicesRoute, bills); len(first.Unpaid) != 1 || len(second.Unpaid) != 0 {
		t.Errorf("the pages of invoices have %d and %d balances, want 1 and 0", len(first.Unpaid), len(second.Unpaid))
	}

	entries := booksapi.BankEntriesRequest{Account: "Current", Limit: 1}
	newest := askBank(ana, booksapi.BankEntriesRoute, entries)
	entries.After = newest.Next
	if older := askBank(ana, booksapi.BankEntriesRoute, entries); len(newest.Balances) != 1 || len(older.Balances) != 0 {
		t.Errorf("the pages of entries have %d and %d balances, want 1 and 0", len(newest.Balances), len(older.Balances))
	}
}

func TestPagesOfHoursContinueAtTheirCursor(t *testing.T) {
	ana, bo := newBankers(t)
	for i := range 6 {
		worker := []banker{ana, bo}[i%2]
		worker.Does(work.AddHours{Hours: "1", Day: fmt.Sprint("2024-02-0", i+1), Note: fmt.Sprint(i)})
		nodetest.AwaitSame(ana.House, bo.House)
	}
	for who, want := range map[string][]string{"": {"5", "4", "3", "2", "1", "0"}, "Ana": {"4", "2", "0"}, "Bo": {"5", "3", "1"}} {
		var notes []string
		q := ordersapi.HoursRequest{Who: who, Page: api.Page{Limit: 2}}
		for range want {
			page := askBank(ana, ordersapi.HoursRoute, q)
			for _, e := range page.Entries {
				notes = append(notes, e.Note)
			}
			q.After = page.Next
			if q.After == "" {
				break
			}
		}
		if !slices.Equal(notes, want) {
			t.Errorf("the hours of %q are %v, want %v", who, notes, want)
		}
	}
}
