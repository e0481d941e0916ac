package order_test

import (
	"bytes"
	"flag"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/table"
	"coop/internal/lab/tier"
)

var randomCoops = flag.Uint64("coops", 12, "how many random co-ops TestAnyCorrectionsKeepTheBooks runs")

// fuzzer writes random acts about one order at a time. Many are invalid.
type fuzzer struct {
	*world
	*rand.Rand
	id     record.ID
	signed map[record.ID]map[string]int64 // by member and code, the most that they agreed to pay, in millionths
	opened map[record.ID]int64            // each member's balance when the order opened
}

var everyone = []record.ID{ana, bo, chi}

func anyOf[T any](f *fuzzer, items ...T) T { return items[f.IntN(len(items))] }

func (f *fuzzer) number(usual ...int64) int64 {
	if f.IntN(25) == 0 {
		return anyOf[int64](f, math.MinInt64, -1, 0, order.MaxQuantity, ledger.MaxAmount, math.MaxInt64)
	}
	return anyOf(f, usual...)
}

func (f *fuzzer) code() string { return anyOf(f, "a", "b", "c") }

func (f *fuzzer) quantity(code string) int64 {
	if code == "b" {
		return f.number(0, 100, 200, 300)
	}
	return f.number(0, 1, 2, 3)
}

func (f *fuzzer) article(code string) order.Article {
	a := piece(code, f.number(90, 100, 115, 150), f.number(1, 1, 3))
	if a.Tax = 70_000; code == "b" {
		a.Per, a.Case, a.Step = order.Kilogram, 100, 100
	}
	return a
}

func (f *fuzzer) portions() order.PortionsBody {
	b := portions(f.id)
	for range 1 + f.IntN(3) {
		code := f.code()
		p := portion(anyOf(f, everyone...), code, f.quantity(code))
		p.Clear = f.IntN(5) == 0
		b.Portions = append(b.Portions, p)
	}
	return b
}

var kindsByStatus = map[order.Status][]string{
	order.Open: {order.KindLines, order.KindLines, order.KindLines, order.KindLines, order.KindAmend, order.KindClose},
	order.Closed: {order.KindEdit, order.KindAmend, order.KindCases, order.KindEnter, order.KindOverdue,
		order.KindRelease, order.KindDeliver},
	order.Delivered: {order.KindEdit, order.KindAmend, order.KindHandOut, order.KindHandOut, order.KindDeliver,
		order.KindSettle},
	order.Settled: {order.KindAdjust, order.KindAdjust, order.KindCredit, order.KindAnswer, order.KindWaive},
}

// next returns an act that suits the order's status.
func (f *fuzzer) next() (who record.ID, kind string, body any) {
	o, code, someone := f.order(f.id), f.code(), anyOf(f, everyone...)
	name := order.NameBody{Order: f.id}
	kind = anyOf(f, kindsByStatus[o.Status]...)
	var debt order.Debt
	if debts := slices.Collect(f.DebtsIn(f.id)); len(debts) > 0 {
		debt = anyOf(f, debts...)
	}
	switch kind {
	case order.KindLines:
		l := f.article(code).Sign(o, f.quantity(code), f.quantity(code), f.number(0, 0, 110))
		return someone, kind, order.LinesBody{Order: f.id, Lines: []order.SavedLine{l}, Margin: f.number(margin, 0),
			Replace: f.IntN(9) == 0}
	case order.KindOverdue:
		return ana, kind, order.DeadlineBody{Order: f.id}
	case order.KindRelease:
		return someone, kind, name
	case order.KindAnswer:
		return debt.Member, kind, order.AnswerBody{Order: f.id, Debt: debt.ID, Amount: debt.Amount, Dispute: f.IntN(3) == 0}
	case order.KindClose:
		body = name
	case order.KindEdit:
		body = order.EditBody{Order: f.id, Changed: order.TermMarkup, Markup: f.number(0, 100_000), Reopen: f.IntN(2) == 0}
	case order.KindAmend:
		body = anyOf(f, order.AmendBody{Order: f.id, Put: []order.Article{f.article(code)}},
			order.AmendBody{Order: f.id, Put: []order.Article{f.article(code)}, Withdraw: []string{f.code()}})
	case order.KindCases:
		body = order.CasesBody{Order: f.id, Cases: []order.CaseCount{{Code: code, Cases: f.number(0, 1, 4)}}}
	case order.KindEnter, order.KindHandOut:
		body = f.portions()
	case order.KindDeliver:
		body = order.DeliverBody{Order: f.id, Amend: f.IntN(4) > 0,
			Arrivals: []order.Arrival{{Code: code, Quantity: 3 * f.quantity(code), Net: f.number(100, 200)}}}
	case order.KindSettle:
		body = f.settlement(f.id)
	case order.KindAdjust:
		body = f.adjustment(f.id, change(someone, f.number(-90, -10, 10, 90)), change(anyOf(f, everyone...), f.number(-20, 20)))
	case order.KindCredit:
		body = order.CreditBody{Order: f.id, Code: code, Member: someone, Count: f.quantity(code)}
	case order.KindWaive:
		body = order.WaiveBody{Order: f.id, Debt: debt.ID}
	}
	return ana, kind, body
}

