package service_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
)

// registered returns the register as of an operation, or the current one for "".
func registered(t *testing.T, h *nodetest.House, typed string) string {
	t.Helper()
	return nodetest.Ask(h, func(v *view.View) string {
		var asOf record.ID
		if typed != "" {
			var err error
			if asOf, err = v.FindAct(typed); err != nil {
				return err.Error()
			}
		}
		people, final := people.Register(v, asOf)
		var all []string
		for id, s := range people {
			if s.Since.IsZero() || s.Joined.After(s.Since) {
				t.Errorf("%s joined at %s and is %s since %s", view.NameOf(v.State, id), s.Joined, s.Status, s.Since)
			}
			all = append(all, view.NameOf(v.State, id)+" "+s.Status.String())
		}
		slices.Sort(all)
		if !final {
			all = append(all, "not final")
		}
		return strings.Join(all, ", ")
	})
}

// TestRegisterCanBeReadAsOfOperation checks the register as of an operation, and whether it is reported as final.
func TestRegisterCanBeReadAsOfOperation(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	state := ana.See().State
	var members record.ID
	for id, p := range state.Proposals.Proposals.All() {
		if !view.PartOfFounding(state, p) {
			members = id
		}
	}
	m, _ := state.People.Members.Get(bo.See().Me.ID)
	poll := ana.Does(decide.OpenProposal{Title: "Tea?"})
	nodetest.AwaitSame(ana, bo, chi)
	left := chi.Does(people.Leave{Coop: "Willow Street"})
	bo.Await("it is final that Chi left", func(v *view.View) bool {
		return v.State.Committed.People.Register.Len() == state.People.Register.Len()+1
	})
	for _, c := range []struct{ asOf, want string }{
		{state.People.Coop.String(), "Ana member"},
		{m.Admitted.String(), "Ana member, Bo associate"},
		{members.String(), "Ana member, Bo member, Chi member"},
		{poll.String(), "Ana member, Bo member, Chi member"},
		{left.String(), "Ana member, Bo member, Chi left"},
		{"", "Ana member, Bo member, Chi left"},
	} {
		if got := registered(t, bo, c.asOf); got != c.want {
			t.Errorf("as of %q: got %s, want %s", c.asOf, got, c.want)
		}
	}

	street.Part(bo) // disconnects Bo from the only teller
	apart := bo.Does(offers("Pears"))
	if got := registered(t, bo, ""); got != "Ana member, Bo member, Chi left" {
		t.Errorf("now, with nothing that waits to change it: got %s", got)
	}
	gone := bo.Does(people.Leave{Coop: "Willow Street"})
	for asOf, want := range map[string]string{
		"":             "Ana member, Bo left, Chi left, not final",
		gone.String():  "Ana member, Bo left, Chi left, not final",
		apart.String(): "Ana member, Bo member, Chi left, not final",
		left.String():  "Ana member, Bo member, Chi left",
	} {
		if got := registered(t, bo, asOf); got != want {
			t.Errorf("apart, as of %q: got %s, want %s", asOf, got, want)
		}
	}
}
