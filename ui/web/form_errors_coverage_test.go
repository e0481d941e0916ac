package web_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/client"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// actionsWithoutInput lists actions that sign no record and have no field to mark. One stands for all that have the
// same function.
var actionsWithoutInput = []string{
	"/ keep-running",
	"/ allow", "/ dismiss", "/ refuse", "/news hear", "/news seen", "/offers/{id} hide-here", "/searches delete",
	"/money/pay change", "/audit-file stay", "/books export", "/books/report export", "/invites admit", "/sample open", "/sample remove",
	"/sample other", "/sample online", "/sample tour", "/sample create",
	"/settings backup", "/settings clock", "/settings habits", "/settings keys", "/settings stop", "/settings theme",
	"/settings backup-off",
	"/settings trust", "/computer/guard lock", "/computer/past read", "/computer/past remove", "/sync relay",
	"/sync from-home", "/sync home", "/wait from-home", "/invites from-home", "/invites poster",
	"/invites address", "/sync/connect from-home",
	"/decisions/{id} meet", // it only leads to another form, and has a test of its own
	"/program serve", "/program stop",
	"/sync/stick save", "/sync/pictures ", "/sync/pictures take", "/sync/others replace",
	"/settings/reminders desktop", "/settings/reminders push",
	"/requests/{id} decline", "/requests/{id} forget", "/sales accept", "/orders/{id} discard",
	"/decisions/{id} discard", "/jobs/{id}/{day} told", "/jobs/{id}/{day} discard",
	"/books/opening edit", // it only shows the form again
	"/sync/others sign", "/sync/connect ", "/messages/{id} mute",
	"/network/setup invite", "/network/setup refuse",
	"/homes open", "/homes upgrade", // these show an error in the row of its account
}

// noFolders is the letterbox of a computer on which no path exists.
type noFolders struct{}

func (noFolders) Choose(path string) error            { return reason.New("letterbox/no-folder", path) }
func (noFolders) Status() (api.FolderResponse, error) { return api.FolderResponse{}, nil }

