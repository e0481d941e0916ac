package web_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/net/html"

	"coop/crdt/coop"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web"
)

// filledForm is a form of a page with the values that a browser would post.
type filledForm struct {
	action string
	values url.Values
	typed  []*html.Node // the fields into which a user types
}

// fillForm finds the form of a page that has the action do, and types fields into it. Of several such forms it takes
// the first whose own values agree with fields. ok is false if there is none.
func fillForm(t *testing.T, at, page, do string, fields ...string) (found filledForm, ok bool) {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	for n := range root.Descendants() {
		if n.Data != "form" || attribute(n, "method") != "post" || attribute(n, "action") == "/language" {
			continue
		}
		form, actions := readForm(root, n)
		if !slices.Contains(actions, do) && (do != "" || len(actions) > 0) {
			continue
		}
		if form.action == "" {
			form.action = at
		}
		agrees := true
		for field := range slices.Chunk(fields, 2) {
			agrees = agrees && (!form.values.Has(field[0]) || form.values.Get(field[0]) == field[1])
			form.values.Set(field[0], field[1])
		}
		form.values.Set("do", do)
		if agrees {
			return form, true
		}
		if !ok {
			found, ok = form, true
		}
	}
	return found, ok
}

// untypedInputs are the types of input into which a user cannot type.
var untypedInputs = []string{"hidden", "radio", "checkbox", "file"}

// readForm returns the default values of a form, and the actions that it offers.
func readForm(root, n *html.Node) (form filledForm, actions []string) {
	form = filledForm{action: attribute(n, "action"), values: url.Values{}}
	for field := range root.Descendants() {
		name, kind := attribute(field, "name"), attribute(field, "type")
		attached := attribute(field, "form") != "" && attribute(field, "form") == attribute(n, "id")
		if name == "" || !attached && !slices.Contains(slices.Collect(field.Ancestors()), n) {
			continue
		}
		if field.Data == "textarea" || field.Data == "input" && !slices.Contains(untypedInputs, kind) {
			form.typed = append(form.typed, field)
		}
		switch {
		case name == "do":
			actions = append(actions, attribute(field, "value"))
		case field.Data == "textarea" && field.FirstChild != nil:
			form.values.Add(name, field.FirstChild.Data)
		case field.Data != "input" || kind == "file":
		case kind != "radio" && kind != "checkbox" || strings.Contains(attributeNames(field), "checked"):
			form.values.Add(name, attribute(field, "value"))
		}
	}
	return form, actions
}

// submit posts a form, whatever the status of the answer.
func (p *testUser) submit(form filledForm) (page string) {
	p.t.Helper()
	resp, err := p.browser.PostForm(p.baseURL+form.action, form.values)
	if err != nil {
		p.t.Fatal(err)
	}
	return p.read(resp, err, resp.StatusCode)
}

// signedRecords counts the stored records that are not acknowledgements.
func (p *testUser) signedRecords() (n int) {
	p.t.Helper()
	p.See() // waits for pending writes
	for i := range p.Store.Count() {
		if r, err := p.Store.Record(i); err != nil {
			p.t.Fatal(err)
		} else if r.Kind != coop.KindAck {
			n++
		}
	}
	return n
}

// formTrial sends forms in all the ways that could sign them twice, and notes which actions it has covered.
type formTrial struct {
	*testUser
	t       *testing.T
	covered map[string]bool // by the name of the action's function
}

// steps loads a form in a new tab and goes through its review, if it has one. It returns each form that the tab has
// posted or is about to post; the last one signs. It returns nil if the page has no such form.
func (f formTrial) steps(at, do string, fields []string) (forms []filledForm) {
	f.t.Helper()
	page := f.get(at)
	if first, reviewed := fillForm(f.t, at, page, "look", fields...); reviewed {
		forms, at, page, fields = append(forms, first), first.action, f.submit(first), nil
	}
	last, ok := fillForm(f.t, at, page, do, fields...)
	if !ok {
		return nil
	}
	return append(forms, last)
}

