package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/report"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/view"
)

// planMove returns the number of records that w would sign, and its summary.
func planMove(t *testing.T, h *nodetest.House, cmd service.MoveIn) (int, service.Move) {
	t.Helper()
	var all []command.Unsigned
	var out service.Move
	if err := nodetest.Ask(h, func(v *view.View) (err error) {
		all, out, err = cmd.Plan(service.NewAuthor(v))
		return err
	}); err != nil {
		t.Fatal(err)
	}
	return len(all), out
}

func TestMoveInCarriesEachBalanceOnce(t *testing.T) {
	t.Parallel()
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	file, assign := "code,name,balance\nDEBT,Ana,-500.25\nLATE,Bo,3\nZERO,Cy,0\n", map[string]string{"DEBT": "Ana"}
	for i := range period.MaxBalances + 4 {
		file += fmt.Sprintf("W%d,,1.50\n", i)
		assign[fmt.Sprint("W", i)] = "Ana"
	}
	cmd := service.MoveIn{From: "komunitin", File: []byte(file), Assign: assign}
	if n, out := planMove(t, ana, cmd); n != 2 || out.Treasury != 19425 || out.Rows[1].Status != service.MoveUnmatched {
		t.Fatalf("%d records: %+v", n, out)
	}
	ana.Does(cmd)
	if n, out := planMove(t, ana, cmd); n != 0 || out.Rows[0].Status != service.MoveProposed {
		t.Fatalf("while the vote is open, %d records: %+v", n, out)
	}
	openIDs := func(v *view.View) (ids []string) {
		for _, p := range v.OpenProposals() {
			ids = append(ids, p.ID.String())
		}
		return ids
	}
	ana.Does(decide.WithdrawProposal{Proposal: nodetest.Ask(ana, openIDs)[0]})
	if n, _ := planMove(t, ana, cmd); n != 1 {
		t.Fatalf("after a withdrawal, %d records", n)
	}
	ana.Does(cmd)
	for _, id := range nodetest.Ask(ana, openIDs) {
		ana.Does(decide.Vote{Proposal: id, Option: "yes"})
	}
	ana.Await("the balance", func(v *view.View) bool {
		return v.State.Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: v.Me.ID}).Balance == -19425
	})
	cmd.File = []byte(strings.Replace(file, "-500.25", "-400", 1))
	n, out := planMove(t, ana, cmd)
	if n != 0 || out.Rows[0].Status != service.MoveKnown || len(out.LeftOut) != 1 ||
		nodetest.Within(out.LeftOut[0], "movein/differs") == nil {
		t.Errorf("after the vote, %d records: %+v", n, out)
	}

	namesakes := service.MoveIn{From: "komunitin", File: []byte("code,name,balance\nA,Ana,1\nB,ana,2\n")}
	if n, _ := planMove(t, ana, namesakes); n != 0 {
		t.Error("two accounts with one name were matched to one member")
	}
	namesakes.Assign = map[string]string{"C": "Ana"}
	ana.Refuses(namesakes, "movein/no-key")
}

func TestMoveInCarriesListingsArticlesAndHistory(t *testing.T) {
	t.Parallel()
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	for _, cmd := range []service.MoveIn{
		{From: "timeoverflow", File: []byte(",Request,Tags,User,Created\n" +
			",Home,,,\n8,Paint,,Ana (1),\n9,Sew,,Bo (2),\n")},
		{From: "timeoverflow", File: []byte("Date,From,To,Post,Quantity\n" +
			strings.Repeat("2023-05-01 10:00:00 UTC,Ana (1),Bo (2),Gardening,1:30\n", 1000))},
		{From: "foodsoft", Supplier: "Mill", File: []byte("a;nr;name;n;m;o;unit;price;tax;deposit;quantity;;;group\n" +
			"x;0;Rye;;;;kg;1;7;0;1;;;Grain\n;1;Oats;;;;kg;2.34;0.5;0;25;;;Grain\n" +
			";2;Juice;;;;4x250ml;3.2;19.0;0.4;10;;;Drinks\n;3;Nuts;;;;100g;5.56;7;0;10;;;Nuts\n")},
	} {
		ana.Does(cmd)
		if n, out := planMove(t, ana, cmd); n != 0 {
			t.Errorf("a second import of %s signs %d records", out.Kind, n)
		}
	}
	empty := orders.SupplierFile{File: []byte("name,price\n"), Supplier: "Mill"}
	ana.Refuses(orders.ImportCatalogue{SupplierFile: empty}, "supplier/no-articles")
	got := nodetest.Ask(ana, func(v *view.View) (all []string) {
		for _, l := range v.State.Listings.All() {
			all = append(all, fmt.Sprintf("%s %s %v", l.Title, l.Category, l.Kind == listing.Need))
		}
		for _, text := range v.State.Texts.All() {
			all = append(all, text.Title)
		}
		for a := range v.State.Orders.Catalogue(order.SupplierID(v.State.People.Coop, "Mill")) {
			all = append(all, fmt.Sprintf("%s %d %d %d %d %d", a.Name, a.Net, a.Tax, a.Deposit, a.Case, a.Step))
		}
		return all
	})
	slices.Sort(got)
	want := []string{"Juice 320 190000 40 10 1", "Nuts 556 70000 0 10 1", "Oats 234 5000 0 25000 1000",
		"Paint Home true", "TimeOverflow 2023", "TimeOverflow 2023 (2)"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestImportedBalancesAreNoTurnover(t *testing.T) {
	t.Parallel()
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	id := ana.Does(service.MoveIn{From: "komunitin", File: []byte("code,name,balance\nA,Ana,-5\n"),
		Assign: map[string]string{"A": "Ana"}})
	ana.Votes(id, "yes")
	a := &ana.See().State.Acts
	unit := a.People.Units[0].Code
	if r := report.Build(a, unit, report.ToDate(a)); len(r.Debtors) != 1 || r.Circulation != (report.Circulation{Period: 1}) {
		t.Errorf("the debtors are %v, and the circulation is %+v", r.Debtors, r.Circulation)
	}
}

func TestImportedBalancesCountOnTheirDay(t *testing.T) {
	t.Parallel()
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Votes(ana.Does(service.MoveIn{From: "komunitin", File: []byte("code,name,balance\nA,Ana,-5\n"),
		Assign: map[string]string{"A": "Ana"}, Day: "2020-11-30"}), "yes")
	s := ana.See().State
	id, _ := s.Ledger.Numbers.Get(0)
	p, _ := s.Ledger.Payments.Get(id)
	if got := s.YearEnv().DateOf(p).Counts.String(); got != "2020-11-30" {
		t.Errorf("the balance counts on %s, want 2020-11-30", got)
	}
}
