package service_test

import (
	"math"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/sample"
	"coop/node/service/billing"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/node/view"
	"coop/node/zone"
)

func TestRecentOrdersFollowEveryChange(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	do := func(cmd command.Command) {
		t.Helper()
		ana.Does(cmd)
		isCurrent := nodetest.Ask(ana, func(v *view.View) bool {
			want := slices.Collect(v.State.Orders.Active())
			for o := range v.State.Orders.Latest() {
				if o.Status.Final() {
					want = append(want, o)
				}
			}
			return reflect.DeepEqual(slices.Collect(view.RecentOrders(v)), want)
		})
		if !isCurrent {
			t.Errorf("after %T, the recent orders differ from the state's", cmd)
		}
	}
	open := orders.OpenOrder{SupplierFile: millFile("Mill", weeklyList)}
	do(open)
	first := newestOrder(ana).ID.String()
	do(orders.FillBasket{Order: first, Lines: []orders.BasketLine{{Code: "flour", Count: "1"}}})
	do(orders.CloseOrder{Order: first})
	do(open)
	do(orders.CancelOrder{Order: newestOrder(ana).ID.String()})
	do(orders.DeliverOrder{Order: first})
	do(orders.SettleOrder{Order: first})
}

func TestOverdueInvoicesFollowChangesAndDays(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	ana.Does(billing.SetUpBilling{Address: new("3 Fern Lane"), TaxNumber: new("DE1")})
	ana.Does(work.SaveClient{New: true, Client: "School", Days: new(14), Address: new("1 Elm Road")})
	issue := func(daysAgo int) {
		ana.Does(billing.IssueInvoice{
			Client: "School", Extra: true, Day: ana.Now().AddDate(0, 0, -daysAgo).Format(time.DateOnly),
			Lines: []billing.InvoiceLine{{Text: "Fruit", Quantity: "1", Price: strconv.Itoa(1 + daysAgo)}},
		})
	}
	wantOverdue := func(daysAhead, want int) {
		t.Helper()
		got := nodetest.Ask(ana, func(v *view.View) int {
			later := *v
			later.Now = v.Now.AddDate(0, 0, daysAhead)
			kept := billing.OverdueInvoices(&later)
			if !reflect.DeepEqual(kept, billing.InvoicesDueBefore(&later, later.Today())) {
				t.Errorf("in %d days, the kept invoices differ from those in the state", daysAhead)
			}
			return len(kept)
		})
		if got != want {
			t.Errorf("in %d days, %d invoices are overdue, want %d", daysAhead, got, want)
		}
	}
	wantOverdue(0, 0)
	issue(20)
	wantOverdue(0, 1)
	issue(0)
	wantOverdue(0, 1)
	wantOverdue(20, 2)
}

// stateWithOpenBills returns the state of a food co-op with half a year of open bills, some of which await approval.
func stateWithOpenBills(t *testing.T) *coop.State {
	dataDir, err := keys.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer dataDir.Close()
	story := sample.GrownFood(sample.Size{Months: 6, Members: 4, Content: 2})
	played, err := sample.Play(story, dataDir, "en", time.Date(2027, time.February, 10, 14, 0, 0, 0, time.Local))
	if err != nil {
		t.Fatal(err)
	}
	replayed := coop.New(func(ref history.Ref) *record.Record { return played.Records[ref] })
	replayed.UseZones(zone.Find)
	for _, r := range played.Records {
		if _, _, err := replayed.Add(r); err != nil {
			t.Fatal(err)
		}
	}
	return replayed.State()
}

func TestShortcutsAmongDebtsChangeNothing(t *testing.T) {
	tier.Long(t)
	s := stateWithOpenBills(t)
	var shared debts.OwedCache
	unpaid := shared.UnpaidOfSuppliers(s)

	t.Run("each supplier's debts add up to what is owed", func(t *testing.T) {
		listed := map[record.ID]int64{}
		for _, u := range unpaid {
			listed[u.Party] -= u.Left
		}
		anyAwaited := false
		for id, owner := range s.Ledger.NamedOwners() {
			if owner.Kind != ledger.OwnerSupplier {
				continue
			}
			k := ledger.AccountKey{Unit: "euro", Owner: id}
			owed := debts.OwedTo(s, k.Unit, id)
			anyAwaited = anyAwaited || owed != s.Ledger.Account(k).Balance
			if listed[id] != owed {
				t.Errorf("%s has debts of %d, and is owed %d", owner.Name, listed[id], owed)
			}
			if !slices.Equal(shared.In(s, k), debts.OwedIn(s, k, math.MaxInt)) {
				t.Errorf("%s has other debts in a cache that has served other accounts", owner.Name)
			}
		}
		if !anyAwaited {
			t.Error("no cost awaits approval")
		}
	})

	t.Run("possible payments are on the days that are searched", func(t *testing.T) {
		found := 0
		for _, u := range unpaid {
			for _, line := range debts.MaybePaid(s, &shared, u) {
				found++
				if !u.MayBePaidBetween(line.Day, line.Day) {
					t.Errorf("a debt of %v may have been paid on %v", u.Day, line.Day)
				}
			}
		}
		if found == 0 {
			t.Error("no debt has a possible payment")
		}
	})
}
