package people_test

import (
	"context"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// linkedCoop returns a co-op in which Ana and Bo have given Mrs Lind her first device, and the page about it.
func linkedCoop(t *testing.T) (chi, lind *nodetest.House, at string) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, all := others[0], append(others, ana)
	nodetest.Decide([]string{"office:Bo,treasurer"}, all...)
	ana.Does(people.ProposeWithoutDevice{Title: "Lind", Names: []string{"Mrs Lind"}, Helpers: []string{"Bo"}})
	webtest.PassOpen("Lind", all...)
	lind = nodetest.Join(t, street, ana.Code(0), "Eva")
	street.Meet(append(all, lind)...)
	lind.Await("joined", nodetest.Joined)
	for _, officer := range []*nodetest.House{ana, bo} {
		nodetest.AwaitSame(append(all, lind)...)
		officer.Does(people.ChangeMember{Who: "Mrs Lind", What: member.ChangeLink, Guest: "Eva"})
	}
	nodetest.AwaitSame(append(all, lind)...)
	return others[1], lind, "/helpers/" + member.DevicelessID(ana.See().State.People.Coop, "Mrs Lind").String()
}

func linkPages(t *testing.T, ctx context.Context) {
	chi, _, at := linkedCoop(t)
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, chi).User, map[string]string{
		"helpers-link": at, "helpers-link-home": "/",
	})
}

func linkForms(t *testing.T, covered map[string]bool) {
	chi, lind, at := linkedCoop(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, chi), T: t, Covered: covered}
	webtest.WantText(t, f.Get("/"), "Mrs Lind now has their own device")
	webtest.WantText(t, f.Get(at), "unless a member objects")
	f.Send(at, "object")
	nodetest.AwaitSame(chi, lind)
	webtest.WantText(t, webtest.OpenAsMember(t, lind).Get(at), "Chi has objected", "only a vote can confirm")
	f.Send(at, "object", "withdraw", "yes")
	webtest.WantText(t, f.Get(at), "unless a member objects")
}

func TestLinkedMemberHasOneBalance(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	chi, _, _ := linkedCoop(t)
	client := api.Direct(allapi.New(chi.Node, words.English, api.Process{}))
	accounts, err := api.Call(t.Context(), client, booksapi.AccountsRoute, booksapi.AccountRequest{})
	rows := map[string]int{} // one for each unit
	for _, b := range accounts.Balances {
		rows[b.Who.Name]++
	}
	if err != nil || len(rows) != 5 || rows["Mrs Lind"] != rows["Chi"] {
		t.Errorf("want Ana, Bo, Chi, Mrs Lind and the treasury once each, got %v, %v", rows, err)
	}
}
