package statement

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// maxUnknown limits the words that the user is asked about at once.
const maxUnknown = 20

var (
	amountHeading = lazy.Regexp(`amount|betrag|bedrag|import[eo]|montant|^net|^fee|^charge|^debit|^credit`)
	maskedCard    = lazy.Regexp(`^[\d -]*[*xX•]{4}[*xX• -]*\d{4}$`)
	codeOrWord    = lazy.Regexp(`^(\D+|-?\d)$`)
)

// meaning returns what the user said that a word means, or "".
func (t *table) meaning(word string) string { return t.words[foldWord(word)] }

// direction is [signOf] with the user's words.
func (t *table) direction(word string) Amount {
	return cmp.Or(map[string]Amount{"in": 1, "out": -1}[t.meaning(word)], signOf(word))
}

// isSkipped reports whether the bank has not booked a row.
func (t *table) isSkipped(cells []string) bool {
	if t.has("balance") && t.cell(cells, "balance") == "" {
		if mark, _, ok := strings.Cut(t.cell(cells, "text"), ")"); ok && isUnbooked(mark) { // as in "(Pending) Shop"
			return true
		}
	}
	return slices.ContainsFunc([]string{"status", "day", "sign"}, func(role string) bool {
		word := t.cell(cells, role)
		return word != "" && (t.meaning(word) == "skip" || (t.meaning(word) == "" && isUnbooked(word)))
	})
}

// unknownWords returns the directions and statuses that are not understood, with the error for the first.
func (t *table) unknownWords() (words []string, err error) {
	add := func(word string, question error) {
		if word != "" && len(words) < maxUnknown && !slices.Contains(words, word) {
			words, err = append(words, word), cmp.Or(err, question)
		}
	}
	for _, row := range t.dated {
		cells := row.Texts()
		if t.isSkipped(cells) {
			continue
		}
		if word := t.cell(cells, "sign"); t.direction(word) == 0 {
			add(word, reason.New("statement/row-sign", row.Number, word))
		}
		if word := t.cell(cells, "status"); t.meaning(word) == "" && !bookedWords[tabular.Fold(word)] {
			add(word, reason.New("statement/row-status", row.Number, word))
		}
	}
	return words, err
}

// doubt returns a question about what the reading has ignored, or nil. checked says that balances confirm the amounts.
func (t *table) doubt(checked bool) error {
	var card, debits, currencies error
	if t.namesCard() && !t.has("fee") {
		card = t.doubtCard()
	}
	if checked {
		return cmp.Or(t.doubtDay(), card)
	}
	// A cash book calls money received a debit, but then its credits are negative.
	if _, negative := t.countSigns("amount"); negative == 0 || suggests(t.heading(t.amountColumn()), "out") {
		debits = t.doubtDebits()
	}
	if slices.ContainsFunc(t.currencyColumns(), t.mixesCurrencies) {
		currencies = t.doubtCurrency()
	}
	return cmp.Or(t.doubtWidth(), t.doubtDay(), t.doubtAmount(), currencies, t.doubtDirection(), card, debits,
		t.doubtRefunds(), t.doubtAccount())
}

// mixesCurrencies reports whether a column has several currencies, which can only be those of the entries' amounts.
// Beside other amounts, such as the price of a purchase abroad, it may be theirs, and so it may be the payer's.
func (t *table) mixesCurrencies(column int) bool {
	return len(t.values(column)) > 1 && !t.namesParty(column) && !slices.ContainsFunc(t.spare, func(i int) bool {
		return (i == column-1 || i == column+1) && every(t.values(i), isAmount) &&
			!feeHeading().MatchString(t.heading(i))
	})
}

// noteGuesses adds to f the doubts despite which the amounts may well be right as they are written.
func (t *table) noteGuesses(f *File, checked bool) {
	doubts := []error{t.doubtCard(), t.doubtDebits()}
	if !checked {
		doubts = append(doubts, t.doubtCurrency(), t.doubtFee(), t.doubtReversals())
	}
	for _, doubt := range doubts {
		if doubt != nil {
			f.Doubts = append(f.Doubts, reason.Of(doubt))
		}
	}
}

// doubtWidth fails for a row that is longer than the header, in which a separator may have split an amount.
func (t *table) doubtWidth() error {
	for _, row := range t.dated {
		if t.headings != nil && row.Width > 0 && len(row.Cells) > len(t.headings) && !t.layout.numbered() &&
			!strings.ContainsAny(t.amountText(row.Texts()), ".,") {
			return reason.New("statement/row-width", row.Number)
		}
	}
	return nil
}

