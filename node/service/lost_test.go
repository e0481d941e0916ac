package service_test

import (
	"testing"
	"time"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/view"
)

// wantTaskCount returns the n tasks of a kind that h must have.
func wantTaskCount(t *testing.T, h *nodetest.House, kind view.TaskKind, n int) (tasks []view.Task) {
	t.Helper()
	for _, list := range nodetest.Ask(h, service.Tasks) {
		if list.Kind == kind {
			tasks = list.Tasks
		}
	}
	if len(tasks) != n {
		t.Fatalf("%s: got %+v, want %d tasks", kind, tasks, n)
	}
	return tasks
}

func TestRemovedDevicesActsBecomeTasks(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	phone := nodetest.Join(t, street, bo.DeviceCode(time.Hour), "phone")
	street.Meet(bo, phone)
	phone.Await("joined", nodetest.Joined)
	poll := ana.Does(decide.OpenProposal{Title: "Thresher"})
	nodetest.AwaitSame(ana, bo, chi, phone)
	street.Part(phone)
	street.Part(chi)
	street.Meet(phone, chi)
	pay := payments.Pay{Who: "Chi", Amount: "1"}
	phone.Votes(poll, proposal.No)
	phone.Does(pay)
	last := phone.Does(pay)
	chi.Await("the payments", func(v *view.View) bool { return v.State.Ledger.Payments.Has(last) })
	phone.Close()
	bo.Does(computer.RevokeDevice{Device: "phone"})
	nodetest.AwaitSame(ana, bo)
	chi.Does(payments.Pay{Who: "Ana", Amount: "1"}) // builds on the phone's records, so they are passed on
	street.Meet(ana, chi)
	for _, h := range others {
		h.Await("the rejection", func(v *view.View) bool { return v.State.Committed.Problems.Has(last) })
	}

	wantTaskCount(t, ana, computer.TaskRequestAgain, 0)
	wantTaskCount(t, bo, computer.TaskRedo, 1)
	bo.Votes(poll, proposal.No)
	wantTaskCount(t, bo, computer.TaskRedo, 0)
	for left := 2; left >= 0; left-- {
		wantTaskCount(t, bo, computer.TaskPayAgain, left)
		wantTaskCount(t, chi, computer.TaskRequestAgain, left)
		id := bo.Does(pay)
		chi.Await("the payment", func(v *view.View) bool { return v.State.Ledger.Payments.Has(id) })
	}
}

func TestLateBasketIsATaskUntilItIsEntered(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	list := orders.SupplierFile{File: []byte("supplier,code,name,price\nMill,rice,Rice,1.00 euro\n")}
	id := ana.Does(orders.OpenOrder{SupplierFile: list}).String()
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	late := bo.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "rice", Count: "2"}}})
	closed := ana.Does(orders.CloseOrder{Order: id})
	ana.Await("the close", func(v *view.View) bool { return v.State.InLog(closed) })
	street.Meet(ana, bo)
	ana.Await("the rejection", func(v *view.View) bool { return v.State.Committed.Problems.Has(late) })
	if what := wantTaskCount(t, ana, orders.TaskLateBasket, 1)[0].What; !nodetest.Says(what, "Rice") {
		t.Errorf("the task says %v", what)
	}
	ana.Does(orders.EnterBasket{Order: id, Who: "Bo", Lines: []orders.EnteredLine{{Code: "rice", Count: "2"}}})
	wantTaskCount(t, ana, orders.TaskLateBasket, 0)
}
