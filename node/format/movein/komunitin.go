package movein

import (
	"slices"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// komunitin is the format of accounts.csv and transfers.csv. Accounts have no names, unless the user adds a column.
var komunitin = format{
	keys: "code", names: "name", balances: "balance", recognize: (*table).recognizeKomunitin, balance: (*table).number,
	unknown: reason.New("movein/not-komunitin"),
}

func (t *table) recognizeKomunitin() (read func(), _ map[string]int) {
	id := t.column("id")
	created := t.column("created")
	state := t.column("state")
	sum := t.column("amount")
	payer := t.column("payer.code")
	payee := t.column("payee.code")
	note := t.column("description")
	needed := []int{id, created, state, sum, payer, payee}
	if slices.Contains(needed, -1) {
		return nil, nil
	}
	readTransfer := func(row sheet.Row) error {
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
	}
	return func() { t.each(KindHistory, append(needed, note), readTransfer) }, nil
}