// TestRejectedFormsMarkTheWrongField sends each form that signs no record with a wrong value, and checks which field is marked.
// TestEveryFormSignsOnce checks the others. It fails if the route tables have an action that neither covers.
func TestRejectedFormsMarkTheWrongField(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	street, ana, others := nodetest.Willow(t, true, "Bo")
	ana.Does(banking.ProposeBankAccount{Name: "Bank", Unit: "euro", Title: "Bank"})
	webtest.PassOpen("Bank", ana, others[0])
	nodetest.Decide([]string{"bylaw:host-name=coop.example.org"}, ana, others[0])
	member, newcomer := webtest.OpenAsMember(t, ana), webtest.NewBeginner(t, street, ana)
	member.Server.Attach(ana.Node, api.Process{SharedFolder: noFolders{}})
	long, actions, covered := strings.Repeat("x", 5000), webtest.Actions(), map[string]bool{}
	shop := webtest.NewPublicShop(t)
	seller, request := webtest.OpenAsMember(t, shop.Ana), shop.Request(t, "Zoe")
	sale, _ := shop.Sell(view.SaleItem{Product: "Bread", Quantity: 1})
	webtest.PublishCleaning(shop.Ana)
	booking := webtest.BookCleaning(t, shop.Ana, "Lena", "21 Canal Walk", 2)
	accepted := webtest.BookCleaning(t, shop.Ana, "Omar", "7 Quarry Hill", 2)
	shop.Do(shop.Ana, work.BookJob{Request: accepted.String()})
	job := "/jobs/" + client.JobID(accepted).String() + "/" + shop.Ana.Now().AddDate(0, 0, 2).Format(time.DateOnly)
	cancels := webtest.AskToCancel(t, shop.Ana, accepted)
	owes := "owes-" + others[0].See().Me.ID.String()
	lost := nodetest.Found(t, nodetest.NewStreet(), "Jo", "euro")
	lost.Does(billing.SetUpBilling{Address: new("1 Elm Street")})
	restored := webtest.OpenAsMember(t, nodetest.Restore(t, nodetest.NewStreet(), lost.Backup(), lost.Phrase(), "desk"))
	for _, c := range []struct {
		by                   *webtest.User
		at, do, values, want string
	}{
		{newcomer, "/found", "", "as=Jo&unit=hour&name=" + long, "name"},
		{newcomer, "/found", "", "name=Choir&unit=hour&as=A,B", "as"},
		{newcomer, "/found", "", "name=Choir&as=Jo&own=a+b", "own"},
		{newcomer, "/found", "", "name=Choir&as=Jo&unit=hour&zone=Europe/Atlantis", "zone"},
		{newcomer, "/join", "look", "code=x", "code"},
		{newcomer, "/join", "scan", "", "picture"},
		{newcomer, "/join", "", "as=A,B&code=" + ana.Code(0), "as"},
		{newcomer, "/restore", "", "", "backup-path"},
		{newcomer, "/found", "", "name=Choir&as=Jo&iso=own", "own"},
		{member, "/invites", "drive", "drive=x&code=" + ana.Code(0), "drive"},
		{member, "/invites", "", "uses=x", "uses"},
		{member, "/invites", "household", "household-limit-hour=x", "household-limit-hour"},
		{member, "/searches", "save", "words=" + long, "words"},
		{member, "/decisions/ask?for=approve", "attach",
			"title=T&options=A%0AB&target=A&kind=credit-limit&effect-who=Bo&effect-amount=x", "effect-amount"},
		{member, "/payments/code", "scan", "", "picture"},
		{member, "/offers/import", "", "", "table"},
		{member, "/offers/import", "import", "", "table"},
		{member, "/bills/import", "look", "", "table"},
		{member, "/bills/new", "look", "note=Tea&unit=euro&amount=2&" + owes + "=x", owes},
		{member, "/suppliers/import", "look", "", "table"},
		{member, "/books/move-in", "preview", "from=foodsoft", "table"},
		{member, "/books/move-in", "import", "from=foodsoft", "table"},
		{member, "/books/opening", "read", "", "file"},
		{member, "/books/bank/import", "preview", "", "statement"},
		{member, "/books/bank/import", "import", "", "statement"},
		{member, "/settings/reminders", "topics", "from=22:00", "from"},
		{member, "/settings/reminders", "email", "email=x", "email"},
		{seller, request, "accept", "total=x", "total"},
		{seller, sale, "customer", "name=Zoe&contact=" + long, "contact"},
		{seller, "/jobs/requests/" + booking.String(), "decline", "reason=" + long, "reason"},
		{seller, job, "keep", "request=" + cancels.String() + "&reason=" + long, "reason"},
		{member, "/words/check", "", "word=x", "word"},
		{member, "/computer/guard", "", "guard=passphrase&new=one&again=two", "again"},
		{member, "/computer/past", "", "", "evidence"},
		{member, "/network/setup", "found", "unit=hour&name=" + long, "name"},
		{member, "/network/setup", "join", "code=x", "code"},
		{member, "/remove", "", "coop=Elm+Street", "coop"},
		{restored, "/settings", "backup-folder", "folder=x", "folder"},
		{restored, "/computer/teller", "take-over", "number=x", "number"},
		{member, "/sync", "", "peer=x", "peer"},
		{member, "/sync", "folder", "folder=x", "folder"},
		{member, "/sync/connect", "look", "code=x", "code"},
		{member, "/sync/stick", "", "", "bundle"},
		{member, "/sync/pictures", "scan", "", "picture"},
		{member, "/sync/others", "look", "text=x", "text"},
	} {
		values, err := url.ParseQuery(c.values + "&do=" + c.do)
		if err != nil {
			t.Fatal(err)
		}
		webtest.CheckMarked(t, c.at+" "+c.do, c.by.Submit(webtest.FilledForm{Action: c.at, Values: values}), c.want)
		route, _, _ := strings.Cut(c.at, "?")
		covered[actions[webtest.PatternOf(route)+" "+c.do]] = true
	}
	for _, action := range actionsWithoutInput {
		if actions[action] == "" {
			t.Errorf("there is no action %q", action)
		}
		covered[actions[action]] = true
	}
	signs := webtest.SigningFunctions(t)
	for action, function := range actions {
		if signs(function) { // its form is checked before it signs, through the review if it has one
			route, _, _ := strings.Cut(action, " ")
			covered[function], covered[actions[route+" look"]] = true, true
		}
	}
	for action, function := range actions {
		if !covered[function] {
			t.Errorf("no test sends the form %q (%s) with a wrong value", action, function)
		}
	}
}
