package statement

import (
	"cmp"
	"slices"
	"strings"

	"coop/node/format/tabular"
)

// inferRoles corrects the roles that the headings suggest by what the columns hold. The layout's choices stay.
func (t *table) inferRoles() {
	t.pickAmount()
	t.findOwnAccount()
	t.findParties()
	t.findNamesUnderCounterparty()
	t.findSpare()
	t.findCounterparty()
	t.findOtherSide()
	t.findParticulars()
	t.findCurrency()
	for _, i := range t.spare {
		values := t.values(i)
		switch {
		case t.lacks("sign") && t.has("amount") && typeHeading().MatchString(t.heading(i)) && areDirections(values):
			positive, negative := t.countSigns("amount")
			unsigned, signed := t.countSignsBeside(i, isDebit)
			if negative == 0 || ((positive == 0 || (unsigned > signed && positive > unsigned)) && len(values) > 1) {
				t.columns["sign"] = []int{i}
			}
		case t.lacks("status") && slices.ContainsFunc(values, isUnbooked):
			t.columns["status"] = []int{i}
		case t.lacks("currency") && t.heading(i) == "valuta" && every(values, isCurrency): // elsewhere a date
			t.columns["currency"] = []int{i}
		}
	}
	t.findSpare()
	t.findProse()
	t.findReversals()
	t.usualSign = map[string]Amount{"out": 1, "fee": 1}
	for role := range t.usualSign {
		if positive, negative := t.countSigns(role); negative > positive {
			t.usualSign[role] = -1
		}
	}
	if _, negative := t.countSigns("amount"); negative == 0 && t.has("amount") && !t.has("sign") {
		amounts := t.values(t.columns["amount"][0])
		t.marksCredits = slices.ContainsFunc(amounts, isMarked) && !every(amounts, isMarked)
	}
	if t.headings != nil {
		_, t.currency = tabular.SplitHeading(cmp.Or(t.cell(t.header, "amount"), t.cell(t.header, "in")))
	}
}

// lacks reports whether a role has no column, and the user has not said that it has none.
func (t *table) lacks(role string) bool { return !t.has(role) && !t.layout.chose(role) }

// pickAmount prefers debits and credits to an amount, which may then be unsigned or in a foreign currency. It
// prefers a net amount to subtracting the fee.
func (t *table) pickAmount() {
	if t.has("in") && t.has("out") && !t.layout.chose("amount") {
		sums := slices.Concat(t.values(t.columns["in"][0]), t.values(t.columns["out"][0]))
		if slices.ContainsFunc(sums, hasDecimals) {
			delete(t.columns, "amount")
		}
	}
	if !t.has("amount") {
		delete(t.columns, "sign")
		if !t.layout.chose("fee") {
			delete(t.columns, "fee")
		}
		return
	}
	delete(t.columns, "in")
	delete(t.columns, "out")
	t.isAfterFees = strings.HasSuffix(t.heading(t.columns["amount"][0]), "afterfees")
	if net := slices.IndexFunc(t.headings, func(h string) bool { return netHeadings[h] }); net >= 0 && t.has("fee") {
		t.columns["amount"], t.isNet, t.fees = []int{net}, true, t.columns["fee"]
		delete(t.columns, "fee")
	}
}

// findParticulars adds the fields of a New Zealand transfer to the text. Beside them, Details is the other party.
func (t *table) findParticulars() {
	particulars := slices.Index(t.headings, "particulars")
	code := max(slices.Index(t.headings, "code"), slices.Index(t.headings, "analysiscode"))
	if !slices.Contains(t.spare, particulars) || !slices.Contains(t.spare, code) || t.layout.chose("text") {
		return
	}
	texts := append([]int{particulars, code}, t.columns["text"]...)
	if at := slices.Index(texts, slices.Index(t.headings, "details")); at >= 0 && t.lacks("name") {
		t.columns["name"] = []int{texts[at]}
		texts = slices.Delete(texts, at, at+1)
	}
	t.columns["text"] = texts
	t.findSpare()
}