// note remembers what a member agreed to in an act that was accepted.
func (f *fuzzer) note(who record.ID, kind string, body any) {
	switch b := body.(type) {
	case order.LinesBody:
		if b.Replace {
			clear(f.signed[who])
		}
		if l := b.Lines[0]; !slices.Contains(f.missed(who, f.id), l.Code) {
			f.signed[who][l.Code] = l.Estimate * (1e6 + b.Margin)
		}
	case order.AnswerBody:
		if !b.Dispute {
			f.signed[who]["debts"] += b.Amount * 1e6
		}
	}
	if kind == order.KindRelease {
		clear(f.signed[who])
	}
}

func (f *fuzzer) begin() {
	f.id = f.do(ana, order.KindOpen, catalogueOrder())
	f.signed, f.opened = map[record.ID]map[string]int64{}, map[record.ID]int64{}
	for _, who := range append(everyone, coopID) {
		f.signed[who], f.opened[who] = map[string]int64{}, f.balance(who)
	}
}

func (f *fuzzer) balance(who record.ID) int64 {
	return f.Ledger.Account(f.order(f.id).Account(who)).Balance
}

// check compares what the order moved with what the members signed and with the buyer's allowance.
func (f *fuzzer) check() {
	f.checkBooks()
	posted, held := int64(0), map[record.ID]int64{}
	for c := range f.Allowances.Of(f.id) {
		if c.Status == allowance.Spent {
			posted += c.Amount
		} else {
			held[c.To] += c.Amount
		}
	}
	if cost := f.opened[coopID] - f.balance(coopID); cost > posted || f.used() > 5000 {
		f.Errorf("the order cost the fund %d, of which %d count towards an allowance of %d", cost, posted, f.used())
	}
	for _, who := range everyone {
		t, agreed := f.TabOf(f.id, who), int64(0)
		for _, n := range f.signed[who] {
			agreed += n
		}
		moved := f.opened[who] - f.balance(who)
		if t.Paid > agreed/1e6 || moved != t.Paid-t.Refunded+held[who] || t.Refunded > t.Paid ||
			t.Goods+t.Share != t.Charged+t.Owed || t.Owed < 0 || t.Room < 0 {
			f.Errorf("a member agreed to %d and paid %d, with the tab %+v", agreed/1e6, moved, t)
		}
	}
}

func (f *fuzzer) encode(s *order.State) []byte {
	var b bytes.Buffer
	table.Write(&b, append(s.Tables(), f.laterTables(s)...))
	return b.Bytes()
}

// TestAnyCorrectionsKeepTheBooks checks after each random act that no member paid more than they agreed to, that the
// fund's costs are within the allowance, and that the act did not change an earlier copy of the state.
func TestAnyCorrectionsKeepTheBooks(t *testing.T) {
	tier.Long(t)
	accepted := map[string]int{}
	for seed := range *randomCoops {
		f := &fuzzer{world: newWorld3(t), Rand: rand.New(rand.NewPCG(seed, 3))}
		f.People.Tellers = []record.Key{record.Key(ana)}
		f.setBylaw(member.CreditLimit+"/euro", 1000)
		f.stock(piece("a", 100, 3), weighed("b", 100, 100), piece("c", 100, 1))
		f.begin()
		for step := range 200 {
			if f.order(f.id).Status.Final() && f.IntN(8) == 0 {
				f.begin()
			}
			before, _ := f.snapshot()
			encoded := f.encode(before)
			who, kind, body := f.next()
			if _, err := f.try(who, kind, body); err == nil {
				accepted[kind]++
				f.note(who, kind, body)
			}
			if !bytes.Equal(encoded, f.encode(before)) {
				t.Error("an earlier copy of the state changed")
			}
			if f.check(); t.Failed() {
				t.Fatalf("seed %d, step %d: %s %+v", seed, step, kind, body)
			}
		}
	}
	if len(accepted) != 15 {
		t.Errorf("only these kinds were accepted: %v", accepted)
	}
}
