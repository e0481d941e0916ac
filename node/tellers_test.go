package node_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/tellers"
	"coop/node/view"
)

// The check for a long absence reads the state while the first new records are on their way to the store.
func TestTellerStoresWhatArrivesAfterALongAbsence(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo, cy := others[0], others[1]
	nodetest.Decide([]string{"tellers:Ana,Bo,Cy"}, ana, bo, cy)
	plums, _ := bo.Offers("Plums")
	nodetest.AwaitSame(ana, bo, cy)
	street.Part(ana)
	street.Part(cy)
	bo.Does(market.CloseListing{ID: plums.String()})
	bo.Offers("Figs")
	paid := bo.Does(payments.Pay{Who: "Cy", Amount: "1"})
	for _, h := range []*nodetest.House{ana, bo} {
		h.Sleep(2 * tellers.UnsyncedAfter)
	}
	ana.Reopen()
	carryDrive(t, bo, ana)
	ana.Await("the payment", func(v *view.View) bool { return v.State.Ledger.Payments.Has(paid) })
	ana.Offers("Pears")
}