// send signs the form with the action do on the page at, and checks that repeating it signs nothing. Before that,
// it checks the form with [formTrial.checkMarks]. It returns the path of the result.
func (f formTrial) send(at, do string, fields ...string) (result string) {
	f.t.Helper()
	f.checkMarks(at, do, fields)
	first, second := f.steps(at, do, fields), f.steps(at, do, fields)
	if first == nil {
		f.t.Fatalf("%s has no form %q:\n%s", at, do, mainText(f.get(at)))
	}
	signing := first[len(first)-1]
	route, _, _ := strings.Cut(signing.action, "?")
	f.covered[web.Actions()[patternOf(route)+" "+do]] = true
	before := f.signedRecords()
	page := f.submit(signing)
	signed := f.signedRecords()
	if signed == before {
		f.t.Fatalf("%s %q signed nothing:\n%s", at, do, mainText(page))
	}
	check := func(how string, form filledForm) {
		f.t.Helper()
		answer := f.submit(form)
		if now := f.signedRecords(); now != signed {
			f.t.Errorf("%s %q: %s signed again", at, do, how)
			signed = now
		} else if do != "leave" && !strings.Contains(mainText(answer), "This form was already sent") {
			f.t.Errorf("%s %q: %s does not say that the form was sent:\n%s", at, do, how, mainText(answer))
		}
	}
	for _, form := range first {
		check("a reload", form)
	}
	check("a second tab", second[len(second)-1])
	if len(first) == 1 && do != "leave" { // Back loads the form anew, and the browser restores what was typed
		restored := filledForm{action: signing.action, values: url.Values{}}
		for name, values := range signing.values {
			restored.values[name] = values
		}
		restored.values.Set("once", api.NewToken())
		check("Back", restored)
	}
	return pagePath(page)
}

// moreForms has a function for each section that sends its forms in a co-op of its own, with [formTrial.send].
var moreForms []func(t *testing.T, covered map[string]bool)

// TestSweepEveryFormSignsOnce sends each form that signs again by reload, Back and a second tab, and once with a
// wrong value in each of its fields. It fails if the route table has a signing action that it does not try.
func TestSweepEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara", "Dilnoza")
	bo, all := others[0], append(others, ana)
	covered := map[string]bool{}
	a := formTrial{openAsMember(t, ana), t, covered}
	byBo := func(w wish.Wish) string {
		made := bo.Does(w)
		nodetest.AwaitSame(all...)
		return made.String()
	}
	decide := func(effect string) {
		nodetest.AwaitSame(all...)
		nodetest.Decide([]string{effect}, ana, others[0], others[1])
		nodetest.AwaitSame(all...)
	}

	// Listings and comments.
	jam := a.send("/offers/new", "", "kind", "offer", "title", "Jam", "expires", ana.Now().AddDate(0, 0, 2).Format(time.DateOnly))
	a.send(jam+"/edit", "", "title", "Plum jam")
	a.send(jam+"/history/"+strings.TrimPrefix(jam, "/offers/"), "")
	a.send(jam, "renew")
	a.send(jam, "say", "text", "Two jars are left.")
	a.send(jam, "reword", "new", "One jar is left.")
	a.send(jam, "unsay")
	a.send(jam, "close")
	a.send(jam, "reopen")
	a.send(jam, "close") // not a repeat, because it was reopened in between
	a.send(strings.Replace(jam, "/offers/", "/erase/", 1), "")
	bread := "/offers/" + byBo(wish.AddListing{Listing: listingCalled("Bread")})
	a.send(bread, "hide", "why", "Spam")
	a.send(bread, "show", "why", "A mistake")

	// Money.
	a.send(a.send("/money/pay", "sign", "to", "Bo", "amount", "1", "unit", "euro"), "cancel")
	a.send("/money/ask", "sign", "to", "Bo", "amount", "2", "unit", "hour")
	a.send("/money", "cancel")
	pay := wish.Pay{Who: "Ana", Amount: "3", Unit: "euro"}
	a.send("/", "accept", "id", byBo(pay))
	a.send("/", "decline", "id", byBo(pay))
	a.send("/payments/"+byBo(pay), "decline")
	a.send(a.send("/payments/"+byBo(pay), "accept"), "back", "amount", "1")
	a.send("/money", "always", "max", "5")
	a.send("/money", "by-hand")
	byBo(wish.Pay{Who: "treasury", Amount: "10", Unit: "euro"})
	decide("budget:Bo,4 euro,Paint,0,0")
	task := nodetest.Ask(ana, func(d *desk.Desk) desk.Task {
		return d.Tasks()[slices.IndexFunc(d.Tasks(), func(l desk.TaskList) bool { return l.Kind == desk.TaskPayExpense })].Tasks[0]
	})
	a.send("/treasury/pay?line=0&of="+task.Budget.Proposal.String(), "sign", "amount", "1")

	// Decisions and drafts.
	a.send(a.send("/drafts/new", "", "title", "House rules", "text", "Close the door."), "", "text", "Close the gate.")
	a.send(a.send("/decisions/new?what=poll", "open", "title", "A shed"), "withdraw")
	poll := a.send("/decisions/new?what=poll", "open", "title", "A bell")
	a.send(poll, "vote", "option", "yes")

	// People and devices.
	withApproval, err := ana.Invite(t.Context(), 2, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	street.Meet(ana, nodetest.Join(t, street, withApproval.Code, "Emre"))
	ana.Await("Emre asks to join", func(d *desk.Desk) bool { return len(d.AtDoor()) > 0 })
	a.send("/people", "admit")
	a.send("/", "propose-guests")
	a.send("/invites", "back")
	a.send("/computer", "rename", "name", "Anna")
	spare := start.NewWords()
	a.send("/words/spare", "", "shown", spare, "spare", spare)
	for _, device := range []struct{ name, do string }{{"phone", "out"}, {"desk", "seat"}} {
		h := nodetest.Join(t, street, ana.DeviceCode(0), device.name)
		street.Meet(ana, h)
		h.Await("joined", nodetest.Joined)
		nodetest.AwaitSame(ana, h)
		a.send("/settings", device.do, "device", h.See().Device.String())
	}
	nodetest.AwaitSame(all...)
	formTrial{openAsMember(t, others[2]), t, covered}.send("/computer", "leave", "coop", "Willow Street")

	for _, send := range moreForms {
		send(t, covered)
	}

	// A teller's node closes an overdue vote by itself as soon as it may, so a test cannot get there first. Closing
	// twice is against the rules in any case.
	covered[web.Actions()["/decisions/{id} close"]] = true

	signs := signingFunctions(t)
	for action, function := range web.Actions() {
		if signs(function) && !covered[function] {
			t.Errorf("the action %q (%s) signs, but this test does not send its form", action, function)
		}
	}
	for function := range covered {
		if !signs(function) {
			t.Errorf("%s signs, but signingFunctions does not find it", function)
		}
	}
}

