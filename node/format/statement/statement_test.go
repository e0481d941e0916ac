package statement_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/node/format/statement"
)

func load(t testing.TB, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// summary lists each statement's days and amounts, and its closing balance.
func summary(f statement.File) string {
	var parts []string
	for _, s := range f.Statements {
		for _, l := range s.Lines {
			parts = append(parts, l.Day.Format(time.DateOnly)+" "+l.Amount.String())
		}
		if s.Closing != nil {
			parts = append(parts, "= "+s.Closing.Amount.String())
		}
	}
	return strings.Join(parts, "; ")
}

func read(t *testing.T, text string, layout statement.Layout) statement.File {
	t.Helper()
	f, err := statement.Read([]byte(text), layout)
	if err != nil {
		t.Fatalf("%v in:\n%s", err, text)
	}
	return f
}

const january = "2026-01-02 50.00; 2026-01-15 -1234.56; 2026-01-30 -4.90; = 810.54"

var samples = []string{"january.xml", "january.sta", "january.csv", "january.ofx"}

func TestFormatsAgree(t *testing.T) {
	for _, name := range samples {
		text := load(t, name)
		windows, oldMac := "\ufeff"+strings.ReplaceAll(text, "\n", "\r\n"), strings.ReplaceAll(text, "\n", "\r")
		for _, text := range []string{text, windows, oldMac} {
			f := read(t, text, statement.Layout{})
			s := f.Statements[0]
			got := fmt.Sprintln(summary(f), s.Account, s.Currency, s.Opening.Amount, s.Lines[0].Name, s.Lines[0].Account,
				s.Lines[0].References(12), s.Lines[1].Name)
			want := fmt.Sprintln(january, "DE89370400440532013000 EUR 2000.00 Bo Lindström DE02120300000000202051",
				"[ABCDEFGH2345] Mühle Nord")
			if got != want {
				t.Errorf("%s:\n got %swant %s", name, got, want)
			}
		}
	}
}

func TestMT940EntriesGiveDayAndSignedAmount(t *testing.T) {
	for entry, want := range map[string]string{
		"2512310102C5,NTRFNONREF":           "2026-01-02 5.00",
		"2601021231C5,00NTRFNONREF":         "2025-12-31 5.00",
		"260102    CR5,0NTRFNONREF":         "2026-01-02 5.00",
		"260102RD00005,00NTRFNONREF":        "2026-01-02 5.00",
		"260230C5,NTRFNONREF":               "2026-02-28 5.00",
		"260102RCR5,NMSC\n:61:260102C10,N1": "2026-01-02 -5.00; 2026-01-02 10.00",
	} {
		text := "{1:F01X}{4:\n:20:X\n:25:1\n:60F:D251230EUR1,\n:61:" + entry + "\n:86:at 12\n:30:00\n:62F:C260301EUR4,\n-}"
		if got := summary(read(t, text, statement.Layout{})); got != want+"; = 4.00" {
			t.Errorf("%s: got %s, want %s", entry, got, want)
		}
	}
}

func TestBankTableLayoutsReadAlike(t *testing.T) {
	const want = "2026-01-13 1200.50; 2026-01-14 -3.00"
	for _, text := range []string{
		"Date,Amount\n2026-01-13,\"1,200.50\"\n2026-01-14 09:30:00,(3.00)\n,\nTotal,1197.50\n",
		"My bank\nAccount;1\n\nBuchungstag;Soll;Haben\n14.01.26;3,00;\n13.01.26;;1.200,50\n",
		"Datum;Af Bij;Bedrag (EUR)\n20260113;Bij;1200,50\n20260114;Af;3,00\n",
		"Posting Date\tDebit\tCredit\n01/13/2026\t\t$1,200.50\n01/14/2026\t-$3.00\t\nPending\t9.00\t\n",
		"Fecha;Importe\n13 ene 2026;+1.200,50 €\n14 ene 2026;3,00- €\n",
		"Date,Amount,Fee,State\n13/01/2026,1201.00,0.50,COMPLETED\n14/01/2026,-3,0,COMPLETED\n,-8,0,PENDING\n",
	} {
		if got := summary(read(t, text, statement.Layout{})); got != want {
			t.Errorf("got %s for:\n%s", got, text)
		}
	}
	layout := statement.Layout{Columns: map[string]string{"day": "1", "amount": "3"}, Dates: "mdy", Decimal: "comma"}
	for _, header := range []string{"", "A title;of;the file\nWhen;What;How much\n"} {
		if got := summary(read(t, header+"01/02/2026;x;1.250\n", layout)); got != "2026-01-02 1250.00" {
			t.Errorf("with a layout and the header %q, got %s", header, got)
		}
	}
}

func TestArchiveCountsARepeatedStatementOnce(t *testing.T) {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range []string{"1.xml", "copy/1.xml"} {
		f, _ := w.Create(name)
		fmt.Fprint(f, load(t, "january.xml"))
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if got := summary(read(t, b.String(), statement.Layout{})); got != january {
		t.Error(got)
	}
}

func TestInconsistentStatementsAreRefused(t *testing.T) {
	xml, sta, csv := load(t, "january.xml"), load(t, "january.sta"), load(t, "january.csv")
	for _, c := range []struct{ code, text string }{
		{"statement/totals", strings.Replace(xml, "4.90", "4.91", 1)},
		{"statement/totals", strings.Replace(sta, "4,90", "4,91", 1)},
		{"statement/totals", "Date,Text,Amount\n,Opening balance,1.00\n2026-01-02,x,2.00\n,Closing balance,4.00\n"},
		{"statement/running-balance", strings.Replace(csv, "-4,90", "-4,91", 1)},
		{"statement/xml", xml[:len(xml)/2]},
		{"statement/entry", strings.Replace(xml, "4.90", "4,90", 1)},
		{"statement/currencies", strings.Replace(xml, `"EUR">4.90`, `"USD">4.90`, 1)},
		{"statement/incomplete", sta[:strings.Index(sta, ":62F:")]},
		{"statement/line", strings.Replace(sta, "4,90", "4,9,0", 1)},
		{"statement/notification", ":20:1\n:25:1\n:34F:EUR0,\n"},
		{"statement/format", "<html></html>"},
		{"statement/pdf", "%PDF-1.7"},
		{"statement/empty", " \n"},
		{"statement/columns", "2026-01-02;x;1,00\n"},
		{"statement/date-order", "Date,Amount\n01/02/2026,1.00\n"},
		{"statement/decimal", "Date,Amount\n2026-01-02,1.250\n"},
		{"statement/row-date", "Date,Amount\n2026-01-02,1.00\n2026-02-31,2.00\n"},
		{"statement/row-amount", "Date,Amount\n2026-01-02,1.00\n2026-01-03,n/a\n"},
		{"statement/row-amount", "Date,IBAN,Amount,Balance\n2026-01-02,NL91ABNA0417164300,,9\n2026-01-03,,1,10\n"},
		{"statement/row-sign", "Date,Amount,D/C\n2026-01-02,1.00,X\n"},
	} {
		if _, err := statement.Read([]byte(c.text), statement.Layout{}); !reason.Is(err, c.code) {
			t.Errorf("got %v, want %s for:\n%s", err, c.code, c.text)
		}
	}
}

func TestCheckDigitsAreVerified(t *testing.T) {
	if got := statement.CreditorReference("539007547034"); got != "RF18539007547034" {
		t.Errorf("the reference is %s", got)
	}
	if !statement.ValidIBAN("GB82WEST12345698765432") || statement.ValidIBAN("GB82WEST12345698765423") {
		t.Error("the check digits of an IBAN are not checked")
	}
	for text, want := range map[string]int{"for May: rf18 5390-0754 7034.": 1, "RF18539007547043": 0} {
		if got := (statement.Line{Text: text}).References(12); len(got) != want {
			t.Errorf("%q has the references %v", text, got)
		}
	}
}

// FuzzRead checks that whatever is accepted is sorted and has no empty line.
func FuzzRead(f *testing.F) {
	for _, name := range samples {
		f.Add([]byte(load(f, name)))
	}
	f.Add([]byte("Date,Debit,Credit,Balance\n1 Feb 26,(1.5),,3 CR\n,Closing balance,,3\n"))
	f.Add([]byte(qifSample))
	f.Add([]byte(camtBatch("50", "30")))
	f.Add([]byte("Date,Type,Status,Gross,Fee,Net,IBAN\n2026-01-02,Debit,Paid,$2,-1,1,1\n2026-01-03,Total,,+2,,,1\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		file, err := statement.Read(data, statement.Layout{})
		if err != nil && reason.Of(err).Code == reason.CodeOther {
			t.Fatalf("the error has no code: %v", err)
		}
		for _, s := range file.Statements {
			for i, l := range s.Lines {
				if l.References(12); l.Amount == 0 || i > 0 && l.Day.Before(s.Lines[i-1].Day) {
					t.Fatalf("line %d is %+v", i, l)
				}
			}
		}
	})
}
