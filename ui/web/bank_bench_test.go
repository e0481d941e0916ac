package web_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// BenchmarkTargetBankYears measures a week's import of 30 lines and the account's page, after half a year and after
// five years. The target is that neither takes more than twice as long.
func BenchmarkTargetBankYears(b *testing.B) {
	_, ana, others := nodetest.Willow(b, true, "Bo")
	bo, user := others[0], webtest.OpenAsMember(b, ana)
	ana.Does(banking.ProposeBankAccount{Name: "Current"})
	account, client := webtest.PassOpen("Current", ana, bo), api.Direct(allapi.New(ana.Node, words.English, api.Process{}))
	timed := func(do func()) time.Duration {
		start := time.Now()
		do()
		return time.Since(start)
	}
	var imports, pages []time.Duration
	balance, reference := 0, reconcile.Reference(bo.See().Me.ID)
	for week := 1; week <= 260; week++ {
		var file strings.Builder
		q := booksapi.BankImportRequest{Names: true}
		file.WriteString("Date,Amount,Balance,Name,Text\n")
		for i := range 30 {
			amount, name, text := 20+i, fmt.Sprint("Household ", i), reference
			if i%3 == 0 {
				amount, name, text = -amount, fmt.Sprint("Firm ", i), fmt.Sprint("Invoice ", week)
				q.Assign = append(q.Assign, booksapi.BankChoice{Line: i + 1, Category: "goods"})
			}
			balance += amount
			day := time.Date(2020, 1, 7*week+i/6, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
			fmt.Fprintf(&file, "%s,%d.00,%d.00,%s,%s\n", day, amount, balance, name, text)
		}
		q.File = []byte(file.String())
		imports = append(imports, timed(func() {
			if _, err := api.Call(b.Context(), client, booksapi.BankImportRoute, q); err != nil {
				b.Fatal(err)
			}
		}))
		nodetest.AwaitSame(ana, bo)
		bo.Does(banking.ConfirmBankEntries{Entries: webtest.WaitingEntries(bo)})
		nodetest.AwaitSame(ana, bo)
		pages = append(pages, timed(func() { user.Get(account) }))
	}
	for name, all := range map[string][]time.Duration{"import": imports, "page": pages} {
		median := func(last int) float64 { return float64(slices.Sorted(slices.Values(all[last-9 : last]))[4]) }
		b.ReportMetric(median(26)/1e6, name+"-ms-half-year")
		target.AtMost(b, median(260)/median(26), name+"-ratio", 2)
	}
}
