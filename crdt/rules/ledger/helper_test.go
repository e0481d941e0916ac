package ledger_test

import (
	"bytes"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// The test co-op and its people. The default credit limit is 50 whole units.
var (
	coop    = idOf("coop")
	ana     = idOf("Ana") // a member and treasurer
	bo      = idOf("Bo")  // a member
	chi     = idOf("Chi") // an inactive member
	dan     = idOf("Dan") // an associate
	eve     = idOf("Eve") // left
	fay     = idOf("Fay") // was expelled
	persons = []record.ID{ana, bo, chi, dan, eve, fay}

	euro  = member.Unit{Code: "euro", Scale: 2}
	bread = member.Unit{Code: "bread", Scale: 0}
)

func idOf(name string) record.ID { return record.DomainMember.Hash([]byte(name)) }

// world is a co-op with a ledger.
type world struct {
	people *member.State
	*ledger.State
	written uint64
}

func newWorld() *world {
	w := &world{people: member.New(), State: ledger.New()}
	w.people.Coop, w.people.Units = coop, []member.Unit{euro, bread}
	w.join(ana, "Ana", member.StatusMember, member.Treasurer)
	w.join(bo, "Bo", member.StatusMember)
	w.join(chi, "Chi", member.StatusResting)
	w.join(dan, "Dan", member.StatusAssociate)
	w.join(eve, "Eve", member.StatusLeft)
	w.join(fay, "Fay", member.StatusExpelled)
	return w
}

func (w *world) join(id record.ID, name string, status member.Status, offices ...string) {
	w.people.Members.Put(id, member.Member{ID: id, Name: name, Status: status, Offices: offices})
}

func (w *world) become(id record.ID, status member.Status) {
	m, _ := w.people.Members.Get(id)
	m.Status = status
	w.people.Members.Put(id, m)
}

// act applies an act and returns the id of its record.
func (w *world) act(by record.ID, kind string, body []byte) (record.ID, error) {
	w.written++
	r := &record.Record{
		Header: record.Header{Kind: kind, Time: int64(w.written)}, Body: body,
		ID: record.DomainID.Hash(record.Marshal(w.written)),
	}
	m, _ := w.people.Members.Get(by)
	return r.ID, w.Apply(w.people, m, r)
}

// must applies an act that has to succeed.
func (w *world) must(t testing.TB, by record.ID, kind string, body any) record.ID {
	t.Helper()
	id, err := w.act(by, kind, record.Marshal(body))
	if err != nil {
		t.Fatalf("%s: %v", kind, err)
	}
	w.CheckZero()
	return id
}

// problem applies an act that must be rejected, with a reason that starts with
// want, and must change nothing.
func (w *world) problem(t testing.TB, by record.ID, kind string, body any, want string) {
	t.Helper()
	before := bytesOf(w.State)
	_, err := w.act(by, kind, record.Marshal(body))
	if err == nil {
		t.Fatalf("%s %+v: no problem, want %q", kind, body, want)
	}
	if !strings.HasPrefix(err.Error(), want) {
		t.Errorf("%s %+v: got %q, want %q", kind, body, err, want)
	}
	if !bytes.Equal(bytesOf(w.State), before) {
		t.Errorf("%s %+v: the problem %q changed the ledger", kind, body, err)
	}
}

// formatReason formats a reason as logs do.
func formatReason(code string, args ...any) string { return reason.New(code, args...).Error() }

// short formats the reason for insufficient funds, in euro cents.
func short(who record.ID, amount, available, balance, reserved, limit int64) string {
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: "euro"} }
	return formatReason(ledger.Short, in(amount), in(available), who, in(balance), in(reserved), in(limit))
}

// account checks a member's balance and reservation, in euro cents.
func (w *world) account(t testing.TB, who record.ID, balance, reserved int64) {
	t.Helper()
	a := w.Account(ledger.AccountKey{Unit: "euro", Owner: who})
	if a.Balance != balance || a.Reserved != reserved {
		t.Errorf("balance %d, reserved %d, want %d and %d", a.Balance, a.Reserved, balance, reserved)
	}
}

func (w *world) status(t testing.TB, id record.ID, want ledger.Status) {
	t.Helper()
	if p, _ := w.Payments.Get(id); p.Status != want {
		t.Errorf("payment is %s, want %s", p.Status, want)
	}
}

func bytesOf(s *ledger.State) []byte {
	var b bytes.Buffer
	if _, err := s.WriteTo(&b); err != nil {
		panic(err)
	}
	return b.Bytes()
}

func cents(to record.ID, amount int64) ledger.TransferBody {
	return ledger.TransferBody{To: to, Unit: "euro", Amount: amount}
}

// accepted makes a payment and has the payee accept it.
func (w *world) accepted(t testing.TB, from, to record.ID, amount int64) record.ID {
	t.Helper()
	id := w.must(t, from, ledger.KindTransfer, cents(to, amount))
	w.must(t, to, ledger.KindAccept, ledger.AnswerBody{ID: id})
	return id
}
