package web_test

import (
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"coop/crdt/proposal"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/web"
)

// wrongValue returns a value that a field does not accept. It is no number, date or name, and too long for a text.
func wrongValue(field *html.Node) string {
	switch name := attribute(field, "name"); {
	case attribute(field, "inputmode") != "":
		return "x"
	case field.Data == "textarea" && (name == "text" || name == "agenda"):
		return strings.Repeat("x", proposal.MaxTextLen+1)
	case field.Data == "textarea":
		return strings.Repeat("x", 40_000)
	}
	return strings.Repeat("x", 5000)
}

// unreadFields lists, by route, action and name, the fields that an action ignores.
var unreadFields = []string{
	"/offers/{id} unsay new", "/orders/{id} save q", // they belong to another button
	"/books/bank/new propose holder", // the account is a cash box
}

// rowField matches the fields of forms that have any number of like rows. Only the rows in use are checked.
var rowField = regexp.MustCompile(`^(pledge|owes|amount)-`)

// checkMarks sends a valid form once for each field into which a user types, with a wrong value there, and checks that
// the answer marks that field alone.
func (f formTrial) checkMarks(at, do string, fields []string) {
	f.t.Helper()
	page := f.get(at)
	form, ok := fillForm(f.t, at, page, "look", fields...)
	if !ok {
		form, _ = fillForm(f.t, at, page, do, fields...)
	}
	route, _, _ := strings.Cut(at, "?")
	route = patternOf(route)
	for _, field := range form.typed {
		name := attribute(field, "name")
		key := route + " " + do + " " + name
		if slices.Contains(unreadFields, key) || rowField.MatchString(name) && form.values.Get(name) == "" {
			continue
		}
		wrong := filledForm{action: form.action, values: maps.Clone(form.values)}
		wrong.values.Set(name, wrongValue(field))
		wrong.values.Del("once")
		checkMarked(f.t, key, f.submit(wrong), name)
	}
}

// actionsWithoutInput lists actions that sign no record and have no field to mark. One stands for all that have the
// same function.
var actionsWithoutInput = []string{
	"/ allow", "/ dismiss", "/ refuse", "/news hear", "/news seen", "/offers/{id} hide-here", "/searches delete",
	"/money/pay change", "/treasury stay", "/books export", "/books/report export", "/invites admit", "/sample open", "/sample remove",
	"/settings backup", "/settings clock", "/settings habits", "/settings keys", "/settings stop", "/settings theme",
	"/settings trust", "/computer/guard lock", "/computer/past read", "/computer/past remove", "/sync relay",
	"/sync/stick save", "/sync/pictures ", "/sync/pictures take", "/sync/others replace",
	"/settings/reminders desktop", "/settings/reminders push",
	"/requests/{id} decline", "/requests/{id} forget",
	"/sync/others sign", "/sync/connect ",
	"/homes open", "/homes upgrade", // these show an error in the row of its account
}

// TestRejectedForms sends each form that signs no record with a wrong value, and checks which field is marked.
// [TestSweepEveryFormSignsOnce] checks the others. It fails if the route tables have an action that neither covers.
func TestRejectedForms(t *testing.T) {
	t.Parallel()
	street, ana, others := nodetest.Willow(t, true, "Bo")
	ana.Does(wish.ProposeBankAccount{Name: "Bank", Unit: "euro", Title: "Bank"})
	passOpen("Bank", ana, others[0])
	nodetest.Decide([]string{"bylaw:host-name=coop.example.org"}, ana, others[0])
	member, newcomer := openAsMember(t, ana), newBeginner(t, street, ana)
	long, actions, covered := strings.Repeat("x", 5000), web.Actions(), map[string]bool{}
	shop := newPublicShop(t)
	seller, request := openAsMember(t, shop.ana), shop.request(t, "Zoe")
	sale, _ := shop.sell(desk.SaleItem{Product: "Bread", Quantity: 1})
	owes := "owes-" + others[0].See().Me.ID.String()
	for _, c := range []struct {
		by                   *testUser
		at, do, values, want string
	}{
		{newcomer, "/found", "", "as=Jo&unit=hour&name=" + long, "name"},
		{newcomer, "/found", "", "name=Choir&unit=hour&as=A,B", "as"},
		{newcomer, "/found", "", "name=Choir&as=Jo&own=a+b", "own"},
		{newcomer, "/join", "look", "code=x", "code"},
		{newcomer, "/join", "scan", "", "picture"},
		{newcomer, "/join", "", "as=A,B&code=" + ana.Code(0), "as"},
		{newcomer, "/restore", "", "", "backup"},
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
		{member, "/books/bank/import", "preview", "", "statement"},
		{member, "/books/bank/import", "import", "", "statement"},
		{member, "/settings/reminders", "topics", "from=22:00", "from"},
		{member, "/settings/reminders", "email", "email=x", "email"},
		{seller, request, "accept", "total=x", "total"},
		{seller, sale, "customer", "name=Zoe&contact=" + long, "contact"},
		{member, "/words/check", "", "word=x", "word"},
		{member, "/computer/guard", "", "guard=passphrase&new=one&again=two", "again"},
		{member, "/computer/past", "", "", "evidence"},
		{member, "/remove", "", "coop=Elm+Street", "coop"},
		{member, "/sync", "", "peer=x", "peer"},
		{member, "/sync/connect", "look", "code=x", "code"},
		{member, "/sync/stick", "", "", "bundle"},
		{member, "/sync/pictures", "scan", "", "picture"},
		{member, "/sync/others", "look", "text=x", "text"},
	} {
		values, err := url.ParseQuery(c.values + "&do=" + c.do)
		if err != nil {
			t.Fatal(err)
		}
		checkMarked(t, c.at+" "+c.do, c.by.submit(filledForm{action: c.at, values: values}), c.want)
		route, _, _ := strings.Cut(c.at, "?")
		covered[actions[patternOf(route)+" "+c.do]] = true
	}
	for _, action := range actionsWithoutInput {
		if actions[action] == "" {
			t.Errorf("there is no action %q", action)
		}
		covered[actions[action]] = true
	}
	signs := signingFunctions(t)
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

// checkMarked checks that the answer to a form marks one field.
func checkMarked(t *testing.T, form, answer, want string) {
	t.Helper()
	if got := markedFields(t, answer); got != want {
		_, errors, _ := strings.Cut(answer, "data-code=")
		t.Errorf("%s marks %q, want %q: %.40q %.200s", form, got, want, errors, mainText("<main "+errors))
	}
}
