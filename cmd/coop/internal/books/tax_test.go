package books

import (
	"testing"

	"coop/node/service/banking"
)

func TestSuggestedEntryNamesItsCurrency(t *testing.T) {
	got := entryCommand(banking.AddBookEntry{Amount: "3.80", Unit: "franc", From: "tax", To: "sales", Day: "2027-03-31"})
	if want := "coop entry add 3.80 --unit franc --from tax --to sales --day 2027-03-31"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
