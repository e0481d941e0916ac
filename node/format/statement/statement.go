// Package statement reads bank statements: ISO 20022 camt.052 to camt.054, SWIFT MT940, OFX, QIF, and the
// tables that online banking exports.
//
// [Read] detects the format and returns booked entries only. It refuses a file whose entries do not
// add up to the balances that the file states. If a table can be read in several ways, the error says
// which field of [Layout] decides. The package does no I/O.
//
// A statement holds account numbers, names and free text. Callers must keep those out of shared records.
package statement

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"coop/crdt/reason"
)

// The formats of a [File].
const (
	FormatCamt  = "camt"
	FormatMT940 = "mt940"
	FormatTable = "csv"
	FormatOFX   = "ofx"
	FormatQIF   = "qif"
)

// File is the content of a statement file.
type File struct {
	Format     string
	Statements []Statement // one for each account and currency, in the order of the file
	Encoding   string      // the encoding that was chosen or assumed; empty if the file revealed its own
	Pending    int         // entries that were skipped because the bank has not booked them
	Header     []string    // a table's header row, or else its first entry; for OFX and QIF, the format

	Columns map[string]string // the heading that was read for each role of a table
	Sheets  []string          // the sheets that have dates, if there are several
	Unknown []string          // the words that [Layout.Words] has to explain

	// Doubts are the questions whose likelier answer was assumed. The user should see them before anything is booked.
	Doubts []*reason.Reason

	// MentionedIBAN is the first IBAN above a table's header, or else the account number with which all its rows begin.
	// It is usually that of its account.
	MentionedIBAN string

	notification bool // whether it is camt.054
}

// Statement is the part of a file that covers one account.
type Statement struct {
	Account  string   // the IBAN or account number, or "" if the file names none
	Currency string   // the ISO 4217 code, or "" if the file names none
	Symbol   string   // a symbol beside its amounts that several currencies share; see [Statement.CanBeIn]
	Opening  *Balance // nil if the file states none
	Closing  *Balance // nil if the file states none
	Lines    []Line   // by booking day
}

// Balance is an account's balance on a day.
type Balance struct {
	Day    time.Time // midnight UTC
	Amount Amount
}

// Line is one booked entry. A batch booking is one line, unless its details add up to it.
type Line struct {
	Day       time.Time // the booking day, at midnight UTC
	Amount    Amount    // positive for money received; never zero
	Name      string    // the sender or payee
	Account   string    // the IBAN or account number of the sender or payee
	Reference string    // the structured creditor reference
	Text      string
	Category  string // the word in a table's column of categories
	extra     string // other fields, in which a bank may have put a reference
	Batch     Amount // the total of the batch booking that the line is a part of, or 0
	ID        string // the bank's identifier of the entry, which only OFX gives, as FITID
	Fee       Amount // what was withheld from money in, or added to money out, if a table says so
	former    former
}

// Read reads a statement file. The layout may be zero, and only its encoding applies to camt and MT940. If the file
// needs a layout, the result has everything but its statements despite the error.
func Read(data []byte, layout Layout) (File, error) {
	switch {
	case bytes.HasPrefix(data, []byte("%PDF")):
		return File{}, reason.New("statement/pdf")
	case len(data) > MaxBytes:
		return File{}, TooLarge(data)
	}
	f, err := readAny(data, layout)
	if err = cmp.Or(err, f.checkLimits()); err != nil {
		f.Statements = nil
		return f, err
	}
	for _, s := range f.Statements {
		if err := s.checkTotals(); err != nil {
			f.Statements = nil
			return f, err
		}
	}
	if f.Statements = merge(f.Statements); len(f.Statements) == 0 {
		return File{}, reason.New("statement/empty")
	}
	return f, nil
}

// flip reverses the signs of all amounts and balances.
func (s *Statement) flip() {
	for i := range s.Lines {
		s.Lines[i].Amount *= -1
	}
	for _, b := range []*Balance{s.Opening, s.Closing} {
		if b != nil {
			b.Amount *= -1
		}
	}
}

// checkTotals fails if the lines do not lead from the opening to the closing balance.
func (s Statement) checkTotals() error {
	var sum Amount
	for _, l := range s.Lines {
		if sum += l.Amount; sum > maxAmount || sum < -maxAmount {
			return reason.New("statement/sum-too-large")
		}
	}
	if s.Opening == nil || s.Closing == nil || s.Opening.Amount+sum == s.Closing.Amount {
		return nil
	}
	return reason.New("statement/totals", s.Closing.Day.Format(time.DateOnly), s.Opening.Amount.String(),
		sum.String(), (s.Opening.Amount + sum).String(), s.Closing.Amount.String())
}

// merge joins the statements of each account and drops lines without an amount. A statement that
// the file repeats counts once.
func merge(all []Statement) (merged []Statement) {
	type account struct{ number, currency string }
	type span struct {
		account
		opening, closing Balance
	}
	var order []account
	parts := map[account][]Statement{}
	seen := map[span][]Line{}
	for _, s := range all {
		k := account{s.Account, s.Currency}
		if s.Opening != nil && s.Closing != nil {
			at := span{k, *s.Opening, *s.Closing}
			if lines, ok := seen[at]; ok && slices.Equal(lines, s.Lines) {
				continue
			}
			seen[at] = s.Lines
		}
		if parts[k] == nil {
			order = append(order, k)
		}
		parts[k] = append(parts[k], s)
	}
	for _, k := range order {
		merged = append(merged, join(parts[k]))
	}
	return merged
}

// join concatenates consecutive statements of one account.
func join(parts []Statement) Statement {
	slices.SortStableFunc(parts, func(a, b Statement) int { return a.lastDay().Compare(b.lastDay()) })
	s, last := parts[0], parts[len(parts)-1]
	s.Closing = last.Closing
	for _, p := range parts[1:] {
		s.Lines = append(s.Lines, p.Lines...)
	}
	s.Lines = slices.DeleteFunc(s.Lines, func(l Line) bool { return l.Amount == 0 })
	slices.SortStableFunc(s.Lines, func(a, b Line) int { return a.Day.Compare(b.Day) })
	// A closing balance includes every line, even one that the bank dates later.
	if n := len(s.Lines); s.Closing != nil && n > 0 && s.Lines[n-1].Day.After(s.Closing.Day) {
		s.Closing = &Balance{Day: s.Lines[n-1].Day, Amount: s.Closing.Amount}
	}
	return s
}

// lastDay returns the day of the closing balance, or else of the last line.
func (s Statement) lastDay() time.Time {
	switch {
	case s.Closing != nil:
		return s.Closing.Day
	case len(s.Lines) > 0:
		return s.Lines[len(s.Lines)-1].Day
	}
	return time.Time{}
}

// joinText joins texts with single spaces.
func joinText(texts ...string) string {
	all := strings.TrimSpace(strings.Join(texts, " "))
	isOtherSpace := func(r rune) bool { return r != ' ' && unicode.IsSpace(r) }
	if !strings.Contains(all, "  ") && !strings.ContainsFunc(all, isOtherSpace) {
		return all
	}
	var b strings.Builder
	b.Grow(len(all))
	for word := range strings.FieldsSeq(all) {
		if b.Len() > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(word)
	}
	return b.String()
}

// first returns the first text that is not blank, with single spaces.
func first(texts ...string) (text string) {
	for _, t := range texts {
		text = cmp.Or(text, joinText(t))
	}
	return text
}
