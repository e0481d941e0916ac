package delegate_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/internal/tier"
	"coop/node/wish"
	"coop/ui/api"
)

func TestSlipCorrectsOnlyOneToTheSamePersonInAnotherBank(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	file := func(payee, hours string) wish.EnterSlips {
		today := time.Now().Format(time.DateOnly)
		table := fmt.Sprintf("date,from,to,amount\n%s,Pia %s,%s,%s\n", today, valley.mark, hill.address(payee), hours)
		return wish.EnterSlips{Table: []byte(table)}
	}
	valley.officer.Does(file("Dan", "1"))
	r.settle()

	other := ask(t, valley.officer, api.SlipsPreviewR, file("Pia", "2"))
	if other.New != 1 || len(other.Warnings) > 0 {
		t.Errorf("a slip to someone else must be entered without a warning: %+v", other)
	}
	corrected := ask(t, valley.officer, api.SlipsPreviewR, file("Dan", "2"))
	if corrected.New != 0 || len(corrected.Warnings) != 1 || !strings.Contains(corrected.Warnings[0].Text, "can't be refunded") {
		t.Errorf("a corrected slip must be skipped, without advice to refund it: %+v", corrected)
	}
}
