package reconcile_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/view"
)

// withGuest adds Cy, who signs no entry.
func (b bankers) withGuest() bankers {
	cy := nodetest.Join(b.t, b.street, b.ana.Code(0), "Cy")
	b.street.Meet(b.ana, cy)
	cy.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(b.ana, b.bo)
	return b
}

func (b bankers) current() accounts.BankAccount { return accounts.BankAccounts(b.ana.See().State)[0] }

// confirmAll has Bo sign all that waits for him.
func (b bankers) confirmAll() {
	var lines banking.ConfirmBankEntries
	nodetest.Ask(b.bo, func(v *view.View) bool {
		for s := range accounts.BankSignatures(v, accounts.BankAccounts(v.State)[0].Account) {
			lines.Entries = append(lines.Entries, s.ID.String())
		}
		return true
	})
	if lines.Entries != nil {
		b.do(b.bo, lines)
	}
	for c := range b.ana.See().State.Bank.OpenCorrections() {
		if c.Status == bank.StatusWaiting {
			b.do(b.bo, banking.ReviewBookEntry{ID: c.ID.String()})
		}
	}
}

func (b bankers) undo() {
	latest := slices.Collect(b.ana.See().State.Bank.ImportsOf(b.current().ID))[0]
	b.do(b.ana, banking.ReverseBookEntry{Entry: latest.ID.String()})
	b.confirmAll()
}

// wantBooks checks the bank's balance and Cy's, and where open corrections would move money.
func (b bankers) wantBooks(want string) {
	b.t.Helper()
	s := b.ana.See().State
	cy, _ := view.FindAccount(s, "Cy")
	got := fmt.Sprint(s.Bank.Held(s.Ledger, b.current().ID, bank.MaxDay), s.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: cy}).Balance)
	for c := range s.Bank.OpenCorrections() {
		got += " to " + view.NameOf(s, c.Change.Other)
	}
	if got != want {
		b.t.Errorf("got %s, want %s", got, want)
	}
}

func TestUndoneImportCanBeRepeated(t *testing.T) {
	tier.Long(t)
	b := newBankers(t).withGuest()
	b.do(b.ana, banking.EnterBankLine{Opening: true, Amount: "500", Day: "2020-01-09"})
	b.confirmAll()
	in := choosing(linesOf(line(2, 80, ""), line(3, -30, "")), 1, "Cy")
	for i := range 2 {
		if i > 0 {
			b.undo()
		}
		b.sign(b.ana, in)
		b.confirmAll()
		b.wantBooks("50000 8000")
	}
}

func TestRepeatedImportMovesATopUp(t *testing.T) {
	b := newBankers(t).withGuest()
	in := linesOf(line(2, 80, ""))
	b.book(choosing(in, 1, "Cy"))
	b.undo()
	b.sign(b.ana, choosing(in, 1, "Ana"))
	b.confirmAll()
	b.wantBooks("8000 8000 to Ana")
}

func TestRepeatedImportCompletesADividedLine(t *testing.T) {
	tier.Long(t)
	b := newBankers(t).withGuest()
	in := linesOf(line(2, 80, ""))
	b.book(in)
	b.do(b.ana, banking.AssignBankEntry{Entry: b.plan(b.ana, in).Lines[0].Key.Payment().String(), Other: "Cy", Part: "60"})
	b.confirmAll()
	for range 2 {
		b.undo()
		b.sign(b.ana, in)
		b.confirmAll()
		b.wantBooks("8000 6000")
	}
}
