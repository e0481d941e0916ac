package books

import (
	"bytes"
	"fmt"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/format/sheet"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// statementCSV writes a statement for the spreadsheets of the user's language, which expect semicolons between fields
// where the decimal separator is a comma.
func statementCSV(v kit.Translator, s booksapi.StatementResponse) []byte {
	var out bytes.Buffer
	_ = sheet.WriteCSV(&out, s.Rows(), v.WritesDecimalComma()) // a buffer cannot fail
	return out.Bytes()
}

// statementJournal writes a statement as an hledger journal that opens on the day from. Its account names match those
// of the documented import rules for the ledger. Unconfirmed transactions are marked as pending.
func statementJournal(s booksapi.StatementResponse, from time.Time) []byte {
	var out bytes.Buffer
	entry := func(at time.Time, mark, id, description, other, change string, refunds *record.ID) {
		day := at.Local().Format(time.DateOnly)
		description = strings.ReplaceAll(text.Line(description), ";", ",") // a semicolon starts a comment
		if refunds != nil {
			description += "  ; refunds:" + refunds.String()
		}
		fmt.Fprintf(&out, "\n%s %s (%s) %s\n    members:%s  %s \"%s\"\n    %s\n",
			day, mark, id, description, s.Who.Name, change, s.Unit, other)
	}
	out.WriteString("decimal-mark .\n")
	if kit.IsNonzero(s.Before) {
		entry(from, "*", "before", "balance before", "equity:before", s.Before, nil)
	}
	for _, m := range s.Movements {
		mark, description := "*", m.Purpose+m.Note
		if !m.Committed {
			mark = "!"
		}
		if m.Purpose != "" && m.Note != "" {
			description = m.Purpose + ": " + m.Note
		}
		entry(m.Date(), mark, m.ID.String(), description, "members:"+m.Other.Name, m.Change, m.Reverses)
	}
	return out.Bytes()
}
