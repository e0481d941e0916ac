package web_test

import (
	"context"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/member"
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"menus", menuPages})
	moreForms = append(moreForms, menuForms)
}

// templateCoop is a co-op that Ana created from a template.
type templateCoop struct {
	t      *testing.T
	street *nodetest.Street
	ana    *nodetest.House
}

func newTemplateCoop(t *testing.T, template string, bylaws ...string) templateCoop {
	street := nodetest.NewStreet()
	return templateCoop{t, street, nodetest.FoundWith(t, street, start.FoundAs{
		Name: "Willow Street", As: "Ana", Device: "laptop", Template: template, Bylaws: bylaws,
	})}
}

func (c templateCoop) guest(name string) *nodetest.House {
	h := nodetest.Join(c.t, c.street, c.ana.Code(0), name)
	c.street.Meet(c.ana, h)
	h.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(c.ana, h)
	return h
}

func (c templateCoop) addBankAccount() {
	c.ana.Votes(c.ana.Does(wish.ProposeBankAccount{Name: "Current account", IBAN: bankIBAN}), "yes")
}

// linksIn returns the addresses in the first element of a page with a tag and a class, separated by spaces.
func linksIn(page, tag, class string) string {
	element := regexp.MustCompile(`(?s)<` + tag + ` class="` + class + `".*?</` + tag + `>`).FindString(page)
	var paths []string
	for _, m := range regexp.MustCompile(`<a [^>]*href="([^"]+)"`).FindAllStringSubmatch(element, -1) {
		paths = append(paths, m[1])
	}
	return strings.Join(paths, " ")
}

func menuForms(t *testing.T, covered map[string]bool) {
	f := formTrial{openAsMember(t, newTemplateCoop(t, "food").ana), t, covered}
	f.send("/manage/menus", "save", "main", "hours")
}

func TestMenuForms(t *testing.T) { menuForms(t, map[string]bool{}) }

func TestTemplatesChooseMenus(t *testing.T) {
	for _, test := range []struct{ template, menu, steps, tool, noTool string }{
		{"food", "/orders /shop /shifts", "/books/bank/new /suppliers /invites /words /boards", "/suppliers", "/offers/import"},
		{"worker", "/hours /shifts", "/invites /words /decisions/new?what=poll /hours /boards", "/invoices", "/suppliers"},
		{"time-bank", "/offers /deals /searches", "/offers/new /invites /words", "/books", "/books/bank"},
	} {
		p, job := openAsMember(t, newTemplateCoop(t, test.template).ana), strings.Fields(test.menu)[0]
		for want, got := range map[string]string{
			"/ " + job + " /decisions /money /people /more /manage /settings": linksIn(p.get("/"), "nav", "nav"),

			test.menu: linksIn(p.get(job), "nav", "menu"), test.steps: linksIn(p.get("/"), "ol", "checklist"),
		} {
			if got != want {
				t.Errorf("%s: the links are %q, want %q", test.template, got, want)
			}
		}
		tools := strings.Fields(linksIn(p.get("/manage"), "div", "hub"))
		if !slices.Contains(tools, test.tool) || slices.Contains(tools, test.noTool) {
			t.Errorf("%s has the tools %q", test.template, tools)
		}
		if !strings.Contains(p.get(test.noTool), `href="/manage" aria-current`) {
			t.Errorf("%s: the hidden page %s is not under Manage", test.template, test.noTool)
		}
	}
}

func TestHiddenPartsStayWithTheirUsers(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo := others[0]
	bo.Does(wish.CancelExpense{Expense: bo.Does(wish.ClaimExpense{Amount: "3 euro", Note: "Soap"}).String()})
	bo.Does(wish.AddHours{Hours: "2"})
	bo.Does(wish.AddListing{Listing: listingCalled("Jam")})
	wantText(t, openAsMember(t, bo).postExpecting("/manage/menus", http.StatusConflict, "do", "save", "main", "shop"),
		"Only membership admins can change the menus")
	openAsMember(t, ana).post("/manage/menus", "do", "save", "main", "orders")
	nodetest.AwaitSame(append(others, ana)...)
	wantMenu := func(h *nodetest.House, want string) {
		t.Helper()
		got := linksIn(openAsMember(t, h).get("/money"), "nav", "menu")
		if got = strings.Join(regexp.MustCompile(`expenses|hours`).FindAllString(got, -1), " "); got != want {
			t.Errorf("the menu has %q, want %q", got, want)
		}
	}
	wantMenu(bo, "expenses hours")
	wantMenu(others[1], "")
	wantMenu(ana, "hours") // she is asked to confirm them
	bo.Does(wish.ClaimExpense{Amount: "4 euro", Note: "Soap"})
	nodetest.AwaitSame(append(others, ana)...)
	wantMenu(ana, "expenses hours")
	hidden := nodetest.Ask(bo, func(d *desk.Desk) []menu.Part { return d.HiddenParts(nil) })
	if want := menu.Only(menu.Orders, menu.Expenses, menu.Hours, menu.Offers); !slices.Equal(slices.Sorted(slices.Values(hidden)), want.Hidden) {
		t.Errorf("Bo does not see %v, want %v", hidden, want.Hidden)
	}
	wantText(t, openAsMember(t, bo).get("/news"), "Ana changed the menus")
}

