package computer

import (
	"strings"
	"testing"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/record"
	"coop/ui/api"
)

// TestVerifyNamesWhomItTrusts checks that the result of verify says whose honesty it depends on.
func TestVerifyNamesWhomItTrusts(t *testing.T) {
	for _, c := range []struct {
		tellers string
		mayLie  int
		want    string
	}{
		{"Ana", 0, "only Ana, who could create another valid file with different balances. Compare it with another member's export"},
		{"Ana Bo Chi", 0, "Ana, Bo, Chi. The result holds if all of them are honest"},
		{"Ana Bo Chi Dee", 1, "Ana, Bo, Chi, Dee. The result holds if at most 1 of them are dishonest"},
	} {
		var tellers []api.Who
		for name := range strings.FieldsSeq(c.tellers) {
			tellers = append(tellers, api.Who{Name: name})
		}
		if got := describeTellers(new(cli.Terminal), tellers, c.mayLie); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// TestEachEquivocatorIsNamedOnce checks that each equivocating person is named once, and namesakes separately.
func TestEachEquivocatorIsNamedOnce(t *testing.T) {
	eve, bo, other := api.Who{ID: record.ID{1}, Name: "Eve"}, api.Who{ID: record.ID{2}, Name: "Bo"}, api.Who{ID: record.ID{3}, Name: "Eve"}
	got := forkedDevices(new(cli.Terminal), []api.Seat{{Member: eve, Device: "a"}, {Member: bo, Device: "desk"}, {Member: eve, Device: "b"},
		{Member: other, Device: "phone"}, {Member: eve, Device: "c"}})
	if want := "Eve (3 devices), Bo/desk, Eve/phone"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
