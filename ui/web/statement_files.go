package web

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"strconv"
	"strings"
	"time"

	"coop/crdt/listing"
	"coop/crdt/text"
	"coop/ui/api"
)

// statementCSV writes a statement for the spreadsheets of the user's language, which expect semicolons between fields
// where the decimal separator is a comma. Scripts rely on the header, so it is not translated.
func (v voice) statementCSV(s api.StatementA) []byte {
	out, number := bytes.NewBufferString("\ufeff"), v.language.Number // Excel needs the mark to read UTF-8
	w := csv.NewWriter(out)
	if strings.Contains(number("0.5"), ",") {
		w.Comma = ';'
	}
	rows := [][]string{{"day", "with", "change", "balance", "unit", "note", "final", "id", "purpose"}}
	for _, m := range s.Movements {
		rows = append(rows, []string{m.Time.Local().Format(time.DateOnly), listing.Guard(m.Other.Name),
			number(m.Change), number(m.Balance), s.Unit, guardFormulas(m.Note), strconv.FormatBool(m.Minuted),
			m.ID.String(), guardFormulas(m.Purpose)})
	}
	_ = w.WriteAll(rows) // writing to a buffer cannot fail
	return out.Bytes()
}

// guardFormulas keeps a spreadsheet from running a user's text as a formula, even if it splits the field at commas.
func guardFormulas(field string) string {
	cells := strings.Split(field, ",")
	for i, cell := range cells {
		cells[i] = listing.Guard(cell)
	}
	return strings.Join(cells, ",")
}

// statementJournal writes a statement as an hledger journal that opens on the day from. Its account names match those
// of the documented import rules for the ledger. Unconfirmed transactions are marked as pending.
func statementJournal(s api.StatementA, from time.Time) []byte {
	var out bytes.Buffer
	entry := func(at time.Time, mark, id, description, other, change string) {
		day := at.Local().Format(time.DateOnly)
		description = strings.ReplaceAll(text.Line(description), ";", ",") // a semicolon starts a comment
		fmt.Fprintf(&out, "\n%s %s (%s) %s\n    members:%s  %s \"%s\"\n    %s\n",
			day, mark, id, description, s.Who.Name, change, s.Unit, other)
	}
	out.WriteString("decimal-mark .\n")
	if some(s.Before) {
		entry(from, "*", "before", "balance before", "equity:before", s.Before)
	}
	for _, m := range s.Movements {
		mark, description := "*", m.Purpose+m.Note
		if !m.Minuted {
			mark = "!"
		}
		if m.Purpose != "" && m.Note != "" {
			description = m.Purpose + ": " + m.Note
		}
		entry(m.Time, mark, m.ID.String(), description, "members:"+m.Other.Name, m.Change)
	}
	return out.Bytes()
}
