package movein

import (
	"slices"

	"coop/crdt/reason"
	"coop/node/sheet"
)

// readKomunitin reads accounts.csv or transfers.csv. Accounts have no names, unless the user has added a column.
func (t *table) readKomunitin() error {
	if code, balance := t.column("code"), t.column("balance"); code >= 0 && balance >= 0 {
		t.readBalances(code, balance, []int{t.column("name")}, t.number)
		return nil
	}
	id, created, state, sum := t.column("id"), t.column("created"), t.column("state"), t.column("amount")
	payer, payee, note := t.column("payer.code"), t.column("payee.code"), t.column("description")
	needed := []int{id, created, state, sum, payer, payee}
	if slices.Contains(needed, -1) {
		return reason.New("movein/not-komunitin")
	}
	t.each(KindHistory, append(needed, note), func(row sheet.Row) error {
		key, err := t.key(row, id)
		if err != nil {
			return err
		}
		if !isOneOf(cell(row, state), "committed") {
			t.leaveOut(row.Number, reason.New("movein/incomplete", cell(row, state)))
			return nil
		}
		when, ok := parseTime(cell(row, created))
		if !ok {
			return t.badCell(row, created)
		}
		n, err := t.number(row, sum)
		if err != nil {
			return err
		}
		decimals, _ := n.FloatPrec()
		t.addTransfer(key, when, cell(row, payer), cell(row, payee), n.FloatString(max(decimals, 2)), cell(row, note))
		return nil
	})
	return nil
}
