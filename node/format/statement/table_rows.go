package statement

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// maxLabelLen is the length of the longest cell that can label a balance or a total.
const maxLabelLen = 50

// readRows adds a statement to f for each account and currency in the table.
func (t *table) readRows(f *File) error {
	accounts, err := t.collectRows(f)
	if err = cmp.Or(err, t.checkCurrencies()); err != nil {
		return err
	}
	checked := true
	t.oneBalance = true
	for _, key := range slices.Sorted(maps.Keys(accounts)) {
		s, err := accounts[key].statement()
		if err != nil { // the answer to a question may make the balances add up
			return cmp.Or(t.doubtSkipped(f), t.doubtDirection(), t.doubtAmount(), t.doubtAccount(),
				t.askAboutFees(), err)
		}
		if accounts[key].assumedZero {
			f.Doubts = append(f.Doubts, reason.New("statement/assumed-zero"))
		}
		if t.layout.Signs == "flip" {
			s.flip()
		}
		f.Statements, checked = append(f.Statements, s), checked && accounts[key].isChecked()
		t.oneBalance = t.oneBalance && accounts[key].hasRunningBalance()
	}
	t.noteGuesses(f, checked)
	return t.doubt(checked)
}

// collectRows divides the rows by account and currency. A row that names neither belongs to the one above it.
func (t *table) collectRows(f *File) (map[string]*account, error) {
	accounts, current := map[string]*account{}, &account{}
	for _, row := range t.rows {
		cells, dated := row.Texts(), t.isDated(row)
		if slices.Equal(cells, t.header) && !dated {
			continue
		}
		if t.isSkipped(cells) || (len(accounts) == 0 && t.unbookedDate(row) >= 0) {
			f.Pending++
			continue
		}
		number, currency := NormalizeAccount(t.cell(cells, "account")), t.currencyIn(cells)
		switch key := number + "\x00" + currency; {
		case !dated:
		case accounts[key] != nil:
			current = accounts[key]
		case current == accounts["\x00"]: // the rows so far named neither
			delete(accounts, "\x00")
			fallthrough
		case number+currency != "" || len(accounts) == 0:
			if len(accounts) > 0 {
				current = &account{}
			}
			current.Account, accounts[key] = number, current
			if err := current.setCurrency(currency); err != nil {
				return nil, err
			}
		}
		if err := t.readRow(row, current, f); err != nil {
			return nil, err
		}
	}
	return accounts, nil
}

func (t *table) currencyIn(cells []string) string {
	return cmp.Or(t.currency, tabular.CurrencyOf(strings.ToUpper(t.cell(cells, "currency"))))
}

func (t *table) amountText(cells []string) string {
	return t.cell(cells, "amount") + t.cell(cells, "in") + t.cell(cells, "out")
}

// unbookedDate returns the column with the date of a payment that has no booking date yet, or else -1.
func (t *table) unbookedDate(row sheet.Row) int {
	day := t.columns["day"][0]
	if !bookingDate[t.heading(day)] || joinText(row.Cell(day).Text) != "" {
		return -1
	}
	return slices.IndexFunc(row.Texts()[:min(day, len(row.Cells))], tabular.IsDay)
}

// kindOf returns what a row is, and the label that says so. A dated row with a sender is an entry, whatever its
// text says.
func (t *table) kindOf(cells []string, dated bool) (rowKind, string) {
	sender := t.cell(cells, "name") + t.cell(cells, "iban")
	for _, cell := range cells {
		if len(cell) > maxLabelLen {
			continue
		}
		label := joinText(cell)
		kind := rowLabels[tabular.Fold(label)]
		if kind != entryRow && (!dated || sender == "" || sender == label) && t.meaning(label) != "booked" {
			return kind, label
		}
	}
	return entryRow, ""
}

