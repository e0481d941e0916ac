package ledger_test

import (
	"bytes"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

func euros(who record.ID) ledger.AccountKey { return ledger.AccountKey{Unit: "euro", Owner: who} }

// anaPaysBo returns a payment that no record made.
func anaPaysBo(name string, amount int64) ledger.Payment {
	return ledger.Payment{ID: idOf(name), From: ana, To: bo, Unit: "euro", Amount: amount}
}

// expect runs change and checks its reason code, which is empty for success. A
// failure must leave the ledger unchanged.
func (w *world) expect(t *testing.T, code string, change func() error) {
	t.Helper()
	before := bytesOf(w.State)
	switch err := change(); {
	case code == "" && err != nil, code != "" && !reason.Is(err, code):
		t.Fatalf("got %v, want %q", err, code)
	case err != nil && !bytes.Equal(bytesOf(w.State), before):
		t.Fatalf("%v changed the ledger", err)
	}
	w.CheckZero()
}

func (w *world) reserving(k ledger.AccountKey, amount int64) func() error {
	return func() error { return w.Reserve(w.people, k, amount) }
}

func (w *world) posting(p ledger.Posting) func() error {
	return func() error { return w.Post(w.people, p) }
}

// TestReservationsShareCreditLimit checks that reservations share the credit limit with payments, and
// that only a reserved amount can be released.
func TestReservationsShareCreditLimit(t *testing.T) {
	w := newWorld()
	w.Release(euros(bo), 0)
	if w.Accounts.Len() != 0 {
		t.Error("releasing nothing created an account")
	}
	w.expect(t, "amount/out-of-range", w.reserving(euros(ana), -1))
	w.expect(t, "unit/unknown", w.reserving(ledger.AccountKey{Unit: "gold", Owner: ana}, 1))
	w.expect(t, "", w.reserving(euros(ana), 4000))
	w.expect(t, ledger.Short, w.reserving(euros(ana), 1001))
	w.problem(t, ana, ledger.KindTransfer, cents(bo, 1001), ledger.Short)
	w.Release(euros(ana), 1500)
	w.account(t, ana, 0, 2500)
	for _, amount := range []int64{-1, 2501} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("releasing %d did not panic", amount)
				}
			}()
			w.Release(euros(ana), amount)
		}()
	}
	w.account(t, ana, 0, 2500)
}

// TestPostReleasesItsReservation posts less and more than was reserved, out of a limit of 5000.
func TestPostReleasesItsReservation(t *testing.T) {
	for _, c := range []struct {
		amount, limit int64
		code          string
	}{{1000, 5000, ""}, {5000, 5000, ""}, {5001, 5000, ledger.Short}, {3000, 0, ""}, {3001, 0, ledger.Short}} {
		w := newWorld()
		w.expect(t, "", w.reserving(euros(ana), 3000))
		w.expect(t, "", func() error { return w.SetLimit(w.people, ana, "euro", c.limit) })
		w.expect(t, c.code, w.posting(ledger.Posting{Payment: anaPaysBo("deal", c.amount), Reserved: 3000}))
		if c.code == "" {
			w.account(t, ana, -c.amount, 0)
			w.account(t, bo, c.amount, 0)
			w.status(t, idOf("deal"), ledger.StatusAccepted)
		}
	}
}

// TestPostRejectsBrokenInvariants checks each invariant of Post, and that new payments are
// numbered after the existing ones.
func TestPostRejectsBrokenInvariants(t *testing.T) {
	w := newWorld()
	w.accepted(t, bo, chi, 1)
	large := anaPaysBo("levy", 9000)
	w.expect(t, ledger.Short, w.posting(ledger.Posting{Payment: large}))
	w.expect(t, "", w.posting(ledger.Posting{Payment: large, Overdraw: true, Time: 7}))
	for entry, p := range w.Statement(euros(ana), 0) {
		if entry.Change != -9000 || entry.Time != 7 || p.Number != 1 {
			t.Errorf("entry %+v of payment %d", entry, p.Number)
		}
	}
	w.account(t, ana, -9000, 0)
	for code, change := range map[string]func(*ledger.Payment){
		"payment/answered":    func(p *ledger.Payment) { p.ID = large.ID },
		"payment/is-request":  func(p *ledger.Payment) { p.Asked = true },
		"payment/to-oneself":  func(p *ledger.Payment) { p.To = p.From },
		"amount/out-of-range": func(p *ledger.Payment) { p.Amount = -1 },
		"unit/unknown":        func(p *ledger.Payment) { p.Unit = "gold" },
	} {
		p := anaPaysBo("other", 1)
		change(&p)
		w.expect(t, code, w.posting(ledger.Posting{Payment: p, Overdraw: true}))
	}
}
