package delegate_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/node/service/payments"
	"coop/ui/api/booksapi"
)

func TestSlipCorrectsOnlyOneToTheSamePersonInAnotherBank(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	slipDay := time.Now()
	file := func(payee, hours string) payments.EnterSlips {
		date := slipDay.Format(time.DateOnly)
		table := fmt.Sprintf("date,from,to,amount\n%s,Pia %s,%s,%s\n", date, valley.mark, hill.address(payee), hours)
		return payments.EnterSlips{Table: []byte(table)}
	}
	valley.officer.Does(file("Dan", "1"))
	r.settle()

	other := ask(t, valley.officer, booksapi.SlipsPreviewRoute, file("Pia", "2"))
	if other.New != 1 || len(other.Warnings) > 0 {
		t.Errorf("a slip to someone else must be entered without a warning: %+v", other)
	}
	corrected := ask(t, valley.officer, booksapi.SlipsPreviewRoute, file("Dan", "2"))
	if corrected.New != 0 || len(corrected.Warnings) != 1 || !strings.Contains(corrected.Warnings[0].Text, "can't be refunded") {
		t.Errorf("a corrected slip must be skipped, without advice to refund it: %+v", corrected)
	}

	slipDay = slipDay.AddDate(0, 0, -1)
	for payee, want := range map[string]int{"Dan": 1, "Pia": 0} { // only Dan's slip may have a corrected date
		if got := ask(t, valley.officer, booksapi.SlipsPreviewRoute, file(payee, "1")); len(got.Warnings) != want {
			t.Errorf("the same amount to %s on another day has %d warnings, want %d", payee, len(got.Warnings), want)
		}
	}
}
