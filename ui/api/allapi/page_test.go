package allapi_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// TestAwaitedPersonWorksAsCursor checks that an awaited person works as a cursor.
func TestAwaitedPersonWorksAsCursor(t *testing.T) {
	got := nodetest.Ask(nodetest.Found(t, nodetest.NewStreet(), "Zoe"), func(v *view.View) (names []string) {
		state := *v.State
		people := *state.People
		people.Awaited = table.Clone(people.Awaited)
		for i, name := range []string{"Ana", "Bo"} {
			id := record.ID{byte(i + 1)}
			people.Awaited.Put(id, member.Awaited{ID: id, Name: name})
		}
		state.People, v.State = &people, &state
		pr, q := api.NewPresenter(v, words.Speaker{Language: words.English}), peopleapi.MembersRequest{Page: api.Page{Limit: 1}}
		for range 3 {
			a, err := peopleapi.MembersRoute.Answer(pr, q)
			if err != nil {
				t.Error(err)
				return names
			}
			names, q.After = append(names, a.Members[0].Name), a.Next
		}
		return names
	})
	if want := []string{"Ana", "Bo", "Zoe"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
