package allapi_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func TestPaidOpeningDebtIsNamedHoweverItWasMatched(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	id := k.ana.Does(years.ProposeOpening{Day: "2024-01-31", Table: []byte("Name,Balance\nElm,-119\n")})
	k.ana.Votes(id, proposal.Yes)
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.bo.Votes(id, proposal.Yes)
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.do(orders.BookInvoice{Party: "Elm", Issued: true, Total: "50 euro", Day: "2024-02-01", Number: new("INV-0320"),
		Category: new("sales"), Tax: new("19")})
	k.importLine("2024-02-10,100,Elm,INV-0317,", "Elm") // a number from before the books names no debt
	k.importLine("2024-03-10,69,Elm,INV-0318,", "Elm")
	k.importLine("2024-04-10,5,Elm,INV-0319,", "Elm")
	for day, want := range map[string]string{"2024-02-10": "100.00", "2024-03-10": "19.00", "2024-04-10": ""} {
		r := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: day, Until: day, Basis: "payment"})
		at := slices.IndexFunc(r.Warnings, func(w *api.Localized) bool { return w.Code == "tax/opening-debt" })
		if (at >= 0) != (want != "") || (at >= 0 && !strings.Contains(r.Warnings[at].Text, want)) {
			t.Errorf("%s has the warnings %v, want one of %q", day, r.Warnings, want)
		}
	}
}

func TestTaskAsksToPayOnlyWhatIsApproved(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	for _, total := range []string{"24", "500"} { // the allowance is 100
		k.do(orders.BookInvoice{Party: "Mill", New: total == "24", Unit: "euro", Total: total, Category: new("repairs")})
	}
	amounts := nodetest.Ask(k.ana.House, func(v *view.View) (all []int64) {
		for _, list := range service.Tasks(v) {
			if list.Kind == banking.TaskPaySupplier {
				args := list.Tasks[0].What.Args
				all = append(all, args[1].Amount().N, args[2].Amount().N)
			}
		}
		return all
	})
	k.wantBilled("to pay, and waiting", amounts, "[2400 50000]")
}
