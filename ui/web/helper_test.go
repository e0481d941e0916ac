package web_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/sync/flood"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"helpers", helperPages})
	moreForms = append(moreForms, helperForms)
}

// helpedCoop returns a co-op in which Bo helps Mrs Lind. He has paid for her, and has asked her for an hour.
func helpedCoop(t *testing.T) (ana, bo *nodetest.House, lind string) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo = others[0]
	ana.Does(wish.ProposeWithoutDevice{Title: "Lind", Names: []string{"Mrs Lind"}, Helpers: []string{"Bo"}})
	passOpen("Lind", ana, bo)
	bo.Does(wish.OnBehalfOf("Mrs Lind", wish.Pay{Who: "treasury", Amount: "45 hour"}))
	bo.Does(wish.Request{Who: "Mrs Lind", Amount: "1 hour"})
	nodetest.AwaitSame(ana, bo)
	return ana, bo, member.DevicelessID(ana.See().State.People.Coop, "Mrs Lind").String()
}

func helperPages(t *testing.T, ctx context.Context) {
	ana, bo, lind := helpedCoop(t)
	ana.Does(wish.CallMeeting{Title: "AGM", Start: ana.Now().AddDate(0, 1, 0).Format(time.RFC3339), Agenda: "All", Secretary: "Bo"})
	ana.Does(wish.OpenProposal{Title: "Less credit", Effects: []string{"credit-limit:Mrs Lind,5 hour"}})
	ana.Does(wish.ChangeMember{Who: lind, What: member.ChangeResigned})
	nodetest.AwaitSame(ana, bo)
	checkPages(t, ctx, openMoneyTab(t, ctx, ana).testUser, map[string]string{
		"helpers-of": "/helpers/" + lind, "helpers-new": "/helpers/new",
	})
	checkPages(t, ctx, openMoneyTab(t, ctx, bo).testUser, map[string]string{
		"helpers": "/helpers", "helpers-money": "/money?acting=" + lind, "helpers-notices": "/helpers/notices",
		"helpers-statements": "/helpers/statements",
	})
}

func helperForms(t *testing.T, covered map[string]bool) {
	ana, bo, lind := helpedCoop(t)
	f, at := formTrial{openAsMember(t, ana), t, covered}, "/helpers/"+lind
	wantText(t, f.get("/"), "needs a second signer", "nearly used up")
	f.send(at, "accept")
	f.send(at, "renew")
	f.send(at, "remove")
	wantText(t, f.get("/"), "Mrs Lind has no device and no helper")
	f.send(at, "add", "helper", bo.See().Me.ID.String())
	f.send(at, "change", "what", "name", "name", "Eva Lind")
	f.send("/helpers/new", "propose", "names", "Mr Roy", "helper", "role:treasurer")
}

func TestHelperForms(t *testing.T) { helperForms(t, map[string]bool{}) }

// TestHelperFormKeepsItsAccount checks that neither a switch in another tab nor a removal changes who pays.
func TestHelperFormKeepsItsAccount(t *testing.T) {
	ana, house, lind := helpedCoop(t)
	bo := openAsMember(t, house)
	review := func(amount string) filledForm {
		form, _ := fillForm(t, "/money/pay", bo.get("/money/pay?acting="+lind), "look", "to", "treasury", "amount", amount)
		form, _ = fillForm(t, "/money/pay", bo.submit(form), "sign")
		return form
	}
	if strings.Contains(bo.get("/"), "needs an answer") {
		t.Error("Bo is asked to answer his own request")
	}
	first, second := review("1"), review("2")
	for _, path := range []string{"/", "/orders", "/deals", "/shifts", "/shop", "/top-up", "/owed", "/money/statement"} {
		wantText(t, bo.get(path), "You are using the account of Mrs Lind")
	}
	bo.get("/?acting=" + house.See().Me.ID.String())
	wantText(t, bo.submit(first), "Bo, for Mrs Lind")
	house.Sleep(32 * 24 * time.Hour)
	wantText(t, bo.get("/"), "statements for the members you help")
	ana.Sleep(32 * 24 * time.Hour)
	ana.Does(wish.RemoveHelper{Helper: "Bo", Of: lind})
	nodetest.AwaitSame(ana, house)
	wantText(t, bo.submit(second), "Bo may not act for Mrs Lind")
}

