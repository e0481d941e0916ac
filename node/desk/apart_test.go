package desk_test

import (
	"testing"
	"time"

	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/desk"
	"coop/node/wish"
)

// twoDevices returns a co-op of Ana and Bo, and a function that runs a command on each of Ana's devices concurrently.
func twoDevices(t *testing.T) (ana, bo *nodetest.House, apart func(here, there wish.Command)) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	laptop := nodetest.Join(t, street, ana.DeviceCode(time.Hour), "second")
	street.Meet(ana, laptop)
	laptop.Await("joined", nodetest.Joined)
	return ana, others[0], func(here, there wish.Command) {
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
	slip := wish.Slip{Day: ana.Now().AddDate(0, 0, -2).Format(time.DateOnly), From: "Bo", To: "Ana", Amount: "1"}
	apart(wish.EnterSlips{Slips: []wish.Slip{slip, slip}}, wish.EnterSlips{Slips: []wish.Slip{slip}})
	wantTaskCount(t, ana, desk.TaskEnteredApart, 1)
	doubted := nodetest.Ask(bo, func(v *desk.View) (n int) {
		for _, p := range v.WaitingSlips() {
			if v.SlipDoubt(p) != nil {
				n++
			}
		}
		return n
	})
	if doubted != 1 {
		t.Errorf("%d waiting slips are doubted, want the one copy", doubted)
	}
	bo.Does(wish.Decline{Payment: wantTaskCount(t, bo, desk.TaskEnteredApart, 1)[0].About.String()})
	wantTaskCount(t, bo, desk.TaskEnteredApart, 0)
}