func TestAdviceFollowsTheCoop(t *testing.T) {
	c := newTemplateCoop(t, "food")
	p := openAsMember(t, c.ana)
	c.ana.Does(wish.Pay{Who: "treasury", Amount: "49"})
	wantText(t, p.get("/"), "Ask a treasurer how to pay money in")
	c.addBankAccount()
	if got := linksIn(p.get("/"), "ul", "slips"); got != "/top-up" {
		t.Errorf("a low balance leads to %q", got)
	}
	page := p.postExpecting("/money/pay", http.StatusConflict, "do", "look", "to", "treasury", "amount", "5", "unit", "euro")
	if got := linksIn(page, "div", "errors"); !strings.HasSuffix(got, "/top-up") {
		t.Errorf("a refused payment leads to %q", got)
	}
	c.guest("Bo")
	wantText(t, p.get("/"), "Endorse Bo for membership", "Endorse guests as members")
	wantText(t, p.get("/invites"), "endorsements make them members", "receives all of the co-op’s records")

	c = newTemplateCoop(t, "time-bank") // one member cannot give two endorsements
	c.guest("Bo")
	wantText(t, openAsMember(t, c.ana).get("/"), "Propose membership for Bo")
}

func TestBylawsRequireApproval(t *testing.T) {
	ana := newTemplateCoop(t, "food", member.JoinApproval+"="+member.ApproveAlways).ana
	code, err := member.ParseInvite(ana.Code(0))
	if err != nil {
		t.Fatal(err)
	}
	if !nodetest.Ask(ana, func(d *desk.Desk) bool {
		i, _ := d.State.People.Invites.Get(code.Key().Public())
		return i.Asks
	}) {
		t.Error("the invitation admits people without approval")
	}
}

// foodWeek returns Bo's node in a food co-op with an open order, a shift and a meeting, and the order's page.
func foodWeek(t *testing.T) (bo *nodetest.House, order string) {
	c := newTemplateCoop(t, "food")
	c.addBankAccount()
	ana, bo := c.ana, c.guest("Bo")
	in := func(days int, clock string) string {
		return ana.Now().AddDate(0, 0, days).Format(time.DateOnly) + " " + clock
	}
	ana.Does(wish.EnterBankLine{Other: "Bo", Amount: "60"})
	ana.Does(wish.Endorse{Who: "Bo"})
	ana.Does(wish.ImportCatalogue{SupplierFile: wish.SupplierFile{Supplier: "Mill Farm", File: []byte("code,name,price,case\n" +
		"apples,Apples (1 kg),2.60,1\nbox,Box of vegetables,14.00,1\nbread,Sourdough bread,4.20,1\neggs,Six eggs,2.80,1\n" +
		"milk,Whole milk,1.40,6\n")}})
	order = ana.Does(wish.OpenOrder{
		SupplierFile: wish.SupplierFile{Supplier: "Mill Farm"}, Closes: in(2, "20:00"), Pickup: in(4, "17:00"),
	}).String()
	shift := ana.Does(wish.OpenShift{Title: "Sort the delivery", Start: in(4, "15:00"), End: "17:00"}).String()
	ana.Does(wish.OpenShift{Title: "Sweep", Start: in(1, "15:00"), End: "17:00"})
	ana.Does(wish.CallMeeting{Title: "Members’ meeting", Start: in(20, "19:00"), Secretary: "Bo", Agenda: "Suppliers"})
	ana.Does(wish.OpenProposal{Title: "Keep the pickup open until 20:00"})
	nodetest.AwaitSame(ana, bo)
	bo.Does(wish.ConfirmBankEntries{Entries: waitingEntries(bo)})
	bo.Does(wish.JoinShift{Shift: shift})
	bo.Does(wish.FillBasket{Order: order, Lines: []wish.BasketLine{{Code: "apples", Count: "2"}, {Code: "box", Count: "1"}}})
	nodetest.AwaitSame(ana, bo)
	return bo, "/orders/" + order
}

func TestHomeShowsWhatIsComingUp(t *testing.T) {
	bo, _ := foodWeek(t)
	got := linksIn(openAsMember(t, bo).get("/"), "ul", "upcoming")
	if !regexp.MustCompile(`^/orders/\w+ /shifts/\w+ /orders/\w+ /decisions/\w+ /meetings/\w+$`).MatchString(got) {
		t.Errorf("Home lists %q, want the deadline, Bo's shift, the pickup, the vote and the meeting", got)
	}
}

func menuPages(t *testing.T, ctx context.Context) {
	checkPages(t, ctx, signIn(t, ctx, newTemplateCoop(t, "food").ana), map[string]string{
		"home-food-founder": "/", "more": "/more", "manage": "/manage", "menus": "/manage/menus",
	})
	bo, order := foodWeek(t)
	checkPages(t, ctx, signIn(t, ctx, bo), map[string]string{"home-food": "/", "food-order": order})
}
