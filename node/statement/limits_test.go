package statement_test

import (
	"strings"
	"testing"

	"coop/node/sheet"
	"coop/node/statement"
)

func TestEachFormatNamesItsLimit(t *testing.T) {
	const (
		inCamt     = "<Document><BkToCstmrStmt><Stmt>"
		tooComplex = "statement/too-complex"
	)
	padded := func(start string, size int) string { return start + strings.Repeat(" ", size+1-len(start)) }
	for name, c := range map[string]struct{ text, want string }{
		"nested":      {inCamt + strings.Repeat("<a>", 40) + strings.Repeat("</a>", 40), tooComplex},
		"entries":     {inCamt + strings.Repeat("<Ntry/>", 150_000), tooComplex},
		"attributes":  {"<Document" + strings.Repeat(` a=""`, 1001) + "/>", tooComplex},
		"MT940 lines": {":25:1\n" + strings.Repeat("\n", 600_000), tooComplex},
		"rows":        {"Date,Amount\n" + strings.Repeat("1,2\n", sheet.MaxRows), "statement/many-rows(50000)"},

		// The limit that is named depends on the format, and not on how far it is exceeded.
		"large table":   {padded("Date,Amount\n", sheet.MaxBytes), "statement/large-table(4)"},
		"huge table":    {padded("Date,Amount\n", statement.MaxBytes), "statement/large-table(4)"},
		"huge workbook": {padded("PK\x03\x04[Content_Types].xml", statement.MaxBytes), "statement/large-table(4)"},
		"huge archive":  {padded("PK\x03\x04january.xml", statement.MaxBytes), "statement/too-large(15)"},
		"huge camt":     {padded("\ufeff<?xml", statement.MaxBytes), "statement/too-large(15)"},
		"huge MT940":    {padded(":20:1\n:25:1\n", statement.MaxBytes), "statement/too-large(15)"},
	} {
		if _, err := statement.Read([]byte(c.text), statement.Layout{}); err == nil || err.Error() != c.want {
			t.Errorf("%s: got %v, want %s", name, err, c.want)
		}
	}
}