// readRow adds an entry or a balance to a. It skips totals, notes and the parts of a batch.
func (t *table) readRow(row sheet.Row, a *account, f *File) error {
	cells := row.Texts()
	day, dated := tabular.ParseDay(t.cell(cells, "day"), t.dateOrder)
	kind, label := t.kindOf(cells, dated)
	footer := t.footerLabel(row)
	isCaption := footer != "" && kind == entryRow && footer == t.amountText(cells) && t.cell(cells, "day") == ""
	if t.isFiller(row, kind, label) || (footer != "" && t.meaning(footer) == "skip") || isCaption {
		return nil
	}
	sum, given, wrongAmount := t.amountOf(row, a, kind)
	balance, hasBalance, wrongBalance := t.number(row, "balance", a)
	if err := cmp.Or(wrongAmount, wrongBalance); err != nil {
		return err
	}
	e := entry{row: row.Number, Line: t.describe(row, sum)}
	e.Day, e.Amount = day, sum
	if hasBalance {
		e.balance = &balance
	}
	stated := cmp.Or(e.balance, &sum)
	switch {
	case !given && !hasBalance && (kind != entryRow || !t.isDated(row)):
	case kind == openingRow:
		a.setOpening(Balance{day, *stated})
	case kind == closingRow:
		a.setClosing(Balance{day, *stated})
		a.closesOnEitherSide = !hasBalance && !t.has("amount")
	case !dated && t.unbookedDate(row) >= 0:
		return reason.New("statement/row-unbooked", row.Number)
	case !dated && isWord(t.cell(cells, "day")): // it may mean "pending"
		footer = t.cell(cells, "day")
		fallthrough
	case !dated && footer != "":
		f.Unknown = []string{footer}
		return reason.New("statement/row-undated", row.Number, footer)
	case !dated:
		return reason.New("statement/row-date", row.Number, t.cell(cells, "day"))
	case kind == entryRow || (given && hasBalance && sum != balance):
		e.former, e.Fee = t.formerReading(row, e.Line), t.withheldFee(row, a, sum)
		e.blank = !given && (!hasBalance || e.Name+e.Account+e.Text != "")
		a.entries = append(a.entries, e)
	case kind == balanceRow || !given:
		a.entries = append(a.entries, entry{Line: Line{Day: day}, row: row.Number, balance: stated})
	default: // Total is also a filling station
		f.Unknown = []string{label}
		return reason.New("statement/row-label", row.Number, label)
	}
	return nil
}

// footerLabel returns the first words of a row below the last entry, or "". The user can have it skipped, since they
// may mean "total" in any language.
func (t *table) footerLabel(row sheet.Row) string {
	if len(t.dated) == 0 || row.Number <= t.dated[len(t.dated)-1].Number || t.isMisdated(row) {
		return ""
	}
	for _, cell := range row.Texts() {
		if len(cell) <= maxLabelLen && tabular.Fold(cell) != "" && !isAmount(cell) {
			return joinText(cell)
		}
	}
	return ""
}

func isWord(cell string) bool {
	return len(cell) <= maxLabelLen && tabular.Fold(cell) != "" && !strings.ContainsAny(cell, "0123456789")
}

// isFiller reports whether a row is neither an entry nor a balance whose place is known. An undated row with
// both a debit and a credit has the totals.
func (t *table) isFiller(row sheet.Row, kind rowKind, label string) bool {
	empty := t.amountText(row.Texts()) == ""
	switch {
	case label != "" && t.meaning(label) == "skip", t.has("sign") && tabular.Fold(label) == "turnover":
		return true
	case kind == openingRow || kind == closingRow:
		return false
	case !t.isDated(row):
		return kind != entryRow || empty || (t.isNonzero(row, "in") && t.isNonzero(row, "out"))
	}
	return empty && slices.ContainsFunc(t.spare, func(i int) bool {
		return partHeadings[t.heading(i)] && isAmount(row.Cell(i).Text)
	})
}

func (t *table) isNonzero(row sheet.Row, role string) bool {
	return strings.ContainsAny(t.cell(row.Texts(), role), "123456789")
}

// setOpening keeps the earliest opening balance, because each page of a statement may have one.
func (a *account) setOpening(b Balance) {
	if a.Opening == nil || b.Day.Before(a.Opening.Day) {
		a.Opening = &b
	}
}