// TestHelperAdvice checks that households and members without a device do not get the advice for ordinary guests.
func TestHelperAdvice(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	admit := wish.ProposeWithoutDevice{Names: []string{"Mrs Lind", "Mr Oak"}, Helpers: []string{"Ana"}}
	ana.Votes(ana.Does(admit), proposal.Yes)
	a := openAsMember(t, ana)
	wantText(t, a.get("/"), "Available once someone has joined", "Available once the co-op has three members")

	lind := nodetest.Join(t, street, ana.Code(0), "Mrs Lind")
	street.Meet(ana, lind)
	ana.Await("the request", func(d *desk.Desk) bool { return len(d.AtDoor()) > 0 })
	wantText(t, a.post("/people", "do", "admit", "id", lind.See().Device.String(), "sure", "1"), "link their account")
	lind.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, lind)
	wantText(t, openAsMember(t, lind).get("/"), "Your account is not linked yet")
	guest := lind.See().Me.ID.String()
	ana.Refuses(wish.Endorse{Who: guest}, "deviceless/awaits-link")
	ana.Refuses(wish.OpenProposal{Title: "Twice", Effects: []string{"members:" + guest}}, "deviceless/awaits-link")

	invitation := a.post("/invites", "do", "household")
	wantText(t, invitation, "share your basket and balance")
	refuseText(t, invitation, "Make a poster")
}

// everyone is a co-op of three people with devices, which is used through a browser at the width of a phone.
type everyone struct {
	*treasurersYear
	street *nodetest.Street
}

