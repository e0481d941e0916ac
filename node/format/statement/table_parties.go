package statement

import (
	"cmp"
	"slices"

	"coop/node/format/tabular"
)

// findCounterparty prefers the columns whose headings mention the other party. Beside them, a plain "Name" or "IBAN"
// is the account holder's.
func (t *table) findCounterparty() {
	isIBAN := func(v string) bool { return ValidIBAN(NormalizeAccount(v)) }
	for _, i := range t.spare {
		role, heading := "name", t.heading(i)
		switch {
		case !counterpartyHeading().MatchString(heading):
			continue
		case slices.ContainsFunc(t.values(i), isIBAN):
			role = "iban"
		case !nameHeading().MatchString(heading) || bankHeading().MatchString(heading):
			continue
		}
		found := t.has(role) && counterpartyHeading().MatchString(t.heading(t.columns[role][0]))
		if !found && !t.layout.chose(role) {
			t.columns[role] = []int{i}
		}
	}
	t.findSpare()
}

// findNamesUnderCounterparty reads names from a column "Counterparty" that has no account numbers. It keeps its other
// role, by which earlier imports have remembered its senders.
func (t *table) findNamesUnderCounterparty() {
	if i := slices.Index(t.headings, "counterparty"); i >= 0 && t.lacks("name") && !t.layout.chose("iban") &&
		slices.ContainsFunc(t.values(i), isWord) {
		t.columns["name"] = []int{i}
	}
}

// findOwnAccount keeps the co-op's own number from being taken for a sender's. It is the same in every row, and
// either precedes the date or goes with different senders.
func (t *table) findOwnAccount() {
	if !t.has("iban") || t.layout.chose("iban") {
		return
	}
	column := t.columns["iban"][0]
	for _, row := range t.dated {
		if NormalizeAccount(row.Cell(column).Text) != NormalizeAccount(t.dated[0].Cell(column).Text) {
			return
		}
	}
	leads := column < t.columns["day"][0] && slices.Contains([]string{"iban", "kontonummer"}, t.heading(column))
	if leads && t.lacks("account") {
		t.columns["account"] = []int{column}
	}
	oneSender := len(t.dated) == 1 || (t.has("name") && len(t.values(t.columns["name"][0])) == 1)
	if leads || !oneSender {
		delete(t.columns, "iban")
	}
}

// findParties gives the role "name" the columns of the payer and the payee, in this order.
func (t *table) findParties() {
	for _, pair := range partyHeadings {
		payer, payee := slices.Index(t.headings, pair[0]), slices.Index(t.headings, pair[1])
		if payer >= 0 && payee >= 0 && !t.layout.chose("name") && (payer != payee || !t.has("name")) {
			t.columns["name"] = slices.Compact([]int{payer, payee})
			return
		}
	}
}

// findOtherSide is [table.findParties] for unknown headings. The account's holder is the payer of all money out, and
// the payee of all money in.
func (t *table) findOtherSide() {
	if len(t.columns["name"]) != 1 || !t.has("amount") {
		return
	}
	for _, i := range t.spare {
		for _, pair := range [][]int{{t.columns["name"][0], i}, {i, t.columns["name"][0]}} {
			if t.arePayerAndPayee(pair[0], pair[1]) {
				t.columns["name"] = pair
				t.findSpare()
				return
			}
		}
	}
}

func (t *table) arePayerAndPayee(payer, payee int) bool {
	holder, directions := "", map[bool]bool{}
	for _, row := range t.dated {
		m, _ := splitMoney(row.Cell(t.columns["amount"][0]).Text)
		own, other := row.Cell(payee).Text, row.Cell(payer).Text
		directions[m.negative] = true
		if m.negative {
			own, other = other, own
		}
		if holder = cmp.Or(holder, own); tabular.Fold(own) == "" || own != holder || other == own {
			return false
		}
	}
	return len(directions) == 2
}
