package service_test

import (
	"testing"
	"time"

	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/computer"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
)

// twoDevices returns a co-op of Ana and Bo, and a function that runs a command on each of Ana's devices concurrently.
func twoDevices(t *testing.T) (ana, bo *nodetest.House, apart func(here, there command.Command)) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	laptop := nodetest.Join(t, street, ana.DeviceCode(time.Hour), "second")
	street.Meet(ana, laptop)
	laptop.Await("joined", nodetest.Joined)
	return ana, others[0], func(here, there command.Command) {
		nodetest.AwaitSame(ana, others[0], laptop)
		street.Part(laptop)
		laptop.Does(there)
		ana.Does(here)
		street.Meet(ana, laptop)
		nodetest.AwaitSame(ana, others[0], laptop)
	}
}

func TestSlipEnteredApartIsATask(t *testing.T) {
	ana, bo, apart := twoDevices(t)
	slip := payments.Slip{Day: ana.Now().AddDate(0, 0, -2).Format(time.DateOnly), From: "Bo", To: "Ana", Amount: "1"}
	apart(payments.EnterSlips{Slips: []payments.Slip{slip, slip}}, payments.EnterSlips{Slips: []payments.Slip{slip}})
	wantTaskCount(t, ana, computer.TaskEnteredApart, 1)
	doubted := nodetest.Ask(bo, func(v *view.View) (n int) {
		for _, p := range payments.WaitingSlips(v) {
			if payments.SlipDoubt(v, p) != nil {
				n++
			}
		}
		return n
	})
	if doubted != 1 {
		t.Errorf("%d waiting slips are doubted, want the one copy", doubted)
	}
	bo.Does(payments.Decline{Payment: wantTaskCount(t, bo, computer.TaskEnteredApart, 1)[0].About.String()})
	wantTaskCount(t, bo, computer.TaskEnteredApart, 0)
}

