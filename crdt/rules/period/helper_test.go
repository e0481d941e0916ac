package period_test

import (
	"fmt"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

// The test co-op and its people. The default credit limit is 50 euro.
var (
	treasury = idOf("coop")
	ana      = idOf("Ana") // a member and treasurer
	bo       = idOf("Bo")  // a member and auditor
	chi      = idOf("Chi") // an inactive member
	dan      = idOf("Dan") // a guest
	persons  = []record.ID{ana, bo, chi, dan}
	roof     = ledger.FundID("Roof")
	tellers  = []record.Key{{1}, {2}, {3}}
)

func idOf(name string) record.ID { return record.DomainMember.Hash([]byte(name)) }

func euro(owner record.ID) ledger.AccountKey { return ledger.AccountKey{Unit: "euro", Owner: owner} }

// world is a co-op under rules version 2 with monthly periods.
type world struct {
	period.Env
	t       testing.TB
	written int
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, Env: period.Env{People: member.New(), Ledger: ledger.New(), Books: &period.State{}}}
	table.Make(w.Books.Tables())
	p := w.People
	p.Coop, p.Rules, p.Tellers = treasury, 2, tellers
	p.Units = []member.Unit{{Code: "euro", Scale: 2}, {Code: "hour", Scale: 2}}
	w.join(ana, member.StatusMember, member.Treasurer)
	w.join(bo, member.StatusMember, member.Auditor)
	w.join(chi, member.StatusResting)
	w.join(dan, member.StatusAssociate)
	w.Ledger.PutOwner(ledger.Owner{ID: roof, Kind: ledger.OwnerFund, Name: "Roof", Unit: "euro"})
	w.set(member.PeriodFirst, 202701)
	return w
}

func (w *world) join(id record.ID, status member.Status, offices ...string) {
	w.People.Members.Put(id, member.Member{ID: id, Status: status, Offices: offices})
}

func (w *world) leave(id record.ID) {
	w.join(id, member.StatusLeft)
	w.next().Depart(id)
	w.Ledger.Depart(w.People, id)
}

func (w *world) set(clause string, n int64) {
	w.People.Bylaws = w.People.Bylaws.With(member.Setting{Name: clause, Number: n})
}

// next returns the environment of a new act or decision.
func (w *world) next() period.Env {
	w.written++
	w.Act = idOf(fmt.Sprint(w.written))
	return w.Env
}

func (w *world) actFrom(device record.Key, by record.ID, kind string, body any) error {
	m, _ := w.People.Members.Get(by)
	e := w.next()
	r := &record.Record{Header: record.Header{Kind: kind, Device: device}, ID: e.Act, Body: record.MarshalFields(body)}
	return e.Apply(m, r)
}

func (w *world) act(by record.ID, kind string, body any) error {
	return w.actFrom(record.Key{}, by, kind, body)
}

// bank applies a ledger record, whose ID is then w.Act.
func (w *world) bank(by record.ID, kind string, body any) error {
	m, _ := w.People.Members.Get(by)
	r := &record.Record{Header: record.Header{Kind: kind}, ID: w.next().Act, Body: record.Marshal(body)}
	return w.Ledger.Apply(w.People, m, r)
}

func (w *world) send(from, to record.ID, cents int64) error {
	return w.bank(from, ledger.KindTransfer, ledger.TransferBody{To: to, Unit: "euro", Amount: cents})
}

// pay makes a payment, has it accepted, and returns its ID.
func (w *world) pay(from, to record.ID, cents int64) record.ID {
	w.t.Helper()
	w.must(w.send(from, to, cents))
	id := w.Act
	if p, _ := w.Ledger.Payments.Get(id); p.Status == ledger.StatusPending {
		w.must(w.bank(to, ledger.KindAccept, ledger.AnswerBody{ID: id}))
	}
	return id
}

func (w *world) reverse(id record.ID, cents int64) error {
	p, _ := w.Ledger.Payments.Get(id)
	return w.bank(p.To, ledger.KindTransfer, ledger.TransferBody{To: p.From, Unit: p.Unit, Amount: cents, Reverses: id})
}

// derive posts a payment as another subject would, and returns its ID.
func (w *world) derive(label string, from, to record.ID, cents int64) record.ID {
	w.t.Helper()
	d := ledger.Derived{Cause: w.next().Act, Label: label, From: from, To: to, Unit: "euro", Amount: cents, Overdraw: true}
	w.must(w.Ledger.PostDerived(w.People, d))
	return ledger.DerivedID(d.Cause, d.Label, d.Party)
}

func (w *world) levy(b period.LevyBody) {
	w.t.Helper()
	b.Unit = "euro"
	w.must(b.Check())
	w.must(w.next().SetLevy(b))
}

// close has two of the three tellers end the open period.
func (w *world) close() {
	w.t.Helper()
	b := period.EndBody{Period: w.Books.Closed() + 1}
	w.must(w.actFrom(tellers[0], ana, period.KindEnd, b))
	w.must(w.actFrom(tellers[1], bo, period.KindEnd, b))
}

// audit has Bo sign the latest period.
func (w *world) audit() {
	w.t.Helper()
	p, _ := w.Books.Periods.Get(w.Books.Closed())
	w.must(w.act(bo, period.KindSign, period.SignBody{Period: p.Number, Digest: p.Digest}))
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
	w.Ledger.CheckZero()
}

func (w *world) refused(err error, code string) {
	w.t.Helper()
	if !reason.Is(err, code) {
		w.t.Errorf("got %v, want %s", err, code)
	}
}

func (w *world) balance(who record.ID, want int64) {
	w.t.Helper()
	if got := w.Ledger.Account(euro(who)).Balance; got != want {
		w.t.Errorf("the balance is %d, want %d", got, want)
	}
}

func equal[T comparable](t testing.TB, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
}
