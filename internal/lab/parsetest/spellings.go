// Package parsetest lets tests check that a flag or a form field reads its value as all others of its kind do. They
// give it each of the [Spellings] of one value, and compare what a [DryRun] would have signed.
package parsetest

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/node/view"
)

// Unreadable is not a value of any kind.
const Unreadable = "zz??zz"

// Spellings returns other ways to type a value, which must be given as Coop prints it. It ends the test if the kind is
// unknown. It does not use package parse, so that it cannot share its mistakes.
func Spellings(t testing.TB, s *coop.State, kind, value string) []string {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("%q is no %s: %v", value, kind, err)
		}
	}
	reformat := func(layout string, others ...string) (all []string) {
		at, err := time.ParseInLocation(layout, value, time.Local)
		must(err)
		for _, other := range others {
			if other == time.RFC3339 {
				all = append(all, at.UTC().Format(other))
			} else {
				all = append(all, at.Format(other))
			}
		}
		return all
	}
	loosely := func(text string) string { return " " + strings.ToUpper(text) + " " }
	comma := strings.Replace(value, ".", ",", 1)
	switch kind {
	case "day":
		return reformat(time.DateOnly, "2.1.2006", " 2006/1/2 ", "January 2, 2006")
	case "time":
		return reformat("2006-01-02T15:04", "2.1.2006 15:04", " 2 Jan 2006 15:04:05 ", time.RFC3339)
	case "clock":
		return append(reformat("15:04", " 15:04:05 "), strings.TrimPrefix(value, "0"))
	case "month":
		return reformat("2006-01", "1.2006", " Jan 2006 ")
	case "count":
		return []string{"0" + value, " +" + value + " "}
	case "decimal", "price": // an amount, a quantity or a percentage; a listing's price may also be any text
		return []string{" " + comma + " "}
	case "euros":
		return []string{" " + comma + " ", "€" + value, comma + " EUR"}
	case "percent":
		return []string{comma + " %", " " + value + "%"}
	case "weight":
		grams, err := amount.Minor(value, "kg", 3, math.MaxInt32)
		must(err)
		return []string{comma + " kg", fmt.Sprintf(" %dG ", grams)}
	case "code":
		return []string{loosely(value)}
	case "id":
		return []string{loosely(value[:8])}
	case "person": // or another account
		id, err := view.FindAccount(s, value)
		must(err)
		return []string{loosely(value), id.String(), loosely(id.String()[:8])}
	}
	t.Fatalf("%q is not a kind of value", kind)
	return nil
}
