package reconcile_test

import (
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
)

func TestAccountIsPickedByNameOrNumber(t *testing.T) {
	b := newBankers(t)
	b.addAccount(banking.ProposeBankAccount{Name: "Savings", IBAN: "GB29NWBK60161331926819"})
	b.addAccount(banking.ProposeBankAccount{Name: "Till", Cash: true, Unit: "euro"})
	savings := b.plan(b.ana, reconcile.Input{File: linesOf().File, Account: "Savings"}).Account.ID
	numbered := func(numbers ...string) (all []statement.Statement) {
		for _, n := range numbers {
			all = append(all, statement.Statement{Account: n})
		}
		return all
	}
	for _, c := range []struct {
		name            string
		file            []statement.Statement
		account, number string
		remembered      string // the number that the computer knows for Savings
		want            string // an account, or the code of the error
	}{
		{name: "approved IBAN", file: numbered(coopIBAN), want: "Current"},
		{name: "another IBAN", file: numbered(otherIBAN), want: "bank/other-iban"},
		{name: "named, another IBAN", file: numbered(otherIBAN), account: "Current", want: "bank/other-iban"},
		{name: "another currency", file: []statement.Statement{{Currency: "USD"}}, want: "bank/currency"},
		{name: "no number", file: numbered(""), want: "bank/which-account"},
		{name: "named, no number", file: numbered(""), account: "Savings", want: "Savings"},
		{name: "remembered", file: numbered("77"), remembered: "77", want: "Savings"},
		{name: "the account without a number", file: numbered("78"), remembered: "77", want: "Current"},
		{name: "named over memory", file: numbered("77"), remembered: "77", account: "Current", want: "Current"},
		{name: "sure before possible", file: numbered("5", coopIBAN), want: "Current"},
		{name: "two numbers", file: numbered("5", "6"), account: "Savings", want: "bank/which-number"},
		{name: "chosen number", file: numbered("5", "6"), account: "Savings", number: "6", want: "Savings"},
		{name: "absent number", file: numbered("5"), number: "6", want: "bank/which-number"},
	} {
		in := fileOf(c.file...)
		if in.Account, in.Number = c.account, c.number; c.remembered != "" {
			in.Memory.Numbers = map[string]record.ID{c.remembered: savings}
		}
		p, err := tryPlan(b.ana, in)
		got := p.Account.Name
		if err != nil {
			got = reason.Of(err).Code
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestWithoutAccountLinesAreOnlyListed(t *testing.T) {
	b := bankers{t: t, ana: nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")}
	in := fileOf(statement.Statement{Lines: []statement.Line{line(5, 1, "second")}},
		statement.Statement{Lines: []statement.Line{line(4, 2, "first")}})
	b.expect(b.ana, in, func(l reconcile.Line) any { return l.Text }, "first, second")
	b.expect(b.ana, in, status, "unmatched, unmatched")
}