// findProse adds the spare columns with whole phrases to the text of a table without names, because only they can say
// who paid.
func (t *table) findProse() {
	if t.has("name") || t.layout.chose("text") || t.headings == nil {
		return
	}
	const minWords = 4
	isPhrase := func(v string) bool { return len(strings.Fields(v)) >= minWords && len(tabular.Fold(v)) > len(v)/2 }
	for _, i := range t.spare {
		if slices.ContainsFunc(t.values(i), isPhrase) && !slices.Contains(t.categoryColumn(), i) {
			t.columns["text"] = append(t.columns["text"], i)
		}
	}
	t.findSpare()
}

// leadingNumber returns the account number with which every row begins, or "".
func (t *table) leadingNumber() string {
	if t.heading(0) != "accountnumber" || !slices.Contains(t.spare, 0) || len(t.values(0)) != 1 {
		return ""
	}
	return NormalizeAccount(t.values(0)[0])
}

func (t *table) findSpare() {
	width, used := 0, map[int]bool{}
	for _, row := range t.dated {
		width = max(width, len(row.Cells))
	}
	for _, indexes := range t.columns {
		for _, i := range indexes {
			used[i] = true
		}
	}
	t.spare = nil
	for i := range width {
		if !used[i] {
			t.spare = append(t.spare, i)
		}
	}
}

// values returns the different texts that a column has in dated rows, in their order.
func (t *table) values(column int) (values []string) {
	seen := map[string]bool{"": true}
	for _, row := range t.dated {
		if text := strings.TrimSpace(row.Cell(column).Text); !seen[text] {
			seen[text], values = true, append(values, text)
		}
	}
	return values
}

// countSigns counts the amounts above and below zero in a role's column.
func (t *table) countSigns(role string) (positive, negative int) {
	if !t.has(role) {
		return 0, 0
	}
	for _, row := range t.dated {
		switch m, ok := splitMoney(row.Cell(t.columns[role][0]).Text); {
		case !ok || strings.Trim(m.number, "0.,") == "":
		case m.negative:
			negative++
		default:
			positive++
		}
	}
	return positive, negative
}

// areDirections reports whether all values mean debit or credit. A lone letter, such as D, could mean anything.
func areDirections(values []string) bool {
	return every(values, isDirection) &&
		(len(values[0]) > 1 || (len(values) == 2 && signOf(values[0]) != signOf(values[1])))
}

func isDirection(word string) bool { return signOf(word) != 0 }
func isDebit(word string) bool     { return signOf(word) < 0 }
func isCurrency(word string) bool  { return tabular.CurrencyOf(word) != "" }
func hasDecimals(text string) bool { return strings.ContainsAny(text, ".,") && isAmount(text) }

// isUnbooked reports whether a status says that a row is not booked, also by negating one that says it is.
func isUnbooked(word string) bool {
	word = tabular.Fold(word)
	return unbookedWords[word] || slices.ContainsFunc(negations, func(not string) bool {
		rest, negated := strings.CutPrefix(word, not)
		return negated && bookedWords[rest] && !slices.Contains(notNegated, rest)
	})
}

var (
	negations  = strings.Fields("not notyet non no nicht nochnicht niet ikke ej")
	notNegated = strings.Fields("reconciled cleared paid") // a spreadsheet's own marks on booked rows
)

func isMarked(amount string) bool {
	m, _ := splitMoney(amount)
	return m.marked
}

// every reports whether there are values, and all of them pass a test.
func every(values []string, test func(string) bool) bool {
	return len(values) > 0 && !slices.ContainsFunc(values, func(v string) bool { return !test(v) })
}

// categoryColumn returns the column with a spreadsheet's own categories, if there is one. Unless the user has named it,
// it stays among the spare ones, because it may also raise a doubt.
func (t *table) categoryColumn() []int {
	if !t.lacks("category") {
		return t.columns["category"]
	}
	for at, i := range t.spare {
		if h := t.heading(i); h == "category" || h == "kategorie" || h == "categoria" || h == "categorie" {
			return t.spare[at : at+1]
		}
	}
	return nil
}