func TestCashEnteredApartStaysSeparate(t *testing.T) {
	ana, bo, apart := twoDevices(t)
	till := ana.Does(banking.ProposeBankAccount{Name: "Till", Cash: true})
	ana.Votes(till, proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	bo.Votes(till, proposal.Yes)
	ana.Await("the till", func(v *view.View) bool { return v.State.Bank.Accounts.Len() == 1 })
	receipt := banking.EnterBankLine{Amount: "5", Other: "treasury"}
	apart(receipt, receipt)
	warned := nodetest.Ask(bo, func(v *view.View) (ids []string) {
		for s := range accounts.BankSignatures(v, accounts.BankAccounts(v.State)[0].Account) {
			if new(debts.OwedCache).CountsTwice(v.State, s.Key, s.Other, accounts.SignedPurpose(v, s)) != nil {
				ids = append(ids, s.ID.String())
			}
		}
		return ids
	})
	if len(warned) != 2 {
		t.Fatalf("got %d entries with a warning, want 2", len(warned))
	}
	bo.Does(banking.ConfirmBankEntries{Entries: warned})
	nodetest.AwaitSame(ana, bo)
	wantTaskCount(t, ana, computer.TaskEnteredApart, 1)
}

func TestBasketsEnteredApartMergeByArticle(t *testing.T) {
	ana, bo, apart := twoDevices(t)
	list := orders.SupplierFile{File: []byte("supplier,code,name,price\nMill,rice,Rice,1.00 euro\nMill,salt,Salt,1.00 euro\n")}
	id := ana.Does(orders.OpenOrder{SupplierFile: list})
	only := func(code string) command.Command {
		return orders.FillBasket{Order: id.String(), Lines: []orders.BasketLine{{Code: code, Count: "1"}}}
	}
	want := func(lines, tasks int) {
		t.Helper()
		v := ana.See()
		if b, _ := v.State.Orders.Baskets.Get(order.Key{In: id, Of: v.Me.ID}); len(b.Lines) != lines {
			t.Errorf("got %+v, want %d lines", b.Lines, lines)
		}
		wantTaskCount(t, ana, computer.TaskEnteredApart, tasks)
	}
	ana.Does(people.AddHelper{Helper: "Bo"})
	apart(only("salt"), only("rice"))
	want(2, 1)
	wantTaskCount(t, bo, computer.TaskEnteredApart, 1)
	ana.Does(people.RemoveHelper{Helper: "Bo"})
	nodetest.AwaitSame(ana, bo)
	wantTaskCount(t, bo, computer.TaskEnteredApart, 0)
	ana.Does(only("salt"))
	want(1, 0)
}

func TestEqualSlipsEnteredApartCountOnce(t *testing.T) {
	ana, _, apart := twoDevices(t)
	slip := payments.Slip{Day: ana.Now().AddDate(0, 0, -2).Format(time.DateOnly), From: "Ana", To: "treasury", Amount: "1"}
	apart(payments.EnterSlips{Slips: []payments.Slip{slip, slip}}, payments.EnterSlips{Slips: []payments.Slip{slip}})
	if n := ana.See().State.Ledger.Payments.Len(); n != 2 {
		t.Errorf("%d slips are paid, want the 2 of the longer sheet", n)
	}
}

func TestPrivateSlipsEnteredApartBothCount(t *testing.T) {
	ana, _, apart := twoDevices(t)
	sheet := func(note string) command.Command {
		day := ana.Now().AddDate(0, 0, -2).Format(time.DateOnly)
		slip := payments.Slip{Day: day, From: "Ana", To: "treasury", Amount: "1", Note: note}
		return payments.EnterSlips{Slips: []payments.Slip{slip}, PrivateNotes: true}
	}
	apart(sheet("Morning"), sheet("Evening"))
	wantTaskCount(t, ana, computer.TaskEnteredApart, 1)
}

func TestRefundedSlipLeavesRoomForItsCopy(t *testing.T) {
	ana, bo, _ := twoDevices(t)
	bo.Does(payments.AcceptAlways{Max: "5", Unit: "hour"})
	nodetest.AwaitSame(ana, bo)
	slip := payments.Slip{Day: ana.Now().AddDate(0, 0, -2).Format(time.DateOnly), From: "Ana", To: "Bo", Amount: "1 hour"}
	sheet := payments.EnterSlips{Slips: []payments.Slip{slip}}
	concurrent := nodetest.Ask(ana, func(v *view.View) payments.SlipPlan {
		plan, _ := sheet.Plan(v)
		return plan
	}).Slips[0].DatedBody
	concurrent.Copy = 1
	payment := ana.Does(sheet)
	nodetest.AwaitSame(ana, bo)
	_, paid := bo.See().State.Ledger.CopyOf(concurrent)
	bo.Does(payments.Reverse{Payment: payment.String()})
	if _, refunded := bo.See().State.Ledger.CopyOf(concurrent); !paid || refunded {
		t.Errorf("a copy is rejected: %v while the slip is paid, and %v once it is refunded", paid, refunded)
	}
}

func TestRefundEnteredApartIsATask(t *testing.T) {
	ana, bo, apart := twoDevices(t)
	id := bo.Does(payments.Pay{Who: "Ana", Amount: "8"}).String()
	nodetest.AwaitSame(ana, bo)
	ana.Does(payments.Accept{Payment: id})
	apart(payments.Reverse{Payment: id, Amount: "2"}, payments.Reverse{Payment: id, Amount: "2"})
	wantTaskCount(t, bo, computer.TaskEnteredApart, 1)
}

func TestStocktakeBesideADeliveryAsksForAnother(t *testing.T) {
	ana, _, apart := twoDevices(t)
	soap := func(add, counted string) command.Command {
		return orders.StockShelf{Items: []orders.ShelfItem{{Name: "Soap", Price: "2", Add: add, Counted: counted}}}
	}
	ana.Does(soap("10", ""))
	apart(soap("24", ""), soap("", "10"))
	wantTaskCount(t, ana, computer.TaskEnteredApart, 1)
	ana.Does(soap("", "34"))
	wantTaskCount(t, ana, computer.TaskEnteredApart, 0)
}

func TestRefundOfARejectedCopyIsATask(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	ana.Votes(ana.Does(people.ProposeWithoutDevice{Names: []string{"Cy", "Di"}, Helpers: []string{"Ana", "Bo"}}), proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	for id, p := range bo.See().State.Proposals.Proposals.All() {
		if p.Status == proposal.StatusOpen {
			bo.Votes(id, proposal.Yes)
		}
	}
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	slips := payments.EnterSlips{Slips: []payments.Slip{{Day: "2024-05-14", From: "Cy", To: "Di", Amount: "1"}}}
	kept := ana.Does(slips)
	ana.Await("confirmed", func(v *view.View) bool { return v.State.Committed.Ledger.Payments.Has(kept) })
	bo.Does(command.OnBehalfOf("Di", payments.Reverse{Payment: bo.Does(slips).String()}))
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	bo.Does(command.OnBehalfOf("Di", payments.Reverse{Payment: wantTaskCount(t, bo, computer.TaskEnteredApart, 1)[0].About.String()}))
	wantTaskCount(t, bo, computer.TaskEnteredApart, 0)
}

func TestOutgoingTreasurersLastEntriesAreTasks(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo := others[0]
	nodetest.Decide([]string{"office:Bo,treasurer"}, ana, bo, others[1])
	street.Part(bo)
	bo.Does(orders.StockShelf{Items: []orders.ShelfItem{{Name: "Soap", Price: "2", Add: "24"}}})
	bo.Does(orders.TakeFromShelf{Items: []orders.TakenItem{{Code: "Soap", Quantity: "1"}}})
	bo.Does(orders.BookInvoice{Party: "Mill", New: true, Unit: "euro", Total: "40"})
	nodetest.Decide([]string{"office:Bo,-treasurer"}, ana, others[1])
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	wantTaskCount(t, ana, computer.TaskEnterAgain, 3)
	wantTaskCount(t, others[1], computer.TaskEnterAgain, 0)
}

func TestTwoProductsWithOneCodeAreATask(t *testing.T) {
	ana, _, apart := twoDevices(t)
	beans := func(name string) command.Command {
		return orders.StockShelf{Items: []orders.ShelfItem{{Code: "beans", Name: name, Price: "2", Add: "10"}}}
	}
	apart(beans("Red beans"), beans("Black beans"))
	wantTaskCount(t, ana, computer.TaskEnteredApart, 1)
	ana.Refuses(beans("Beans"), "shelf/name-taken")
	ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Code: "beans", Name: "Beans"}}})
	wantTaskCount(t, ana, computer.TaskEnteredApart, 0)
}

func TestContradictoryStockChangesAreATask(t *testing.T) {
	ana, _, apart := twoDevices(t)
	soap := func(item orders.ShelfItem) command.Command {
		item.Name = "Soap"
		return orders.StockShelf{Items: []orders.ShelfItem{item}}
	}
	for _, pair := range [][2]orders.ShelfItem{
		{{Counted: "12"}, {Counted: "18"}}, {{Add: "48"}, {Remove: true}},
	} {
		ana.Does(soap(orders.ShelfItem{Price: "2", Counted: "20"}))
		wantTaskCount(t, ana, computer.TaskEnteredApart, 0)
		apart(soap(pair[0]), soap(pair[1]))
		wantTaskCount(t, ana, computer.TaskEnteredApart, 1)
	}
}