// signingFunctions returns a test for whether a function that [web.Actions] names calls visit.do, directly or not. It
// fails if any other function executes a command, because that would bypass the check for repeats.
func signingFunctions(t *testing.T) func(string) bool {
	calls := map[string][]string{}
	files, _ := filepath.Glob("*.go")
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok {
				calls[f.Name.Name] = append(calls[f.Name.Name], callees(f)...)
			}
		}
	}
	signs := map[string]bool{"do": true}
	for grown := true; grown; {
		grown = false
		for caller, called := range calls {
			if !signs[caller] && slices.ContainsFunc(called, func(name string) bool { return signs[name] }) {
				signs[caller], grown = true, true
			}
		}
	}
	for caller, called := range calls {
		if caller != "do" && slices.Contains(called, "client.Do") {
			t.Errorf("%s executes a command without visit.do", caller)
		}
	}
	return func(function string) bool {
		name, _, _ := strings.Cut(function, " ")
		return signs[name]
	}
}

// callees returns the names of the functions and methods that f calls. A method of a field is also given with the
// field's name, as in "client.Do".
func callees(f *ast.FuncDecl) (names []string) {
	for n := range ast.Preorder(f) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			continue
		}
		switch fun := call.Fun.(type) {
		case *ast.Ident:
			names = append(names, fun.Name)
		case *ast.SelectorExpr:
			names = append(names, fun.Sel.Name)
			if field, ok := fun.X.(*ast.SelectorExpr); ok {
				names = append(names, field.Sel.Name+"."+fun.Sel.Name)
			}
		}
	}
	return names
}

// TestRepeatedForms checks when a form with the same content counts as a repeat, and when it is a new one.
func TestRepeatedForms(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	a := formTrial{openAsMember(t, ana), t, map[string]bool{}}
	listing := func() filledForm { return a.steps("/offers/new", "", []string{"kind", "offer", "title", "Jam"})[0] }
	payment := func() filledForm {
		return a.steps("/money/pay", "sign", []string{"to", "Bo", "amount", "1", "unit", "euro"})[1]
	}
	wantSigned := func(what string, want int, send func()) {
		t.Helper()
		before := a.signedRecords()
		send()
		if got := a.signedRecords() - before; got != want {
			t.Errorf("%s signed %d records, want %d", what, got, want)
		}
	}
	wantSigned("eight tabs at once", 1, func() {
		var tabs sync.WaitGroup
		for range 8 {
			form := listing()
			tabs.Go(func() { a.submit(form) })
		}
		tabs.Wait()
	})
	wantSigned("sending again on purpose", 1, func() {
		again, _ := fillForm(t, "", a.submit(listing()), "")
		a.submit(again)
		a.submit(again)
	})
	wantSigned("a payment that is reviewed again after the first", 2, func() {
		a.submit(payment())
		a.submit(payment())
	})
	wantSigned("a reload of a new invitation", 1, func() {
		for range 2 {
			a.postExpecting("/invites", http.StatusOK, "once", "invitation")
		}
	})
	wantSigned("a reload after a restart", 1, func() {
		form := payment()
		a.submit(form)
		ana.Reopen()
		a.testUser = openAsMember(t, ana)
		a.submit(form)
	})
	a.submit(listing())
	a.server.Later(time.Hour)
	wantSigned("the same listing an hour later", 1, func() { a.submit(listing()) })
}
