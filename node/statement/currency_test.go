package statement_test

import (
	"testing"

	"coop/node/statement"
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
