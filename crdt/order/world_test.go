package order_test

import (
	"fmt"
	"testing"

	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

func idOf(name string) record.ID { return record.DomainMember.Hash([]byte(name)) }

// Ana is the treasurer, and so acts as the buyer. Everyone's credit limit is 50 euro.
var coopID, ana, bo, chi = idOf("coop"), idOf("Ana"), idOf("Bo"), idOf("Chi")

// world is a co-op with orders.
type world struct {
	testing.TB
	order.Env
	*order.State
	written int
}

func newWorld(t testing.TB) *world {
	w := &world{TB: t, Env: order.Env{People: member.New(), Ledger: ledger.New()}, State: &order.State{}}
	table.Make(w.Tables())
	w.People.Coop, w.People.Rules = coopID, 2
	w.People.Units = []member.Unit{{Code: "euro", Scale: 2}, {Code: "hour", Scale: 2}}
	w.join(ana, member.Treasurer)
	w.join(bo)
	w.join(chi)
	return w
}

func (w *world) join(id record.ID, offices ...string) {
	w.People.Members.Put(id, member.Member{ID: id, Status: member.StatusMember, Offices: offices})
}

// households adds n members with ample credit.
func (w *world) households(n int) (ids []record.ID) {
	w.People.Bylaws = w.People.Bylaws.With(member.Setting{Name: member.CreditLimit + "/euro", Number: 1_000_000})
	for i := range n {
		ids = append(ids, idOf(fmt.Sprint("household ", i)))
		w.join(ids[i])
	}
	return ids
}

// try applies a record, and restores the state if it is rejected. A member's device key is their ID.
func (w *world) try(who record.ID, kind string, body any) (record.ID, error) {
	w.written++
	r := &record.Record{Header: record.Header{Kind: kind, Device: record.Key(who)}, Body: record.MarshalFields(body)}
	r.ID = idOf(fmt.Sprint("record ", w.written))
	books, before := w.Ledger.Clone(), *w.State
	table.Part(before.Tables())
	by, _ := w.People.Members.Get(who)
	err := w.Apply(w.Env, by, r)
	if err != nil {
		*w.Ledger, *w.State = *books, before
	}
	return r.ID, err
}

func (w *world) do(who record.ID, kind string, body any) record.ID {
	w.Helper()
	id, err := w.try(who, kind, body)
	if err != nil {
		w.Fatalf("%s: %v", kind, err)
	}
	return id
}

// refuse checks that a record is rejected with code, possibly as the fault of one article.
func (w *world) refuse(who record.ID, kind string, body any, code string) {
	w.Helper()
	_, err := w.try(who, kind, body)
	if reason.Is(err, "order/in-article") {
		err = new(reason.Of(err).Args[1].Reason())
	}
	if !reason.Is(err, code) {
		w.Errorf("%s: got %v, want %s", kind, err, code)
	}
}

func piece(code string, net, perCase int64) order.Article {
	return order.Article{Code: code, Name: code, Net: net, Per: 1, Case: perCase, Step: 1}
}

func weighed(code string, net, grams int64) order.Article {
	return order.Article{Code: code, Name: code, Net: net, Per: order.Kilogram, Case: grams, Step: 100}
}

func terms(articles ...order.Article) order.OpenBody {
	return order.OpenBody{Title: "Week 1", Unit: "euro", Articles: articles}
}

func (w *world) open(articles ...order.Article) record.ID {
	w.Helper()
	return w.do(ana, order.KindOpen, terms(articles...))
}

func line(article uint32, count, tolerance, maxPrice int64) order.Line {
	return order.Line{Article: article, Count: count, Tolerance: tolerance, MaxPrice: maxPrice}
}

func basket(id record.ID, lines ...order.Line) order.BasketBody {
	return order.BasketBody{Order: id, Lines: lines}
}

func (w *world) fill(who, id record.ID, lines ...order.Line) {
	w.Helper()
	w.do(who, order.KindBasket, basket(id, lines...))
}

func (w *world) order(id record.ID) order.Order {
	o, _ := w.Orders.Get(id)
	return o
}

func (w *world) close(id record.ID) {
	w.Helper()
	w.do(ana, order.KindClose, order.NameBody{Order: id})
}

func (w *world) deliver(id record.ID, arrivals ...order.Arrival) {
	w.Helper()
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Arrivals: arrivals})
}

func (w *world) settlement(id record.ID) order.SettleBody {
	if w.order(id).Status.Final() {
		return order.SettleBody{Order: id}
	}
	a := w.Allocate(w.order(id))
	return order.SettleBody{Order: id, Charged: a.Charged, Gross: a.Gross}
}

func (w *world) settle(id record.ID) {
	w.Helper()
	w.do(ana, order.KindSettle, w.settlement(id))
}

// gets returns the quantity of an article that a member is allocated.
func (w *world) gets(id record.ID, article int, who record.ID) int64 {
	for _, c := range w.Allocate(w.order(id)).Lots[article].Claims {
		if c.Member == who {
			return c.Quantity
		}
	}
	return 0
}

func (w *world) expect(who record.ID, balance, reserved int64) {
	w.Helper()
	if a := w.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: who}); a.Balance != balance ||
		a.Reserved != reserved {
		w.Errorf("balance %d with %d reserved, want %d with %d", a.Balance, a.Reserved, balance, reserved)
	}
	w.checkBooks()
}

// checkBooks checks that balances sum to zero, and that reservations equal those of the baskets.
func (w *world) checkBooks() {
	w.Helper()
	w.Ledger.CheckZero()
	held := map[ledger.AccountKey]int64{}
	for k, amount := range w.Reservations() {
		held[k] += amount
	}
	for k, a := range w.Ledger.Accounts.All() {
		if a.Reserved != held[k] {
			w.Fatalf("an account has %d reserved, and its baskets %d", a.Reserved, held[k])
		}
	}
}
