package allapi_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/report"
	"coop/node/service/orders"
	"coop/node/service/tax"
	"coop/node/view"
)

const farmList = "code,name,price,unit,tax\nsquash,Squash,4.00 euro,kg,7\nwine,Wine,10.00 euro,piece,19\n"

// A portion is what the test expects one member to have of one article in one order.
type portion struct {
	order, code string
	who         *nodetest.House
	quantity    int64  // grams or pieces, with what was refunded
	refunded    int64  // likewise
	price       *int64 // cents for a kilogram or a piece, with tax, shared by the order's portions
}

func (p portion) per() int64 {
	if p.code == "squash" {
		return 1000
	}
	return 1
}

func (p portion) typed(quantity int64) string {
	if p.code == "squash" {
		return fmt.Sprint(quantity, " g")
	}
	return fmt.Sprint(quantity)
}

// larder is a food co-op whose buyer and treasurer is Ana.
type larder struct {
	t        *testing.T
	ana, bo  *nodetest.House
	random   *rand.Rand
	portions []*portion
	changes  int64 // each can round by a cent
}

func newLarder(t *testing.T, seed uint64) *larder {
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	l := &larder{t: t, ana: ana, bo: rest[0], random: rand.New(rand.NewPCG(seed, 2))}
	nodetest.Decide([]string{"bylaw:spending-allowance/euro=10000"}, ana, l.bo)
	nodetest.Decide([]string{"credit-limit:Ana,10000 euro", "credit-limit:Bo,10000 euro"}, ana, l.bo)
	ana.Does(tax.SetTax{Rates: []string{"19", "7"}, From: "2020-01-01"})
	return l
}

func (l *larder) settleOrder(title string) {
	file := orders.SupplierFile{Supplier: "Farm", File: []byte(farmList)}
	id := l.ana.Does(orders.OpenOrder{SupplierFile: file, Title: title}).String()
	squash, wine := new(int64(428)), new(int64(1190))
	for _, who := range []*nodetest.House{l.ana, l.bo} {
		nodetest.AwaitSame(l.ana, l.bo)
		kilograms, bottles := 1+l.random.Int64N(3), 2+l.random.Int64N(4)
		who.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{
			{Code: "squash", Count: fmt.Sprint(kilograms, " kg")}, {Code: "wine", Count: fmt.Sprint(bottles)},
		}})
		l.portions = append(l.portions, &portion{id, "squash", who, 1000 * kilograms, 0, squash},
			&portion{id, "wine", who, bottles, 0, wine})
	}
	nodetest.AwaitSame(l.ana, l.bo)
	l.ana.Does(orders.CloseOrder{Order: id})
	l.ana.Does(orders.DeliverOrder{Order: id})
	l.ana.Does(orders.SettleOrder{Order: id})
}

// correct makes one random change to a settled order.
func (l *larder) correct() {
	p := l.portions[l.random.IntN(len(l.portions))]
	kept := p.quantity - p.refunded
	switch n := l.random.IntN(5); {
	case n < 2 && p.code == "squash" && p.refunded == 0:
		p.quantity += (100 + l.random.Int64N(200)) * (1 - 2*l.random.Int64N(2))
		weight := orders.PortionWeight{Code: p.code, Who: p.who.Name, Weight: p.typed(p.quantity)}
		l.ana.Does(orders.ReweighOrder{Order: p.order, Weights: []orders.PortionWeight{weight}})
	case n == 2 && kept > p.per():
		count := max(1, kept/3)
		p.refunded += count
		l.ana.Does(orders.RefundOrder{Order: p.order, Who: p.who.Name, Code: p.code, Count: p.typed(count)})
	case n == 3 && p.refunded > 0:
		p.refunded = 0
		l.ana.Does(orders.RefundOrder{Order: p.order, Who: p.who.Name, Code: p.code, Undo: true})
	case l.random.IntN(2) == 0:
		*p.price += 30
		l.ana.Does(orders.AdjustOrder{Order: p.order, Reason: "Dearer", Article: p.code, ChargeEach: "0.30"})
	default:
		*p.price -= 20
		l.ana.Does(orders.AdjustOrder{Order: p.order, Reason: "Cheaper", Article: p.code, RefundEach: "0.20"})
	}
	l.changes++
	for _, who := range []*nodetest.House{l.ana, l.bo} {
		nodetest.AwaitSame(l.ana, l.bo)
		v := who.See()
		for debt := range v.State.Orders.UnpaidDebts(v.Me.ID) {
			who.Does(orders.AcceptDebt{Debt: debt.ID.String()})
		}
	}
	nodetest.AwaitSame(l.ana, l.bo)
}

