package statement_test

import (
	"slices"
	"strings"
	"testing"

	"coop/node/format/statement"
)

// naming returns a layout from pairs of a role and a column.
func naming(pairs ...string) statement.Layout {
	layout := statement.Layout{Columns: map[string]string{}}
	for i := 0; i < len(pairs); i += 2 {
		layout.Columns[pairs[i]] = pairs[i+1]
	}
	return layout
}

func TestNamingColumnsKeepsTheQuestions(t *testing.T) {
	named, flip := naming("day", "1", "amount", "2"), statement.Layout{Signs: "flip"}
	for _, c := range []struct {
		text, question string // a question that begins with ? is only a warning
		named, answer  statement.Layout
	}{
		{"When,Sum,In|@14,50,CHF|@15,-20,NZD", "which-currency", named, naming("currency", "3")},
		{"@14,50,CHF|@15,-20,NZD", "which-currency", named, naming("currency", "none")},
		{"When,Sum,Abroad,In|@14,50,48.10,CHF|@15,-20,-37.20,NZD", "?which-currency", named, naming("currency", "none")},
		{"When,Sum,Our fee|@14,51,1|@15,-19,1", "?which-fee", named, naming("fee", "3")},
		{"Date,Amount,Charges|@14,50,1|@15,-20,1", "?which-fee", named, naming("fee", "none")},
		{"When,Sum,Fees included|@14,51,1|@15,-20,0", "?which-fee", named, naming("fee", "3")},
		{"When,Sum,Fees not included|@14,50,0|@15,-19,1", "?which-fee", named, naming("fee", "3")},
		{"When,Plus,Minus,Fee|@14,51,,1|@15,,20,", "?which-fee", naming("day", "1", "in", "2", "out", "3"),
			naming("fee", "4")},
		{"When,Sum,Debit,Credit|@14,50,,50|@15,20,20,", "debit-column", named, naming("in", "4", "out", "3")},
		{"When,Sum,Debit,Credit|@14,50,50,|@15,-20,,20", "?debit-column", named, statement.Layout{Signs: "keep"}},
		{"When,Debit|@14,-50|@15,20", "debit-column", named, flip},
		{"When,Sum,Card,Extra|@14,-50,1,0|@15,19,1,1", "?signs", naming("day", "1", "amount", "2", "fee", "4"), flip},
		{"@14,-50,XXXX 1234|@15,20,XXXX 1234", "?signs", named, flip},
		{"When,Sum,Kind|@14,50,Credit|@15,20,Debit", "direction", naming("day", "1", "amount", "2", "name", "3"),
			naming("sign", "3")},
	} {
		if code, isWarning := strings.CutPrefix(c.question, "?"); isWarning {
			expectDoubts(t, march(c.text), c.named, "statement/"+code)
		} else {
			expect(t, march(c.text), c.named, "statement/"+code)
		}
		expectDoubts(t, march(c.text), c.answer.Over(c.named))
		expect(t, march(c.text), c.answer.Over(c.named), inAndOut)
	}
}

func TestNamedColumnsThatAreClearNeedNoAnswer(t *testing.T) {
	for _, c := range [][2]string{
		{"When,Sum,Original currency|@14,50,CHF|@15,-20,NZD", ""},
		{"When,Sum,Shop currency,Shop amount|@14,50,CHF,50|@15,-20,NZD,-38", ""},
		{"When,Sum,In|@14,50,|@15,-20,NZD", ""},
		{"When,Sum,Our fee|@14,50,0.00|@15,-20,", ""},
		{"When,Sum,Fees included|@14,50,0.00|@15,-20,0.35", ""},
		{"When,Sum,davon Gebühren|@14,50,|@15,-20,0.35", ""},
		{"When,Net,Our fee|@14,50,1|@15,-20,1", ""},
		{"When,Sum,Our fee,Balance|@14,50,1,50|@15,-20,1,30", "; = 30.00"},
		{"When,Sum,Debit,Credit|@14,50,,50|@15,-20,20,", ""},
		{"When,Sum,Fee,Card|@14,51,1,1|@15,-20,0,1", ""},
	} {
		expect(t, march(c[0]), naming("day", "1", "amount", "2"), inAndOut+c[1])
		expectDoubts(t, march(c[0]), naming("day", "1", "amount", "2"))
	}
}

