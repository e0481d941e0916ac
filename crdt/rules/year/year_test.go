package year_test

import (
	"testing"

	"coop/crdt/rules/member"
	"coop/crdt/rules/year"
	"coop/crdt/table"
)

// FuzzFind checks that a year that is found has twelve months, follows the one before it, and is found by its name.
// The rules are tested in package coop.
func FuzzFind(f *testing.F) {
	for i, name := range []string{"2026", "2026/27", "2026-03", "2099/00", "2026/99", "0000-01", "9999", "-1", ""} {
		f.Add(name, uint8(i))
	}
	e := year.Env{People: member.New(), Years: &year.State{}}
	table.Make(e.Years.Tables())
	f.Fuzz(func(t *testing.T, name string, start uint8) {
		e.People.Bylaws = member.Bylaws{{Name: member.YearStart, Number: int64(start%12) + 1}}
		y, err := e.Find(name)
		if err != nil {
			return
		}
		again, err := e.Find(y.Name())
		if err != nil || again != y || y.Until-y.First != 12 || e.Before(y).LastDay()+1 != y.FirstDay() {
			t.Errorf("%q is %v, and its name %q is %v, %v", name, y, y.Name(), again, err)
		}
	})
}