// differs reports whether a column has a text that a role's column lacks in the same row.
func (t *table) differs(column int, role string) bool {
	return slices.ContainsFunc(t.dated, func(row sheet.Row) bool {
		text := joinText(row.Cell(column).Text)
		return strings.Trim(text, "0.,") != "" && text != t.cell(row.Texts(), role)
	})
}

// doubtDay asks about an unknown column of dates, unless the day comes from a column of booking dates.
func (t *table) doubtDay() error {
	day := t.columns["day"][0]
	if t.layout.chose("day") || bookingDate[t.heading(day)] {
		return nil
	}
	for _, i := range t.spare {
		if !lesserDate[t.heading(i)] && every(t.values(i), tabular.IsDay) && t.differs(i, "day") {
			return reason.New("table/which-column", "day", []string{t.title(day), t.title(i)})
		}
	}
	return nil
}

// doubtAmount asks about an unknown column of amounts, which may be a fee or what was really booked.
func (t *table) doubtAmount() error {
	if t.isNet || t.layout.chose("amount") || !t.has("amount") {
		return nil
	}
	for _, i := range t.spare {
		heading, values := t.heading(i), t.values(i)
		known := foreignHeading().MatchString(heading) || currencyWord().MatchString(heading) || partHeadings[heading]
		isMoney := amountHeading().MatchString(heading) || slices.ContainsFunc(values, hasDecimals)
		if !known && isMoney && every(values, isAmount) && t.differs(i, "amount") && !t.includesFee(i) {
			return reason.New("table/which-column", "amount", []string{t.title(t.columns["amount"][0]), t.title(i)})
		}
	}
	return nil
}

// doubtCurrency asks about a column with several currencies, which may be those of the amounts.
func (t *table) doubtCurrency() error {
	for _, i := range t.currencyColumns() {
		if len(t.values(i)) > 1 && !t.oneBalance {
			return reason.New("statement/which-currency", t.title(i))
		}
	}
	return nil
}

// doubtFee asks about a column of fees beside amounts that the user has named, unless a balance follows from those.
// [table.doubtAmount] covers the amounts that were detected.
func (t *table) doubtFee() error {
	named := t.layout.chose("amount") || t.layout.chose("in") || t.layout.chose("out")
	if !named || !t.lacks("fee") || t.isNet || netHeadings[t.heading(t.amountColumn())] ||
		(t.has("balance") && len(t.values(t.columns["balance"][0])) > 1) {
		return nil
	}
	return t.askAboutFees()
}

// askAboutFees returns the question about a column of fees that has no role, or nil.
func (t *table) askAboutFees() error {
	for _, i := range t.spare {
		if feeHeading().MatchString(t.heading(i)) && every(t.values(i), isAmount) && t.differs(i, "fee") &&
			t.lacks("fee") && !t.isNet && !t.includesFee(i) {
			return reason.New("statement/which-fee", t.title(i))
		}
	}
	return nil
}

// includesFee reports whether a column says how much of each payment out was a fee. Money in that includes a fee
// remains in doubt, because less may have arrived.
func (t *table) includesFee(column int) bool {
	heading := t.heading(column)
	if !feeHeading().MatchString(heading) || !includedFee().MatchString(heading) || t.layout.Signs == "flip" {
		return false
	}
	return !slices.ContainsFunc(t.dated, func(row sheet.Row) bool {
		m, _ := splitMoney(t.cell(row.Texts(), "amount"))
		return !m.negative && !t.isNonzero(row, "out") && strings.ContainsAny(row.Cell(column).Text, "123456789")
	})
}

// trustsSigns reports whether only the sign of each amount gives its direction, and the user has not confirmed that.
func (t *table) trustsSigns() bool {
	unanswered := t.layout.Signs == "" || (t.layout.Signs == "ignore" && !t.marksCredits)
	return t.has("amount") && !t.has("sign") && unanswered
}