// setClosing keeps the latest closing balance.
func (a *account) setClosing(b Balance) {
	if a.Closing == nil || b.Day.IsZero() || !b.Day.Before(a.Closing.Day) {
		a.Closing = &b
	}
}

// describe returns the texts of a row with an amount.
func (t *table) describe(row sheet.Row, sum Amount) Line {
	cells, party := row.Texts(), t.columns["name"]
	if len(party) == 2 && (sum < 0) != (t.layout.Signs == "flip") {
		party = party[1:]
	}
	return Line{Name: joinCells(cells, party[:min(1, len(party))]), Account: NormalizeAccount(t.cell(cells, "iban")),
		Text: t.cell(cells, "text"), extra: joinCells(cells, t.spare), Category: joinCells(cells, t.categoryColumn())}
}

// withheldFee returns the fee that was taken from money in, or added to money out. An unreadable one changes no amount.
func (t *table) withheldFee(row sheet.Row, a *account, sum Amount) Amount {
	if t.layout.Signs == "flip" || (t.isAfterFees && sum > 0) {
		return 0
	}
	if t.fees == nil {
		fee, _, _ := t.number(row, "fee", a)
		return max(t.unsigned(fee, "fee"), 0)
	}
	fee, _, _ := t.numberIn(row, t.fees[0], &account{})
	return max(fee, -fee)
}

// amountOf returns a row's signed amount, less its fee. given is false if its cells are empty.
func (t *table) amountOf(row sheet.Row, a *account, kind rowKind) (sum Amount, given bool, err error) {
	fee, _, err := t.number(row, "fee", a)
	fee = t.unsigned(fee, "fee")
	if t.layout.Signs == "flip" {
		fee = -fee // it stays a cost when the sum is flipped
	}
	if !t.has("amount") {
		in, hasIn, errIn := t.number(row, "in", a)
		out, hasOut, errOut := t.number(row, "out", a)
		return t.unsigned(in, "in") - t.unsigned(out, "out") - fee, hasIn || hasOut, cmp.Or(errIn, errOut, err)
	}
	sum, given, wrong := t.number(row, "amount", a)
	if err = cmp.Or(wrong, err); err != nil || !given {
		return 0, false, err
	}
	if mark := t.cell(row.Texts(), "sign"); t.direction(mark) != 0 {
		sum = t.directed(sum, t.direction(mark))
	} else if t.has("sign") && kind == entryRow {
		return 0, false, reason.New("statement/row-sign", row.Number, mark)
	} else if t.marksCredits && t.layout.Signs == "ignore" && !isMarked(t.cell(row.Texts(), "amount")) {
		sum = -sum
	}
	if t.isAfterFees && (sum > 0) != (t.layout.Signs == "flip") {
		fee = 0
	}
	return sum - fee, true, nil
}

// unsigned returns a credit, a debit or a fee as a positive amount, and the refund of one as a negative amount.
func (t *table) unsigned(n Amount, role string) Amount {
	if t.layout.Signs == "ignore" {
		return max(n, -n)
	}
	return n * cmp.Or(t.usualSign[role], 1)
}

// number parses the amount in one cell. given is false if the cell is empty.
func (t *table) number(row sheet.Row, role string, a *account) (n Amount, given bool, err error) {
	if !t.has(role) {
		return 0, false, nil
	}
	return t.numberIn(row, t.columns[role][0], a)
}

// numberIn is like [table.number], for a column.
func (t *table) numberIn(row sheet.Row, column int, a *account) (n Amount, given bool, err error) {
	cell, marks := row.Cell(column), t.marks
	text := joinText(cell.Text, strings.Trim(cell.Unit, "()+- "))
	if text == "" || text == "-" {
		return 0, false, nil
	}
	if cell.Kind == sheet.KindNumber {
		marks = amount.Point
	}
	m, ok := splitMoney(text)
	n, err = m.value(marks)
	if _, unclear := errors.AsType[*amount.Unclear](err); ok && unclear {
		return 0, false, reason.New("statement/decimal", row.Number, text)
	}
	if !ok || err != nil {
		return 0, false, reason.New("statement/row-amount", row.Number, text)
	}
	return n, true, a.setCurrency(m.currency)
}
