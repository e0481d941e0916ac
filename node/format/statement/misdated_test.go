package statement_test

import (
	"testing"

	"coop/crdt/reason"
	"coop/node/format/statement"
)

func TestMisdatedEntryIsNoHeader(t *testing.T) {
	file := "Dag;Sum\n14. maj 2026;115,00\n31.02.2026;115,00\n14.01.2026;-20,00\n"
	_, err := statement.Read([]byte(file), statement.Layout{Columns: map[string]string{"day": "1", "amount": "2"}})
	if !reason.Is(err, "statement/row-date") {
		t.Errorf("got %v, want the row with the unreadable date", err)
	}
}

func TestFooterInAnyLanguage(t *testing.T) {
	rows := "Date;Text;Amount;Balance\n2026-02-13;Dues;60,00;1060,00\n"
	skip := statement.Layout{Words: map[string]string{"Razem": "skip"}}
	for _, footer := range []string{";;#Saldo końcowe;1060,00", "Razem;;60,00;", ";Razem;60,00;"} {
		if f, err := statement.Read([]byte(rows+footer), skip); err != nil || len(f.Statements[0].Lines) != 1 {
			t.Errorf("%s: got %v, %v", footer, f.Statements, err)
		}
	}
	if _, err := statement.Read([]byte(rows+";Razem;60,00;"), statement.Layout{}); !reason.Is(err, "statement/row-undated") {
		t.Errorf("got %v, want a question", err)
	}
}

func TestMT940WithACodeOnItsOwnLine(t *testing.T) {
	file := ":20:1\n:25:1\n:60F:C260201PLN0,00\n:61:2602130213C60,00S020\n:86:020\n:86:020~20Luty~32Anna\n:62F:C260228PLN60,00\n"
	if f, err := statement.Read([]byte(file), statement.Layout{}); err != nil || f.Statements[0].Lines[0].Name != "Anna" {
		t.Errorf("got %v, %v", f.Statements, err)
	}
}

func TestUnknownColumnsOfTextAndStatus(t *testing.T) {
	file := "Data;Causale;Altro;Fase;Importo\n22/01/2026;Bonifico;da Maria Calò ricarica;CONTABILIZZATO;40,00\n" +
		"24/01/2026;POS;;NON CONTABILIZZATO;-15,50\n"
	f, err := statement.Read([]byte(file), statement.Layout{})
	if err != nil || f.Pending != 1 || f.Statements[0].Lines[0].Text != "Bonifico da Maria Calò ricarica" {
		t.Errorf("got %+v, %v", f, err)
	}
}

func TestBritishCashBook(t *testing.T) {
	file := "Date,Details,Amount\n2026-04-01,Balance b/f,40.00\n2026-04-02,Rent,-45.00\n2026-04-30,Balance c/f,5.00 OD\n"
	if f, err := statement.Read([]byte(file), statement.Layout{}); err != nil || len(f.Statements[0].Lines) != 1 {
		t.Errorf("got %+v, %v", f, err)
	}
}

func TestPendingWordAndBothPartiesInAnyLanguage(t *testing.T) {
	file := []byte("Date;Amount;Od;Do\nBlokada;-9,00;Coop;Shop\n2026-01-14;80,00;Päivi;Coop\n2026-01-15;-41,00;Coop;Farm\n")
	layout := statement.Layout{Columns: map[string]string{"name": "Do"}}
	if f, err := statement.Read(file, layout); len(f.Unknown) != 1 {
		t.Fatalf("got %v, want a question about the word", err)
	}
	layout.Words = map[string]string{"Blokada": "skip"}
	f, err := statement.Read(file, layout)
	if err != nil || f.Statements[0].Lines[0].Name != "Päivi" || f.Statements[0].Lines[1].Name != "Farm" {
		t.Errorf("got %+v, %v", f, err)
	}
}

func TestSouthAfricanStatement(t *testing.T) {
	file := []byte("Date,Description,Money In,Money Out,Fee,Balance\n2026-04-13,Market,R90.00,,,90.00\n" +
		"2026-04-14,Hall,,-R8.00,-2.00,80.00\n2026-04-15,(Pending) Shop,,-5.00,,\n")
	if _, err := statement.Read(file, statement.Layout{}); !reason.Is(err, "statement/which-fee") {
		t.Errorf("got %v, want a question about the fees", err)
	}
	if f, err := statement.Read(file, statement.Layout{Columns: map[string]string{"fee": "Fee"}}); err != nil || f.Pending != 1 {
		t.Errorf("got %+v, %v", f, err)
	}
}

func TestCounterpartyGoesBeforeTheHolder(t *testing.T) {
	for _, header := range []string{
		"Date;Montant;Nom;Nom de la banque contrepartie;numéro de compte contrepartie;Nom contrepartie",
		"Date;Montant;Titulaire;BIC contrepartie;Contrepartie;Nom de la contrepartie",
		"Date;Amount;Name;Counterparty's bank name;Counterparty's account number;Counterparty's name",
	} {
		file := header + "\n14/01/2026;-50,00;GAC;Triodos;BE71 0961 2345 6769;DUBOIS JEAN\n"
		f, err := statement.Read([]byte(file), statement.Layout{})
		if err != nil {
			t.Fatal(header, err)
		}
		if l := f.Statements[0].Lines[0]; l.Name != "DUBOIS JEAN" || l.Account != "BE71096123456769" {
			t.Errorf("%s: the other party is %q with the account %q", header, l.Name, l.Account)
		}
	}
}

func TestPortugueseHeadingsAndRomanceMonths(t *testing.T) {
	for day, month := range map[string]int{"15-fev-2026": 2, "15 juil. 2026": 7, "15 giugno 2026": 6} {
		f, err := statement.Read([]byte("Data mov.;Descrição;Valor em EUR\n"+day+";Renda;-4,00\n"), statement.Layout{})
		if err != nil {
			t.Fatal(day, err)
		}
		if l := f.Statements[0].Lines[0]; int(l.Day.Month()) != month || l.Text != "Renda" {
			t.Errorf("%s: got %+v", day, l)
		}
	}
}

func TestCounterPartyCanBeAName(t *testing.T) {
	f, err := statement.Read([]byte("Date,Counter Party,Amount (GBP)\n14/01/2026,Ruth Hall,5.00\n"), statement.Layout{})
	if err != nil || f.Statements[0].Lines[0].Name != "Ruth Hall" {
		t.Errorf("got %+v, %v", f, err)
	}
}