// doubtDirection asks about a column that may give the direction of amounts that all have one sign.
func (t *table) doubtDirection() error {
	positive, negative := t.countSigns("amount")
	if !t.trustsSigns() || t.layout.chose("sign") || t.isNet || (positive > 0 && negative > 0) {
		return nil
	}
	if t.marksCredits {
		return reason.New("statement/positive-debits")
	}
	for _, i := range slices.Concat(t.spare, t.columns["text"], t.columns["name"]) {
		values := t.values(i)
		if slices.Contains(t.columns["name"], i) && !areDirections(values) { // DB is also a railway
			continue
		}
		sortsRows := slices.Contains(t.spare, i) && every(values, codeOrWord().MatchString) &&
			(len(values) == 2 || (len(values) > 2 && negative == 0 && !every(values, isAmount)))
		if sortsRows || (negative == 0 && slices.ContainsFunc(values, isDebit)) {
			return reason.New("statement/direction", t.title(i))
		}
	}
	return nil
}

// doubtCard asks about the statement of a card with mostly positive amounts, which are usually purchases.
func (t *table) doubtCard() error {
	isCard := t.namesCard() || slices.ContainsFunc(t.spare, t.hasCardNumbers)
	// A payment service lists its customers' cards, and its own fees.
	isService := t.isNet || (t.has("fee") && suggests(t.heading(t.columns["fee"][0]), "fee"))
	if !isCard || !t.trustsSigns() || isService {
		return nil
	}
	if positive, negative := t.countSigns("amount"); positive >= negative {
		return reason.New("statement/signs")
	}
	return nil
}

// namesCard reports whether a heading or a title mentions a card.
func (t *table) namesCard() bool {
	inTitle := func(row sheet.Row) bool { return cardTitle().MatchString(tabular.Fold(joinText(row.Texts()...))) }
	return slices.ContainsFunc(t.headings, cardHeading().MatchString) || slices.ContainsFunc(t.preamble, inTitle)
}

// hasCardNumbers reports whether a column has a masked card number in every row.
func (t *table) hasCardNumbers(column int) bool {
	return !slices.ContainsFunc(t.dated, func(row sheet.Row) bool {
		return !maskedCard().MatchString(row.Cell(column).Text)
	})
}

// doubtDebits asks about amounts that are mostly positive in the rows that have a debit.
func (t *table) doubtDebits() error {
	for i, heading := range t.headings {
		if !t.trustsSigns() || !suggests(heading, "out") {
			continue
		}
		isNonzero := func(text string) bool { return isAmount(text) && strings.ContainsAny(text, "123456789") }
		if positive, negative := t.countSignsBeside(i, isNonzero); positive > 0 && positive >= negative {
			return reason.New("statement/debit-column", t.title(i))
		}
	}
	return nil
}

// doubtRefunds asks if it is not evident which amounts in a column of credits, debits or fees are refunds.
func (t *table) doubtRefunds() error {
	for _, role := range []string{"in", "out", "fee"} {
		positive, negative := t.countSigns(role)
		if t.layout.Signs == "" && negative > 0 && (negative == positive || (role == "in" && negative > positive)) {
			return reason.New("statement/refunds", t.title(t.columns[role][0]))
		}
	}
	return nil
}

// doubtAccount asks about a column that may divide the rows among several of the co-op's accounts.
func (t *table) doubtAccount() error {
	for _, i := range t.spare {
		if t.lacks("account") && accountHeading().MatchString(t.heading(i)) && len(t.values(i)) > 1 {
			return reason.New("statement/accounts", t.title(i))
		}
	}
	return nil
}

// doubtSkipped asks about the status of a skipped row that has a balance. PayPal counts some pending payments.
func (t *table) doubtSkipped(f *File) error {
	for _, row := range t.dated {
		if word := t.cell(row.Texts(), "status"); isUnbooked(word) && t.meaning(word) == "" &&
			t.isNonzero(row, "balance") {
			f.Unknown = []string{word}
			return reason.New("statement/row-status", row.Number, word)
		}
	}
	return nil
}

// checkCurrencies fails if only some entries name a known currency. The others would form an account of their own.
func (t *table) checkCurrencies() error {
	var known string
	var unknown *sheet.Row
	for i, row := range t.dated {
		cells := row.Texts()
		if code := t.currencyIn(cells); code != "" {
			known = code
		} else if unknown == nil && !t.isSkipped(cells) && t.amountText(cells) != "" &&
			t.cell(cells, "currency")+t.cell(cells, "account") != "" {
			unknown = &t.dated[i]
		}
	}
	if known == "" || unknown == nil {
		return nil
	}
	return reason.New("statement/row-currency", unknown.Number, t.cell(unknown.Texts(), "currency"))
}
