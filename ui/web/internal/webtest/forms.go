package webtest

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/view"
	"coop/ui/api"
)

// FilledForm is a form of a page with the values that a browser would post.
type FilledForm struct {
	Action string
	Values url.Values
	typed  []*html.Node // the fields into which a user types
}

// FillForm finds the form of a page that has the action do, and types fields into it. Of several such forms it takes
// the first whose own values agree with fields. ok is false if there is none.
func FillForm(t *testing.T, at, page, do string, fields ...string) (found FilledForm, ok bool) {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	for n := range root.Descendants() {
		if n.Data != "form" || Attribute(n, "method") != "post" || Attribute(n, "action") == "/language" {
			continue
		}
		form, actions := readForm(root, n)
		if !slices.Contains(actions, do) && (do != "" || len(actions) > 0) {
			continue
		}
		if form.Action == "" {
			form.Action = at
		}
		agrees := true
		for field := range slices.Chunk(fields, 2) {
			agrees = agrees && (!form.Values.Has(field[0]) || form.Values.Get(field[0]) == field[1])
			form.Values.Set(field[0], field[1])
		}
		form.Values.Set("do", do)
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
func readForm(root, n *html.Node) (form FilledForm, actions []string) {
	form = FilledForm{Action: Attribute(n, "action"), Values: url.Values{}}
	for field := range root.Descendants() {
		name, kind := Attribute(field, "name"), Attribute(field, "type")
		attached := Attribute(field, "form") != "" && Attribute(field, "form") == Attribute(n, "id")
		if name == "" || (!attached && !slices.Contains(slices.Collect(field.Ancestors()), n)) {
			continue
		}
		if field.Data == "textarea" || (field.Data == "input" && !slices.Contains(untypedInputs, kind)) {
			form.typed = append(form.typed, field)
		}
		switch {
		case name == "do":
			actions = append(actions, Attribute(field, "value"))
		case field.Data == "textarea" && field.FirstChild != nil:
			form.Values.Add(name, field.FirstChild.Data)
		case field.Data == "select":
			form.Values.Add(name, chosenOption(field))
		case field.Data != "input" || kind == "file":
		case (kind != "radio" && kind != "checkbox") || strings.Contains(AttributeNames(field), "checked"):
			form.Values.Add(name, Attribute(field, "value"))
		}
	}
	return form, actions
}

// Submit posts a form, whatever the status of the answer.
func (p *User) Submit(form FilledForm) (page string) {
	p.TB.Helper()
	resp, err := p.Client.PostForm(p.BaseURL+form.Action, form.Values)
	if err != nil {
		p.TB.Fatal(err)
	}
	return p.Read(resp, err, resp.StatusCode)
}

func settlesEdit(ack *record.Record) bool {
	s, _ := view.DecodeFields[coop.Settlement](ack)
	return s.Edit != record.ID{}
}

// SignedRecords counts this device's records other than acknowledgements and expiries, which a teller signs by itself.
func (p *User) SignedRecords() (n int) {
	p.TB.Helper()
	device := p.See().Device // which waits for pending writes
	for i := range p.Store.Count() {
		if r, err := p.Store.Record(i); err != nil {
			p.TB.Fatal(err)
		} else if r.Device == device && (r.Kind != coop.KindAck || settlesEdit(r)) && r.Kind != coop.KindExpire {
			n++
		}
	}
	return n
}

// FormTrial sends forms in all the ways that could sign them twice, and notes which actions it has covered.
type FormTrial struct {
	*User
	T       *testing.T
	Covered map[string]bool // by the name of the action's function

	Unreviewed bool // whether the page's reviews belong to other forms
}

// fillReview fills in the form of a page that leads to a review.
func (f FormTrial) fillReview(at, page string, fields []string) (FilledForm, bool) {
	form, ok := FillForm(f.T, at, page, "look", fields...)
	return form, ok && !f.Unreviewed
}

// Steps loads a form in a new tab and goes through its review, if it has one. It returns each form that the tab has
// posted or is about to post; the last one signs. It returns nil if the page has no such form.
func (f FormTrial) Steps(at, do string, fields []string) (forms []FilledForm) {
	f.T.Helper()
	page := f.Get(at)
	if first, reviewed := f.fillReview(at, page, fields); reviewed {
		forms, at, page, fields = append(forms, first), first.Action, f.Submit(first), nil
	}
	last, ok := FillForm(f.T, at, page, do, fields...)
	if !ok {
		return nil
	}
	return append(forms, last)
}

// checkEdit checks that a review's button for editing, if it has one, leads back to the form.
func (f FormTrial) checkEdit(at string, fields []string) {
	f.T.Helper()
	steps := f.Steps(at, "change", fields)
	if steps == nil {
		return
	}
	page := f.Submit(steps[len(steps)-1])
	if _, ok := FillForm(f.T, at, page, "look"); !ok {
		f.T.Errorf("%s: the review does not lead back to the form:\n%s", at, MainText(page))
	}
}

// Send signs the form with the action do on the page at, and checks that repeating it signs nothing. Before that,
// it checks the form with [FormTrial.checkMarks]. It returns the path of the result.
func (f FormTrial) Send(at, do string, fields ...string) (result string) {
	f.T.Helper()
	f.checkMarks(at, do, fields)
	f.checkSpellings(at, do, fields)
	first, second := f.Steps(at, do, fields), f.Steps(at, do, fields)
	if first == nil {
		f.T.Fatalf("%s has no form %q:\n%s", at, do, MainText(f.Get(at)))
	}
	if len(first) > 1 {
		f.checkEdit(at, fields)
	}
	signing := first[len(first)-1]
	route, _, _ := strings.Cut(signing.Action, "?")
	f.Covered[Actions()[PatternOf(route)+" "+do]] = true
	before := f.SignedRecords()
	page := f.Submit(signing)
	signed := f.SignedRecords()
	if signed == before {
		f.T.Fatalf("%s %q signed nothing:\n%s", at, do, MainText(page))
	}
	check := func(how string, form FilledForm) {
		f.T.Helper()
		answer := f.Submit(form)
		if now := f.SignedRecords(); now != signed {
			f.T.Errorf("%s %q: %s signed again", at, do, how)
			signed = now
		} else if do != "leave" && !strings.Contains(MainText(answer), "This form was already sent") {
			f.T.Errorf("%s %q: %s does not say that the form was sent:\n%s", at, do, how, MainText(answer))
		}
	}
	for _, form := range first {
		check("a reload", form)
	}
	check("a second tab", second[len(second)-1])
	if len(first) == 1 && do != "leave" { // Back loads the form anew, and the browser restores what was typed
		restored := FilledForm{Action: signing.Action, Values: url.Values{}}
		for name, values := range signing.Values {
			restored.Values[name] = values
		}
		restored.Values.Set("once", api.NewToken())
		check("Back", restored)
	}
	return PagePath(page)
}

// formCoop is a co-op of four members, in which Ana sends forms.
type formCoop struct {
	FormTrial
	Street *nodetest.Street
	Others []*nodetest.House // Bo, Chiara and Dilnoza
}

// NewFormCoop founds a [formCoop] that notes in covered which actions it has tried.
func NewFormCoop(t *testing.T, covered map[string]bool) formCoop {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara", "Dilnoza")
	return formCoop{FormTrial{User: OpenAsMember(t, ana), T: t, Covered: covered}, street, others}
}

// AwaitAll waits until all members have the same records.
func (c formCoop) AwaitAll() { nodetest.AwaitSame(append(slices.Clone(c.Others), c.House)...) }

// ByBo has Bo execute a command, and returns the ID of its record once everyone has it.
func (c formCoop) ByBo(cmd command.Command) string {
	made := c.Others[0].Does(cmd)
	c.AwaitAll()
	return made.String()
}

// chosenOption returns the value that a browser would send for a select element.
func chosenOption(menu *html.Node) string {
	var chosen *html.Node
	for n := range menu.Descendants() {
		if n.Data == "option" && (chosen == nil || strings.Contains(AttributeNames(n), "selected")) {
			chosen = n
		}
	}
	if chosen == nil {
		return ""
	}
	if slices.ContainsFunc(chosen.Attr, func(a html.Attribute) bool { return a.Key == "value" }) {
		return Attribute(chosen, "value")
	}
	return chosen.FirstChild.Data
}

// CheckConcurrentEdits opens a form once for each pair of a field and a value, and then saves each copy with that one
// edit. It checks that no copy undoes an earlier one's edit.
func CheckConcurrentEdits(t *testing.T, u *User, at, do string, fields ...string) {
	t.Helper()
	var copies []FilledForm
	for field := range slices.Chunk(fields, 2) {
		form, _ := FillForm(t, at, u.Get(at), do, field...)
		copies = append(copies, form)
	}
	for _, form := range copies {
		u.Submit(form)
	}
	saved, _ := FillForm(t, at, u.Get(at), do)
	for field := range slices.Chunk(fields, 2) {
		if got := saved.Values[field[0]]; !slices.Equal(got, field[1:]) {
			t.Errorf("%s has the %s %q, want %q", at, field[0], got, field[1])
		}
	}
}
