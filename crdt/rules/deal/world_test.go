package deal_test

import (
	"bytes"
	"maps"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Ana, Bo and Chi are members with a credit limit of 5,000 minor units. Dan is a guest without credit.
// Ana owns the listing.
var (
	ana, bo, chi, dan = idOf("Ana"), idOf("Bo"), idOf("Chi"), idOf("Dan")
	bread             = idOf("bread")
)

func idOf(name string) record.ID { return record.DomainMember.Hash([]byte(name)) }

// world is a co-op with a ledger and deals.
type world struct {
	t testing.TB
	deal.State
	people  *member.State
	ledger  *ledger.State
	written int64
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, people: member.New(), ledger: ledger.New()}
	table.Make(append(w.Tables(), table.Of(&w.Taken)))
	w.people.Coop, w.people.Rules, w.people.Units = idOf("coop"), 2, []member.Unit{{Code: "hour", Scale: 2}}
	for _, id := range []record.ID{ana, bo, chi} {
		w.people.Members.Put(id, member.Member{ID: id, Status: member.StatusMember})
	}
	w.people.Members.Put(dan, member.Member{ID: dan, Status: member.StatusAssociate})
	return w
}

func (w *world) env() deal.Env {
	w.written++
	return deal.Env{
		People: w.people, Ledger: w.ledger, Act: record.DomainID.Hash(record.Marshal(w.written)), Time: w.written,
		Owner: func(record.ID) (record.ID, error) { return ana, nil },
	}
}

func (w *world) bytes() []byte {
	var b bytes.Buffer
	_, _ = table.Write(&b, w.Tables())
	_, _ = w.ledger.WriteTo(&b)
	_, _ = table.Write(&b, w.ledger.AddedTables())
	return b.Bytes()
}

// apply applies an act without any further check.
func (w *world) apply(by record.ID, kind string, body []byte) (record.ID, error) {
	env := w.env()
	m, _ := w.people.Members.Get(by)
	return env.Act, w.Apply(env, m, &record.Record{ID: env.Act, Header: record.Header{Kind: kind}, Body: body})
}

// try applies an act, and checks the invariants. A rejected act must change nothing.
func (w *world) try(by record.ID, kind string, body any) (record.ID, error) {
	w.t.Helper()
	before := w.bytes()
	id, err := w.apply(by, kind, record.MarshalFields(body))
	if err != nil && !bytes.Equal(w.bytes(), before) {
		w.t.Fatalf("%s %+v was rejected (%v) but changed the state", kind, body, err)
	}
	w.checkMoney()
	return id, err
}

func (w *world) must(by record.ID, kind string, body any) record.ID {
	w.t.Helper()
	id, err := w.try(by, kind, body)
	if err != nil {
		w.t.Fatalf("%s %+v: %v", kind, body, err)
	}
	return id
}

func (w *world) refuses(by record.ID, kind string, body any, code string) {
	w.t.Helper()
	if _, err := w.try(by, kind, body); !reason.Is(err, code) {
		w.t.Errorf("%s %+v: got %v, want %s", kind, body, err, code)
	}
}

// checkMoney checks that balances sum to zero and that reservations equal the open commitments.
func (w *world) checkMoney() {
	w.t.Helper()
	w.ledger.CheckZero()
	reserved := map[ledger.AccountKey]int64{}
	for k, a := range w.ledger.Accounts.All() {
		if a.Reserved != 0 {
			reserved[k] = a.Reserved
		}
	}
	if want := w.Reservations(); !maps.Equal(reserved, want) {
		w.t.Fatalf("the ledger has reserved %v, the deals %v", reserved, want)
	}
}

// request returns a request on Ana's listing.
func request(count, amount int64) deal.RequestBody {
	return deal.RequestBody{Listing: bread, Title: "Bread", With: ana, Count: count, Unit: "hour", Amount: amount}
}

// accepted returns a deal that Bo requested and Ana accepted.
func (w *world) accepted(b deal.RequestBody) record.ID {
	w.t.Helper()
	id := w.must(bo, deal.KindRequest, b)
	w.must(ana, deal.KindAccept, deal.AnswerBody{Deal: id})
	return id
}

func (w *world) deal(id record.ID) deal.Deal {
	d, _ := w.Deals.Get(id)
	return d
}

func (w *world) wantStatus(want deal.Status, ids ...record.ID) {
	w.t.Helper()
	for i, id := range ids {
		if got := w.deal(id).Status; got != want {
			w.t.Errorf("deal %d is %s, want %s", i, got, want)
		}
	}
}

func (w *world) wantAccount(who record.ID, balance, reserved int64) {
	w.t.Helper()
	a := w.ledger.Account(ledger.AccountKey{Unit: "hour", Owner: who})
	if a.Balance != balance || a.Reserved != reserved {
		w.t.Errorf("balance %d and reserved %d, want %d and %d", a.Balance, a.Reserved, balance, reserved)
	}
}

func (w *world) wantStock(count int64, queue int) {
	w.t.Helper()
	if s, _ := w.Stocks.Get(bread); s.Count != count || w.QueueLen(bread) != queue {
		w.t.Errorf("stock %d and queue %d, want %d and %d", s.Count, w.QueueLen(bread), count, queue)
	}
}
