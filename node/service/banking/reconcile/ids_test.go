package reconcile_test

import (
	"testing"

	"coop/node/format/statement"
	"coop/node/service/banking/reconcile"
)

func TestBanksIDsTellEqualDepositsApart(t *testing.T) {
	b := newBankers(t)
	var m reconcile.Memory
	deposit := func(day int, id string) statement.Line {
		l := line(day, 20, "Deposit")
		l.ID = id
		return l
	}
	b.learn(&m, linesOf(deposit(2, "A"), deposit(3, "B")))
	for _, c := range []struct {
		in   reconcile.Input
		want string
	}{
		{linesOf(deposit(3, "B")), "known"},
		{linesOf(deposit(3, "")), "known"},
		{linesOf(deposit(3, "C")), "unmatched signed"},
		{linesOf(deposit(3, "C"), deposit(3, "B")), "unmatched signed, known"},
		// The bank has changed its IDs.
		{linesOf(deposit(2, "X"), deposit(3, "Y")), "known, known"},
		{fileOf(statement.Statement{Opening: balance(2, 20), Lines: []statement.Line{deposit(3, "Y")}}), "known"},
	} {
		c.in.Memory = m
		b.expect(b.ana, c.in, status, c.want)
	}
}
