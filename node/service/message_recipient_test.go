package service_test

import (
	"slices"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/messages"
	"coop/node/service/payments"
)

func TestPrivateNoteReachesAPayeeNamedWithoutAccents(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "José Peña")
	jose := others[0].See().Me.ID
	ana.Does(payments.Pay{Who: "jose pena", Amount: "1", Unit: "euro", Message: "For the ladder"})
	if got := nodetest.Ask(ana, messages.Correspondents); !slices.Contains(got, jose) {
		t.Errorf("the note went to %v, want %v", got, jose)
	}
}
