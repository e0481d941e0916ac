package statement_test

import (
	"testing"

	"coop/node/format/statement"
)

func TestPayersCurrencyIsNotThatOfTheAmounts(t *testing.T) {
	for _, heading := range []string{"Payer currency", "Sender's currency", "Währung des Auftraggebers"} {
		mixed := march("Date,Amount," + heading + "|@14,50,CHF|@15,-20,NZD")
		expect(t, mixed, statement.Layout{}, inAndOut)
		expectDoubts(t, mixed, statement.Layout{}, "statement/which-currency")
		foreign := read(t, march("Date,Amount,"+heading+"|@14,50,CHF|@15,-20,CHF"), statement.Layout{})
		if !foreign.Statements[0].CanBeIn("EUR") {
			t.Errorf("%s became the currency of the amounts", heading)
		}
	}
}

func TestCurrenciesUnderAHeadingForCreditsAreThePayers(t *testing.T) {
	for _, heading := range []string{"Paid in", "Paid with", "Bezahlt in"} {
		for _, second := range []string{"USD", "CHF"} {
			file := march("Date,Amount," + heading + ",Balance|@14,50,CHF,150|@15,-20," + second + ",130")
			if s := read(t, file, statement.Layout{}).Statements[0]; len(s.Lines) != 2 || !s.CanBeIn("EUR") {
				t.Errorf("%s: got %+v", heading, s)
			}
		}
	}
}

func TestRunningBalanceProvesOneCurrency(t *testing.T) {
	file := march("Date,Amount,Tendered in,Balance|@14,50,CHF,150|@15,-20,USD,130")
	if f := read(t, file, statement.Layout{}); len(f.Statements[0].Lines) != 2 || f.Doubts != nil {
		t.Errorf("got %+v", f)
	}
	separate := march("Date,Amount,Tendered in,Balance|@14,50,CHF,150|@15,-20,USD,700")
	if _, err := statement.Read([]byte(separate), statement.Layout{}); err == nil {
		t.Error("the balances of two currencies were read as one")
	}
}
