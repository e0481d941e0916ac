package main

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/locale"
	"coop/ui/words"
)

// TestScreenWordsAreDistinct checks that no subject's table hides a word of another.
func TestScreenWordsAreDistinct(t *testing.T) {
	seen := cli.WordTable{}
	for _, table := range thisProgram().WordTables() {
		for value, word := range table {
			if other, ok := seen[value]; ok {
				t.Errorf("two tables have %q, as %q and as %q", value, other, word)
			}
			seen[value] = word
		}
	}
}

// TestStatusesAreTranslated finds a forgotten screen word. It takes the statuses from the API's reference, for types
// whose status is printed with [cli.Terminal.Cell]. A status needs no row if the app has a translation of it.
func TestStatusesAreTranslated(t *testing.T) {
	var reference struct {
		Components struct {
			Schemas map[string]struct {
				Properties struct{ Status struct{ Description string } }
			}
		}
	}
	file, err := os.ReadFile("../../docs/openapi.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(file, &reference); err != nil {
		t.Fatal(err)
	}
	prose := regexp.MustCompile(`^.*:|\(.*?\)|,|\bor\b`)
	for _, name := range []string{
		"BillLine", "BudgetRound", "Cost", "CustomerRequest", "Deal", "HoursEntry", "Invoice", "Proposal", "Sale",
		"ShelfBooking", "ShiftDate",
	} {
		description := reference.Components.Schemas[name].Properties.Status.Description
		if description == "" {
			t.Errorf("the reference lists no statuses of %s", name)
		}
		for status := range strings.FieldsSeq(prose.ReplaceAllString(description, " ")) {
			hasRow := slices.ContainsFunc(thisProgram().WordTables(), func(table cli.WordTable) bool { return table[status] != "" })
			for _, tag := range locale.Tags[1:] {
				if !hasRow && words.LanguageByTag(tag).Sentence(status) == status {
					t.Errorf("the status %q of %s is not translated into %s", status, name, tag)
				}
			}
		}
	}
}