// fileToday records a return for today, and goes on to the next day.
func (l *larder) fileToday() {
	day := l.ana.See().Today().String()
	l.ana.Does(tax.RecordTaxReturn{From: day, Until: day, Unit: "euro"})
	l.ana.Sleep(24 * time.Hour)
	l.bo.Sleep(24 * time.Hour)
}

func (l *larder) checkBalances() {
	for _, who := range []*nodetest.House{l.ana, l.bo} {
		var want int64
		for _, p := range l.portions {
			if p.who == who {
				want += (p.quantity - p.refunded) * *p.price / p.per()
			}
		}
		v := who.See()
		paid := -v.State.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: v.Me.ID}).Balance
		if max(paid-want, want-paid) > 2+l.changes/4 {
			l.t.Fatalf("after %d changes, %s has paid %d for goods worth %d", l.changes, who.Name, paid, want)
		}
	}
}

// checkReturns compares the filed returns with one for the whole time, and that with what the members have paid.
func (l *larder) checkReturns() {
	nodetest.Ask(l.ana, func(v *view.View) any {
		books := tax.NewBooks(v, "euro")
		var filed, paid, taxed int64
		var sales []invoice.Taxed
		for _, r := range books.Returns {
			filed += r.Filed.Total()
			sales = append(sales, r.Filed.Figures.Sales...)
			for _, c := range r.Filed.Corrections {
				sales = append(sales, c.Figures.Sales...)
			}
		}
		whole := books.Report(invoice.ReturnDays{Unit: "euro", First: 1, Last: bank.DayOf(v.Now) + 1})
		for id := range v.State.People.Members.All() {
			paid -= v.State.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: id}).Balance
		}
		for i, atRate := range whole.Figures().Sales {
			taxed += atRate.Gross()
			if got := report.SumByRate(sales)[i]; got.Gross() != atRate.Gross() {
				l.t.Errorf("the returns have the sales %+v, and one for the whole time has %+v", got, atRate)
			}
		}
		rounding := int64(len(books.Returns)) // each rounds the tax at two rates to the nearest cent
		if due := whole.Figures().Due; max(filed-due, due-filed) > rounding || filed <= 0 {
			l.t.Errorf("the returns add up to %d, and one for the whole time is %d", filed, whole.Figures().Due)
		}
		if taxed != paid || len(whole.Unrated) > 0 {
			l.t.Errorf("the members paid %d, of which %d is taxed and %v has no rate", paid, taxed, whole.Unrated)
		}
		return nil
	})
}

func (l *larder) checkJournal() {
	var journal bytes.Buffer
	export := report.Export{State: l.ana.See().State, Zone: time.UTC, Name: record.ID.Short,
		Purpose: func(ledger.Payment) string { return "" }}
	if err := export.Write(&journal, report.Hledger); err != nil {
		l.t.Fatal(err)
	}
	hledger(l.t, &journal, "check", "--strict", "ordereddates")
}

func TestMembersPayForWhatTheyGotAndReturnsAddUp(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(3) {
		l := newLarder(t, seed)
		for week := range 4 {
			if week < 3 {
				l.settleOrder(fmt.Sprint("Week ", week))
			}
			for range 10 {
				l.correct()
				l.checkBalances()
			}
			l.fileToday()
		}
		l.checkReturns()
		l.checkJournal()
	}
}

func TestRefundFollowsALateWeight(t *testing.T) {
	l := newLarder(t, 0)
	l.settleOrder("Week")
	p := l.portions[2]
	balance := func() int64 {
		nodetest.AwaitSame(l.ana, l.bo)
		v := l.bo.See()
		return v.State.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: v.Me.ID}).Balance
	}
	*p.price -= 100
	l.ana.Does(orders.AdjustOrder{Order: p.order, Reason: "Cheaper", Article: p.code, RefundEach: "1.00"})
	weight := orders.PortionWeight{Code: p.code, Who: "Bo", Weight: p.typed(p.quantity + 250)}
	reweigh := orders.ReweighOrder{Order: p.order, Weights: []orders.PortionWeight{weight}}
	l.ana.Does(reweigh)
	before := balance()
	l.ana.Does(orders.RefundOrder{Order: p.order, Who: "Bo", Code: p.code, Count: "1 kg"})
	if got := balance() - before; got != *p.price {
		t.Errorf("a kilogram at %d was refunded with %d", *p.price, got)
	}
	l.ana.Refuses(reweigh, "order/reweigh-refunded")
}