func TestCashEnteredApartStaysSeparate(t *testing.T) {
	ana, bo, apart := twoDevices(t)
	till := ana.Does(wish.ProposeBankAccount{Name: "Till", Cash: true})
	ana.Votes(till, proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	bo.Votes(till, proposal.Yes)
	ana.Await("the till", func(v *desk.View) bool { return v.State.Bank.Accounts.Len() == 1 })
	receipt := wish.EnterBankLine{Amount: "5", Other: "treasury"}
	apart(receipt, receipt)
	warned := nodetest.Ask(bo, func(v *desk.View) (ids []string) {
		for s := range v.BankSignatures(desk.BankAccounts(v.State)[0].Account) {
			if new(desk.OwedCache).CountsTwice(v.State, s.Key, s.Other, v.SignedPurpose(s)) != nil {
				ids = append(ids, s.ID.String())
			}
		}
		return ids
	})
	if len(warned) != 2 {
		t.Fatalf("got %d entries with a warning, want 2", len(warned))
	}
	bo.Does(wish.ConfirmBankEntries{Entries: warned})
	nodetest.AwaitSame(ana, bo)
	wantTaskCount(t, ana, desk.TaskEnteredApart, 1)
}

func TestBasketsEnteredApartMergeByArticle(t *testing.T) {
	ana, bo, apart := twoDevices(t)
	list := wish.SupplierFile{File: []byte("supplier,code,name,price\nMill,rice,Rice,1.00 euro\nMill,salt,Salt,1.00 euro\n")}
	id := ana.Does(wish.OpenOrder{SupplierFile: list})
	only := func(code string) wish.Command {
		return wish.FillBasket{Order: id.String(), Lines: []wish.BasketLine{{Code: code, Count: "1"}}}
	}
	want := func(lines, tasks int) {
		t.Helper()
		v := ana.See()
		if b, _ := v.State.Orders.Baskets.Get(order.Key{In: id, Of: v.Me.ID}); len(b.Lines) != lines {
			t.Errorf("got %+v, want %d lines", b.Lines, lines)
		}
		wantTaskCount(t, ana, desk.TaskEnteredApart, tasks)
	}
	ana.Does(wish.AddHelper{Helper: "Bo"})
	apart(only("salt"), only("rice"))
	want(2, 1)
	wantTaskCount(t, bo, desk.TaskEnteredApart, 1)
	ana.Does(wish.RemoveHelper{Helper: "Bo"})
	nodetest.AwaitSame(ana, bo)
	wantTaskCount(t, bo, desk.TaskEnteredApart, 0)
	ana.Does(only("salt"))
	want(1, 0)
}

func TestEqualSlipsEnteredApartCountOnce(t *testing.T) {
	ana, _, apart := twoDevices(t)
	slip := wish.Slip{Day: ana.Now().AddDate(0, 0, -2).Format(time.DateOnly), From: "Ana", To: "treasury", Amount: "1"}
	apart(wish.EnterSlips{Slips: []wish.Slip{slip, slip}}, wish.EnterSlips{Slips: []wish.Slip{slip}})
	if n := ana.See().State.Ledger.Payments.Len(); n != 2 {
		t.Errorf("%d slips are paid, want the 2 of the longer sheet", n)
	}
}

func TestPrivateSlipsEnteredApartBothCount(t *testing.T) {
	ana, _, apart := twoDevices(t)
	sheet := func(note string) wish.Command {
		day := ana.Now().AddDate(0, 0, -2).Format(time.DateOnly)
		slip := wish.Slip{Day: day, From: "Ana", To: "treasury", Amount: "1", Note: note}
		return wish.EnterSlips{Slips: []wish.Slip{slip}, PrivateNotes: true}
	}
	apart(sheet("Morning"), sheet("Evening"))
	wantTaskCount(t, ana, desk.TaskEnteredApart, 1)
}

func TestRefundedSlipLeavesRoomForItsCopy(t *testing.T) {
	ana, bo, _ := twoDevices(t)
	bo.Does(wish.AcceptAlways{Max: "5", Unit: "hour"})
	nodetest.AwaitSame(ana, bo)
	slip := wish.Slip{Day: ana.Now().AddDate(0, 0, -2).Format(time.DateOnly), From: "Ana", To: "Bo", Amount: "1 hour"}
	sheet := wish.EnterSlips{Slips: []wish.Slip{slip}}
	concurrent := nodetest.Ask(ana, func(v *desk.View) wish.SlipPlan {
		plan, _ := sheet.Plan(v)
		return plan
	}).Slips[0].DatedBody
	concurrent.Copy = 1
	payment := ana.Does(sheet)
	nodetest.AwaitSame(ana, bo)
	_, paid := bo.See().State.Ledger.CopyOf(concurrent)
	bo.Does(wish.Reverse{Payment: payment.String()})
	if _, refunded := bo.See().State.Ledger.CopyOf(concurrent); !paid || refunded {
		t.Errorf("a copy is rejected: %v while the slip is paid, and %v once it is refunded", paid, refunded)
	}
}

func TestRefundEnteredApartIsATask(t *testing.T) {
	ana, bo, apart := twoDevices(t)
	id := bo.Does(wish.Pay{Who: "Ana", Amount: "8"}).String()
	nodetest.AwaitSame(ana, bo)
	ana.Does(wish.Accept{Payment: id})
	apart(wish.Reverse{Payment: id, Amount: "2"}, wish.Reverse{Payment: id, Amount: "2"})
	wantTaskCount(t, bo, desk.TaskEnteredApart, 1)
}

func TestStocktakeBesideADeliveryAsksForAnother(t *testing.T) {
	ana, _, apart := twoDevices(t)
	soap := func(add, counted string) wish.Command {
		return wish.StockShelf{Items: []wish.ShelfItem{{Name: "Soap", Price: "2", Add: add, Counted: counted}}}
	}
	ana.Does(soap("10", ""))
	apart(soap("24", ""), soap("", "10"))
	wantTaskCount(t, ana, desk.TaskEnteredApart, 1)
	ana.Does(soap("", "34"))
	wantTaskCount(t, ana, desk.TaskEnteredApart, 0)
}

func TestRefundOfARejectedCopyIsATask(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	ana.Votes(ana.Does(wish.ProposeWithoutDevice{Names: []string{"Cy", "Di"}, Helpers: []string{"Ana", "Bo"}}), proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	for id, p := range bo.See().State.Proposals.Proposals.All() {
		if p.Status == proposal.StatusOpen {
			bo.Votes(id, proposal.Yes)
		}
	}
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	slips := wish.EnterSlips{Slips: []wish.Slip{{Day: "2024-05-14", From: "Cy", To: "Di", Amount: "1"}}}
	kept := ana.Does(slips)
	ana.Await("confirmed", func(v *desk.View) bool { return v.State.Committed.Ledger.Payments.Has(kept) })
	bo.Does(wish.OnBehalfOf("Di", wish.Reverse{Payment: bo.Does(slips).String()}))
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	bo.Does(wish.OnBehalfOf("Di", wish.Reverse{Payment: wantTaskCount(t, bo, desk.TaskEnteredApart, 1)[0].About.String()}))
	wantTaskCount(t, bo, desk.TaskEnteredApart, 0)
}

func TestOutgoingTreasurersLastEntriesAreTasks(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo := others[0]
	nodetest.Decide([]string{"office:Bo,treasurer"}, ana, bo, others[1])
	street.Part(bo)
	bo.Does(wish.StockShelf{Items: []wish.ShelfItem{{Name: "Soap", Price: "2", Add: "24"}}})
	bo.Does(wish.TakeFromShelf{Items: []wish.TakenItem{{Code: "Soap", Quantity: "1"}}})
	bo.Does(wish.BookInvoice{Party: "Mill", New: true, Unit: "euro", Total: "40"})
	nodetest.Decide([]string{"office:Bo,-treasurer"}, ana, others[1])
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	wantTaskCount(t, ana, desk.TaskEnterAgain, 3)
	wantTaskCount(t, others[1], desk.TaskEnterAgain, 0)
}

func TestTwoProductsWithOneCodeAreATask(t *testing.T) {
	ana, _, apart := twoDevices(t)
	beans := func(name string) wish.Command {
		return wish.StockShelf{Items: []wish.ShelfItem{{Code: "beans", Name: name, Price: "2", Add: "10"}}}
	}
	apart(beans("Red beans"), beans("Black beans"))
	wantTaskCount(t, ana, desk.TaskEnteredApart, 1)
	ana.Does(beans("Beans"))
	wantTaskCount(t, ana, desk.TaskEnteredApart, 0)
}

func TestContradictoryStockChangesAreATask(t *testing.T) {
	ana, _, apart := twoDevices(t)
	soap := func(item wish.ShelfItem) wish.Command {
		item.Name = "Soap"
		return wish.StockShelf{Items: []wish.ShelfItem{item}}
	}
	for _, pair := range [][2]wish.ShelfItem{
		{{Price: "3"}, {Price: "4"}}, {{Counted: "12"}, {Counted: "18"}}, {{Add: "48"}, {Remove: true}},
	} {
		ana.Does(soap(wish.ShelfItem{Price: "2", Counted: "20"}))
		wantTaskCount(t, ana, desk.TaskEnteredApart, 0)
		apart(soap(pair[0]), soap(pair[1]))
		wantTaskCount(t, ana, desk.TaskEnteredApart, 1)
	}
}
