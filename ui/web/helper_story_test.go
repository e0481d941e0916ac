package web_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// everyone is a co-op of three people with devices, which is used through a browser at the width of a phone.
type everyone struct {
	*treasurersYear
	street *nodetest.Street
}

// TestMembersWithoutDevicesTakePart moves a co-op in with 100 members, books hours for two who have no device, gives one of
// them a phone, and has a couple fill one basket.
func TestMembersWithoutDevicesTakePart(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	y := everyone{&treasurersYear{
		t: t, houses: append([]*nodetest.House{ana}, others...),
		ana: webtest.OpenTab(t, ctx, ana), bo: webtest.OpenTab(t, ctx, others[0]), chi: webtest.OpenTab(t, ctx, others[1]),
	}, street}
	webtest.Run(t, ctx, chromedp.EmulateViewport(375, 800))
	nodetest.Decide([]string{"office:Chi,auditor", "office:Bo,moderator"}, y.houses[:2]...)
	nodetest.AwaitSame(y.houses...)
	y.moveIn()
	y.bookHours()
	y.linkPhone()
	y.shareBasket()
}

// voteFor has Ana and Bo pass the only open proposal.
func (y everyone) voteFor() {
	id := nodetest.Ask(y.ana.House, func(v *view.View) record.ID { return v.OpenProposals()[0].ID })
	for _, voter := range []webtest.Tab{y.ana, y.bo} {
		voter.Open("/decisions/" + id.String())
		y.submit(voter, "vote", "option", "yes")
	}
	if p, _ := y.ana.See().State.Proposals.Proposals.Get(id); p.Status != proposal.StatusPassed {
		y.t.Fatalf("%q is %s", p.Title, p.Status)
	}
}

func (y everyone) moveIn() {
	rows := "N,Name,Email,Balance\n1,Ana,,3600\n2,Bo,,0\n3,Chi,,0\n4,Mrs Lind,,36000\n5,\"Roy, Sam\",,0\n6,Jo,,0\n7,Jo,,60\n"
	for i := 8; i <= 100; i++ {
		rows += fmt.Sprintf("%d,Neighbour %d,,-360\n", i, i)
	}
	file := filepath.Join(y.t.TempDir(), "members.csv")
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		y.t.Fatal(err)
	}
	preview := func(want string) {
		y.ana.Open("/books/move-in")
		webtest.Run(y.t, y.ana.Ctx, chromedp.SetValue(chromedp.CSS("#from"), "TimeOverflow"),
			chromedp.SetUploadFiles(chromedp.CSS("#export"), []string{file}))
		y.ana.Click("Preview")
		y.ana.WantText(want)
	}
	preview("New members without a device: 97.")
	y.submit(y.ana, "import", "helper", "role:moderator")
	preview("0 new, 0 unmatched, 98 already")
	y.voteFor()
	preview("0 new, 0 unmatched, 96 already")
	y.ana.Open("/people")
	y.ana.WantText("Members 100", "No device")
	y.ana.Open("/helpers/new")
	y.submit(y.ana, "propose", "names", "Mr Late")
	y.voteFor()
}

func (y everyone) bookHours() {
	for _, p := range [][3]string{{"Lind", "Roy Sam", "2"}, {"Roy", "Mrs Lind", "0:30"}} {
		y.bo.Open("/helpers")
		y.bo.Enter("name", p[0])
		y.bo.Click("Search")
		y.bo.Click("Use this account")
		y.bo.Review(p[1], p[2], "hour")
		y.bo.WantText("You are using the account of")
		y.submit(y.bo, "sign")
	}
	y.bo.Open("/helpers")
	y.bo.Click("Print statements")
	y.bo.WantText("Statement for Mrs Lind", "Bo, for Mrs Lind")
	y.bo.Click("Show more")
	y.bo.WantText("Statement for Roy Sam", "Bo, for Roy Sam")
}

// admit has Ana approve a phone's request to join.
func (y everyone) admit(code, name, warning string) webtest.Tab {
	h := nodetest.JoinByPhone(y.t, y.street, code, name)
	y.street.Meet(y.ana.House, h)
	y.ana.Await("the request", func(v *view.View) bool { return len(v.PendingJoins()) > 0 })
	y.ana.Open("/people")
	y.ana.WantText(warning)
	y.submit(y.ana, "admit")
	h.Await("joined", nodetest.Joined)
	y.houses = append(y.houses, h)
	nodetest.AwaitSame(y.houses...)
	return webtest.OpenTab(y.t, y.ana.Ctx, h)
}

func (y everyone) linkPhone() {
	lind := y.admit(y.ana.Code(0), "Mrs Lind", "is a member without a device")
	y.chi.Open("/")
	y.chi.Press(`//main//a[starts-with(@href, "/helpers/")]`)
	y.chi.Click("Confirm change")
	nodetest.AwaitSame(y.houses...)
	lind.Open("/money/hour")
	lind.WantText("Roy Sam Bo, for Mrs Lind", "TimeOverflow")
	lind.Review("Ana", "1", "hour")
	y.submit(lind, "sign")
	y.ana.Open("/")
	y.ana.WantText("Mrs Lind sent you")
}

func (y everyone) shareBasket() {
	y.chi.Open("/helpers")
	y.submit(y.chi, "household")
	y.chi.WantText("can spend from your account")
	pat := y.admit(webtest.Evaluate[string](y.t, y.chi.Ctx, `document.querySelector('[name=code]').value`), "Pat", "Pat wants to join")
	webtest.UploadCatalogue(y.ana, webtest.MillList)
	y.ana.Click("Import")
	y.ana.Click("Open an order")
	y.submit(y.ana, "open", "markup", "0")
	order := "/orders/" + webtest.LatestOrder(y.ana.House).ID.String()
	y.chi.Open(order)
	y.submit(y.chi, "save", "n:flour", "6")
	pat.Open(order)
	pat.WantText("You are using the account of Chi")
	pat.Click("All articles")
	y.submit(pat, "save", "n:juice", "2")
	y.chi.Open(order)
	y.chi.WantText("Includes changes by Pat, for Chi", "€11.40")
	if home := webtest.MainText(y.ana.Get("/")); strings.Contains(home, "Propose membership") {
		y.t.Errorf("Home suggests a second membership for the household:\n%s", home)
	}
}
