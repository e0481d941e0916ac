package start_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/start"
)

func TestLimitsFitTheCurrency(t *testing.T) {
	worker, _ := start.FindTemplate("worker")
	for code, want := range map[string][3]int64{"gbp": {50, 50, 250}, "dkk": {500, 500, 2500}, "vnd": {1e6, 1e6, 1e6}} {
		people := nodetest.FoundWith(t, nodetest.NewStreet(), start.FoundAs{
			Name: "Bakery", As: "Ana", Template: "worker", Units: []string{code + ":0"}, Bylaws: worker.LimitsIn(code),
		}).See().State.People
		got := [3]int64{people.CreditLimit(code), people.SpendingAllowance(code), people.ExpenseMax(code)}
		if got != want {
			t.Errorf("the limits in %s are %v, want %v", code, got, want)
		}
	}
}
