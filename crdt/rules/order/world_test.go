package order_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/table"
)

func idOf(name string) record.ID { return record.DomainMember.Hash([]byte(name)) }

// Ana is the treasurer, and so acts as the buyer. Everyone's credit limit is 50 euro.
var coopID, ana, bo, chi = idOf("coop"), idOf("Ana"), idOf("Bo"), idOf("Chi")

var mill = order.SupplierID(coopID, "Mill")

// world is a co-op with orders.
type world struct {
	testing.TB
	order.Env
	*order.State
	written int
	now     int64 // the time of the next record
}

// newWorld returns a co-op under rules version 2, whose state has only the tables of that version.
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

// newWorld3 returns a co-op under rules version 3, with the supplier [mill].
func newWorld3(t testing.TB) *world {
	w := newWorld(t)
	w.upgrade()
	w.do(ana, order.KindSupplier, order.SupplierBody{Name: "Mill", Unit: "euro"})
	return w
}

// newWorld5 is like newWorld3, for rules version 5.
func newWorld5(t testing.TB) *world {
	w := newWorld3(t)
	w.People.Rules = 5
	table.Make(w.laterTables(w.State))
	return w
}

func (w *world) upgrade() {
	w.People.Rules, w.Allowances = 3, &allowance.State{}
	table.Make(slices.Concat(w.laterTables(w.State), w.Allowances.Tables()))
	w.Adopt()
}

// laterTables returns the tables of s that the world's rules have added.
func (w *world) laterTables(s *order.State) []table.Any {
	if !w.People.Has(member.OrderCorrections) {
		return nil
	}
	all := slices.Concat(s.StandingTables(), s.CorrectionTables(), s.BillTables())
	if w.People.Has(member.SettledOrders) {
		all = slices.Concat(all, s.SaleTables(), s.RefundTables(), s.SeriesTables(), s.SettledTables())
	}
	return all
}

// snapshot returns a copy of the state, and a function that restores it with the ledger and the allowances.
func (w *world) snapshot() (*order.State, func()) {
	books, orders, costs := w.Ledger.Clone(), *w.State, allowance.State{}
	if table.Part(append(orders.Tables(), w.laterTables(&orders)...)); w.Allowances != nil {
		costs = *w.Allowances
		table.Part(costs.Tables())
	}
	return &orders, func() {
		if *w.Ledger, *w.State = *books, orders; w.Allowances != nil {
			*w.Allowances = costs
		}
	}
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
	r.ID, r.Time = idOf(fmt.Sprint("record ", w.written)), w.now
	_, restore := w.snapshot()
	by, _ := w.People.Members.Get(who)
	err := w.Apply(w.Env, by, r)
	if err != nil {
		restore()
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
	return w.Allocate(w.order(id)).Settlement(w.order(id))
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

func equal[T any](t testing.TB, what string, got, want T) {
	t.Helper()
	if g, w := fmt.Sprintf("%+v", got), fmt.Sprintf("%+v", want); g != w {
		t.Errorf("%s: got %s, want %s", what, g, w)
	}
}

// margin is the bylaws' default, in millionths.
const margin = 200_000

// openAtMill opens an order with the supplier [mill].
func (w *world) openAtMill(articles ...order.Article) record.ID {
	w.Helper()
	b := terms(articles...)
	b.Supplier = mill
	return w.do(ana, order.KindOpen, b)
}

// want returns the line that a member signs for an article as it is offered now.
func (w *world) want(id record.ID, code string, count int64) order.SavedLine {
	w.Helper()
	offer, ok := w.FindOffer(w.order(id), code)
	if !ok {
		w.Fatalf("the order does not offer %q", code)
	}
	return offer.Sign(w.order(id), count, 0, 0)
}

// limited returns a line with a price limit.
func limited(l order.SavedLine, maxPrice int64) order.SavedLine {
	l.MaxPrice = maxPrice
	return l
}

func lines(id record.ID, saved ...order.SavedLine) order.LinesBody {
	return order.LinesBody{Order: id, Lines: saved, Margin: margin}
}

func (w *world) save(who, id record.ID, saved ...order.SavedLine) {
	w.Helper()
	w.do(who, order.KindLines, lines(id, saved...))
}

// counts returns a member's basket as counts by code.
func (w *world) counts(who, id record.ID) map[string]int64 {
	all, listed := map[string]int64{}, w.Articles(w.order(id))
	b, _ := w.Baskets.Get(order.Key{In: id, Of: who})
	for _, l := range b.Lines {
		all[listed[l.Article].Article.Code] = l.Count
	}
	return all
}

func (w *world) maximum(who, id record.ID) int64 { return w.ConsentsOf(w.order(id), who).Maximum() }

func (w *world) missed(who, id record.ID) []string {
	m, _ := w.Missed.Get(order.Key{In: id, Of: who})
	return m.Codes
}

func (w *world) amend(id record.ID, articles ...order.Article) {
	w.Helper()
	w.do(ana, order.KindAmend, order.AmendBody{Order: id, Put: articles})
}

func (w *world) reopen(id record.ID) {
	w.Helper()
	w.do(ana, order.KindEdit, order.EditBody{Order: id, Reopen: true})
}

// finish closes an order, delivers it and settles it.
func (w *world) finish(id record.ID, arrivals ...order.Arrival) {
	w.Helper()
	w.close(id)
	w.deliver(id, arrivals...)
	w.settle(id)
}

func portion(who record.ID, code string, quantity int64) order.MemberPortion {
	return order.MemberPortion{Code: code, Member: who, Quantity: quantity}
}

func portions(id record.ID, all ...order.MemberPortion) order.PortionsBody {
	return order.PortionsBody{Order: id, Portions: all}
}

// owes returns the amounts of a member's unpaid debts.
func (w *world) owes(who record.ID) (amounts []int64) {
	for d := range w.UnpaidDebts(who) {
		amounts = append(amounts, d.Amount)
	}
	return amounts
}

// used returns how much of Ana's allowance is used.
func (w *world) used() int64 { return w.Allowances.Used(ledger.AccountKey{Unit: "euro", Owner: ana}) }

func (w *world) expel(who record.ID) {
	w.People.Members.Put(who, member.Member{ID: who, Status: member.StatusExpelled})
	w.Depart(w.Env, who)
}

func (w *world) setBylaw(name string, number int64) {
	w.People.Bylaws = w.People.Bylaws.With(member.Setting{Name: name, Number: number})
}