func TestAmountKeepsItsCurrencyAndItsFee(t *testing.T) {
	text := march("Direction,Finished on,Source fee amount,Source fee currency,Source amount (after fees)," +
		"Source currency,Target amount (after fees),Target currency|" +
		"IN,@14,2.00,CHF,50.00,CHF,50.00,CHF|OUT,@15,0.50,CHF,19.50,CHF,21.00,EUR|OUT,@16,0.10,NZD,7.00,NZD,7.00,NZD")
	named := naming("day", "Finished on", "amount", "Source amount (after fees)")
	expectDoubts(t, text, named, "statement/which-fee")
	f := read(t, text, naming("fee", "Source fee amount").Over(named))
	if got := summary(f); got != inAndOut+"; 2026-03-16 -7.10" || len(f.Statements) != 2 ||
		f.Statements[0].Currency != "CHF" || f.Statements[1].Currency != "NZD" {
		t.Errorf("got %s in %+v", got, f.Statements)
	}
	f = read(t, march("@14,50,NZD|@15,-20,NZD"), naming("day", "1", "amount", "2"))
	if f.Statements[0].CanBeIn("CHF") {
		t.Error("a file in NZD can be in CHF")
	}
}

func TestNameIsThatOfTheOtherParty(t *testing.T) {
	for _, text := range []string{
		"Buchungstag;Auftraggeber / Begünstigter;Betrag (EUR)|@14;Bo;50,00|@15;Hall;-20,00",
		"Buchungsdatum;Zahlungspflichtige*r;Zahlungsempfänger*in;Betrag (€)|@14;Bo;Willow;50|@15;Willow;Hall;-20",
		"Date,Payer,Payee,Amount|@14,Bo,Willow,50|@15,Willow,Hall,-20",
	} {
		var names []string
		for _, l := range read(t, march(text), statement.Layout{}).Statements[0].Lines {
			names = append(names, l.Name)
		}
		if got := strings.Join(names, ", "); got != "Bo, Hall" {
			t.Errorf("the names are %q in %s", got, text)
		}
	}
}

func expectDoubts(t *testing.T, text string, layout statement.Layout, want ...string) {
	t.Helper()
	var got []string
	for _, doubt := range read(t, text, layout).Doubts {
		got = append(got, doubt.Code)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the doubts are %q, want %q for:\n%s", got, want, text)
	}
}

func TestHeadingsOfDenmarkAndNewZealand(t *testing.T) {
	for text, want := range map[string]string{
		"Dato,Tekst,Beløb,Status|@14,Brød,50,Udført|@15,Mel,-20,Udført":                         "//Brød",
		"Name,Particulars,Analysis Code,Reference,Amount,Date|Bo,a,b,c,50,@14|Cy,,,,-20,@15":    "/Bo/a b c",
		"Details,Particulars,Code,Reference,Amount,Date|Bo,a,b,c,50,@14|Cy,,,,-20,@15":          "/Bo/a b c",
		"Account number,Date,Memo/Description,OP name,Amount|38-1,@14,Kai,Bo,50|38-1,@15,,,-20": "38-1/Bo/Kai",
	} {
		f := read(t, march(text), statement.Layout{})
		if l := f.Statements[0].Lines[0]; f.MentionedIBAN+"/"+l.Name+"/"+l.Text != want {
			t.Errorf("got %s/%s/%s, want %s", f.MentionedIBAN, l.Name, l.Text, want)
		}
	}
}