// TestSweepEveryoneTakesPart moves a co-op in with 100 members, books hours for two who have no device, gives one of
// them a phone, and has a couple fill one basket.
func TestSweepEveryoneTakesPart(t *testing.T) {
	tier.Long(t)
	ctx := chromium(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	y := everyone{&treasurersYear{
		t: t, houses: append([]*nodetest.House{ana}, others...),
		ana: openMoneyTab(t, ctx, ana), bo: openMoneyTab(t, ctx, others[0]), chi: openMoneyTab(t, ctx, others[1]),
	}, street}
	run(t, ctx, chromedp.EmulateViewport(375, 800))
	nodetest.Decide([]string{"office:Chi,auditor", "office:Bo,moderator"}, y.houses[:2]...)
	nodetest.AwaitSame(y.houses...)
	y.moveIn()
	y.bookHours()
	y.linkPhone()
	y.shareBasket()
}

// voteFor has Ana and Bo pass the only open proposal.
func (y everyone) voteFor() {
	id := nodetest.Ask(y.ana.House, func(d *desk.Desk) record.ID { return d.Open()[0].ID })
	for _, voter := range []moneyTab{y.ana, y.bo} {
		voter.open("/decisions/" + id.String())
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
		y.ana.open("/books/move-in")
		run(y.t, y.ana.ctx, chromedp.SetValue(chromedp.CSS("#from"), "TimeOverflow"),
			chromedp.SetUploadFiles(chromedp.CSS("#export"), []string{file}))
		y.ana.click("Preview")
		y.ana.wantText(want)
	}
	preview("New members without a device: 97.")
	y.submit(y.ana, "import", "helper", "role:moderator")
	preview("0 new, 0 unmatched, 98 already")
	y.voteFor()
	preview("0 new, 0 unmatched, 96 already")
	y.ana.open("/people")
	y.ana.wantText("100 members", "No device")
	y.ana.open("/helpers/new")
	y.submit(y.ana, "propose", "names", "Mr Late")
	y.voteFor()
}

func (y everyone) bookHours() {
	for _, p := range [][3]string{{"Lind", "Roy Sam", "2"}, {"Roy", "Mrs Lind", "0:30"}} {
		y.bo.open("/helpers")
		y.bo.enter("name", p[0])
		y.bo.click("Search")
		y.bo.click("Use this account")
		y.bo.review(p[1], p[2], "hour")
		y.bo.wantText("You are using the account of")
		y.submit(y.bo, "sign")
	}
	y.bo.open("/helpers")
	y.bo.click("Print statements")
	y.bo.wantText("Statement for Mrs Lind", "Bo, for Mrs Lind")
	y.bo.click("Show more")
	y.bo.wantText("Statement for Roy Sam", "Bo, for Roy Sam")
}

// admit has Ana approve a phone's request to join.
func (y everyone) admit(code, name, warning string) moneyTab {
	h := nodetest.JoinByPhone(y.t, y.street, code, name)
	y.street.Meet(y.ana.House, h)
	y.ana.Await("the request", func(d *desk.Desk) bool { return len(d.AtDoor()) > 0 })
	y.ana.open("/people")
	y.ana.wantText(warning)
	y.submit(y.ana, "admit")
	h.Await("joined", nodetest.Joined)
	y.houses = append(y.houses, h)
	nodetest.AwaitSame(y.houses...)
	return openMoneyTab(y.t, y.ana.ctx, h)
}

func (y everyone) linkPhone() {
	lind := y.admit(y.ana.Code(0), "Mrs Lind", "is a member without a device")
	y.chi.open("/")
	y.chi.press(`//main//a[starts-with(@href, "/helpers/")]`)
	y.chi.click("Confirm change")
	nodetest.AwaitSame(y.houses...)
	lind.open("/money/hour")
	lind.wantText("Payment to Roy Sam", "Bo, for Mrs Lind", "TimeOverflow")
	lind.review("Ana", "1", "hour")
	y.submit(lind, "sign")
	y.ana.open("/")
	y.ana.wantText("Mrs Lind sent you")
}

func (y everyone) shareBasket() {
	y.chi.open("/helpers")
	y.submit(y.chi, "household")
	y.chi.wantText("can spend from your account")
	pat := y.admit(evaluate[string](y.t, y.chi.ctx, `document.querySelector('[name=code]').value`), "Pat", "Pat wants to join")
	uploadCatalogue(y.ana, millList)
	y.ana.click("Import")
	y.ana.click("Open an order")
	y.submit(y.ana, "open", "markup", "0")
	order := "/orders/" + latestOrder(y.ana.House).ID.String()
	y.chi.open(order)
	y.submit(y.chi, "save", "n:flour", "6")
	pat.open(order)
	pat.wantText("You are using the account of Chi")
	pat.click("All articles")
	y.submit(pat, "save", "n:juice", "2")
	y.chi.open(order)
	y.chi.wantText("Basket changed by Pat, for Chi", "€11.40")
	if home := mainText(y.ana.get("/")); strings.Contains(home, "Propose membership") {
		y.t.Errorf("Home suggests a second membership for the household:\n%s", home)
	}
}

// BenchmarkTargetDevicelessPages measures Home and the list of people (target 50 ms each) with 1,000 members. Half of
// them have no device, and the user helps them all.
func BenchmarkTargetDevicelessPages(b *testing.B) {
	const each = 500
	c := &foodCoop{House: nodetest.Found(b, nodetest.NewStreet(), "Ana"), b: b}
	var names []string
	for i := range each {
		names = append(names, fmt.Sprint("Neighbour ", i))
	}
	for part := range slices.Chunk(names, member.MaxDeviceless) {
		c.Votes(c.Does(wish.ProposeWithoutDevice{Names: part, Helpers: []string{"Ana"}}), proposal.Yes)
	}
	people := c.See().State.People
	c.appendRecords(func() {
		flood.Enrol(people, c.teller.Key, 1, each, func(kind string, body []byte) { c.write(c.teller, kind, body) })
		c.write(c.teller, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: c.last.ID, Option: proposal.Yes}))
	})
	ana := openAsMember(b, c.House)
	wantText(b, ana.get("/people"), "000 members")
	for b.Loop() {
		reportMilliseconds(b, "home", 21, func() { ana.get("/") })
		reportMilliseconds(b, "people", 21, func() { ana.get("/people") })
	}
}
