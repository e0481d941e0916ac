package web_test

import (
	"regexp"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
)

// TestTasksOnHome checks that one click on Home proposes the guests, and that a task can be dismissed.
func TestTasksOnHome(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	a := openAsMember(t, ana)
	page := a.get("/")
	wantText(t, page, "New guests", "Propose membership for Bo")
	wantText(t, a.post("/", "do", "propose-guests", "who", value(t, page, "who")), "Bo")
	refuseText(t, a.get("/"), "New guests")

	ana.Votes(nodetest.Ask(ana, func(d *desk.Desk) record.ID { return d.Open()[0].ID }), "yes")
	nodetest.AwaitSame(ana, others[0])
	nodetest.Decide([]string{"budget:Bo,3 euro,Paint,0,0"}, ana, others[0])
	page = a.get("/")
	wantText(t, page, "To pay", "Paint", "Review and pay")
	refuseText(t, a.post("/", "do", "dismiss", "key", value(t, page, "key")), "Review and pay")
}

// withTasks returns the node of a founder who has an expense to pay, a former member's debt to settle and a guest to
// propose.
func withTasks(t *testing.T) *nodetest.House {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	chiara.Does(wish.Pay{Who: "treasury", Amount: "34.40", Unit: "euro"})
	nodetest.AwaitSame(ana, bo, chiara)
	nodetest.Decide([]string{"budget:Bo,12 euro,Paint for the shed,0,0"}, ana, bo)
	nodetest.AwaitSame(ana, bo, chiara)
	chiara.Does(wish.Leave{Coop: "Willow Street"})
	ana.Await("Chiara has left", func(d *desk.Desk) bool { return len(d.State.People.Voters()) == 2 })
	guest := nodetest.Join(t, street, ana.Code(0), "Dilnoza")
	street.Meet(ana, guest)
	guest.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, guest)
	return ana
}

// TestTabCounts checks that each task is counted on one tab.
func TestTabCounts(t *testing.T) {
	page := openAsMember(t, withTasks(t)).get("/")
	wantText(t, page, "You have 3 things to do")
	nav := regexp.MustCompile(`(?s)<nav class="nav".*?</nav>`).FindString(page)
	if got := strings.TrimSpace(mainText("<main>" + nav)); got != "Home 2 to do Offers Decisions Money 1 to do People More Manage Settings" {
		t.Errorf("the tabs are %q", got)
	}
}

// TestChecklist checks that Home leads a founder through the first steps, and links only those that are possible.
func TestChecklist(t *testing.T) {
	links := func(p *testUser) string {
		list := regexp.MustCompile(`(?s)<ol class="checklist">.*?</ol>`).FindString(p.get("/"))
		var paths []string
		for _, m := range regexp.MustCompile(`<a href="([^"]+)"`).FindAllStringSubmatch(list, -1) {
			p.get(m[1])
			paths = append(paths, m[1])
		}
		return strings.Join(paths, " ")
	}
	_, withGuest, _ := nodetest.Willow(t, false, "Bo")
	_, withMembers, others := nodetest.Willow(t, true, "Bo", "Chiara")
	for _, test := range []struct {
		house           *nodetest.House
		progress, links string
	}{
		{nodetest.Found(t, nodetest.NewStreet(), "Ana"), "0 of 5 done", "/invites /words /offers/new"},
		{withGuest, "1 of 5 done", "/decisions/new?what=members /words /offers/new"},
		{withMembers, "2 of 5 done", "/decisions/new?what=tellers /words /offers/new"},
		{others[0], "0 of 2 done", "/words /offers/new"},
	} {
		p := openAsMember(t, test.house)
		wantText(t, p.get("/"), test.progress, "restore your access")
		if got := links(p); got != test.links {
			t.Errorf("with %s, the checklist leads to %q, want %q", test.progress, got, test.links)
		}
	}
	bo := openAsMember(t, others[0])
	page := bo.post("/", "do", "dismiss", "key", value(t, bo.get("/"), "key"))
	refuseText(t, page, "Get started")
	wantText(t, page, "You’re all caught up, Bo", "Your recovery phrase is only on this computer")
}
