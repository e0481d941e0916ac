package statement_test

import (
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/format/sheet"
	"coop/node/format/statement"
)

func TestEachFormatNamesItsLimit(t *testing.T) {
	tier.Long(t)
	const (
		inCamt     = "<Document><BkToCstmrStmt><Stmt>"
		inOFX      = "<OFX><STMTRS>"
		inMT940    = ":25:1\n:60F:C200101EUR0,\n"
		ofxEntry   = "<STMTTRN><DTPOSTED>20200102<TRNAMT>1"
		camtEntry  = "<Ntry><Amt>1</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2020-01-02</Dt></BookgDt>"
		camtEnd    = "</Stmt></BkToCstmrStmt></Document>"
		tooComplex = "statement/too-complex"
		manyRows   = "statement/many-rows(50000)"
	)
	many := func(entry string) string { return strings.Repeat(entry, sheet.MaxRows+1) }
	long := many("a b")
	camtText := "<AddtlNtryInf>" + long + "</AddtlNtryInf>"
	padded := func(start string, size int) string { return start + strings.Repeat(" ", size+1-len(start)) }
	for name, c := range map[string]struct{ text, want string }{
		"nested":      {inCamt + strings.Repeat("<a>", 40) + strings.Repeat("</a>", 40), tooComplex},
		"parts":       {inCamt + strings.Repeat("<Bal/>", 150_000), tooComplex},
		"attributes":  {"<Document" + strings.Repeat(` a=""`, 1001) + "/>", tooComplex},
		"MT940 lines": {":25:1\n" + strings.Repeat("\n", 600_000), tooComplex},
		"rows":        {"Date,Amount\n" + strings.Repeat("1,2\n", sheet.MaxRows), manyRows},

		"OFX entries":   {inOFX + many(ofxEntry) + "</STMTRS></OFX>", manyRows},
		"camt entries":  {inCamt + many(camtEntry+"</Ntry>") + camtEnd, manyRows},
		"MT940 entries": {inMT940 + many(":61:200102C1,N\n") + ":62F:C200102EUR50001,", manyRows},
		"OFX field":     {inOFX + ofxEntry + "<MEMO>" + long + "</STMTRS></OFX>", tooComplex},
		"camt field":    {inCamt + camtEntry + camtText + "</Ntry>" + camtEnd, tooComplex},
		"MT940 field":   {inMT940 + ":61:200102C1,N\n" + many(":86:a b\n") + ":62F:C200102EUR1,", tooComplex},
		"QIF field":     {"!Type:Bank\nD1/13/2020\nT1\nM" + long + "\n^\n", tooComplex},
		"table field":   {"Date,Amount,Text\n2020-01-02,1," + long, tooComplex},

		// The limit that is named depends on the format, and not on how far it is exceeded.
		"large table":   {padded("Date,Amount\n", sheet.MaxBytes), "statement/large-table(4)"},
		"huge table":    {padded("Date,Amount\n", statement.MaxBytes), "statement/large-table(4)"},
		"huge workbook": {padded("PK\x03\x04[Content_Types].xml", statement.MaxBytes), "statement/large-table(4)"},
		"huge archive":  {padded("PK\x03\x04january.xml", statement.MaxBytes), "statement/too-large(15)"},
		"huge camt":     {padded("\ufeff<?xml", statement.MaxBytes), "statement/too-large(15)"},
		"huge QIF":      {padded("\ufeff!Type:Bank\n", statement.MaxBytes), "statement/too-large(15)"},
		"huge MT940":    {padded(":20:1\n:25:1\n", statement.MaxBytes), "statement/too-large(15)"},
	} {
		if _, err := statement.Read([]byte(c.text), statement.Layout{}); err == nil || err.Error() != c.want {
			t.Errorf("%s: got %v, want %s", name, err, c.want)
		}
	}
}
