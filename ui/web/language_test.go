package web_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"log/slog"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/template/parse"
	"time"

	"golang.org/x/net/html"

	"coop/crdt/rules/listing"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/web"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// terms lists the keywords of the API that pages and messages translate at run time.
var terms = []string{
	"associate", "member", "resting", "left", "expelled", "awaited", "open", "closed", "passed", "rejected", "withdrawn",
	"pending", "accepted", "declined", "cancelled", "yes", "no", "abstain", "ordinary", "governance", "constitutional",
	"title", "text", "kind", "price", "category", "quantity", "place", "expires", "tags", "status", "code", "list", "photos", "offer", "need",
	"listing", "comment", "proposal", "members", "office", "rest", "expel", "readmit", "credit-limit", "budget", "budget-end", "erase",
	"archive", "rules", "bylaw", "tellers", "recover", "sponsor", "treasurer", "moderator", "treasury", "gift", "swap", "one hour", "one euro",
	"hour", "euro", "{0} hour", "{0} euro", "{0} and {1}",
	"requested", "delivered", "received", "returned", "disputed", "settled", "settle", "sealed",
	"withheld", "erased", "search",
	"agreement", "suspend", "reinstate", "Pay: {0}", "Payroll deductions",
}

// sentences returns every English sentence of the pages, each with a file that uses it.
func sentences(t *testing.T) map[string]string {
	t.Helper()
	said := map[string]string{}
	for _, term := range terms {
		said[term] = "terms"
	}
	for day := range 7 {
		said[time.Weekday(day).String()] = "a day"
	}
	for month := range 12 {
		said[time.Month(month+1).String()] = "a month"
	}
	for _, path := range webtest.Sources(t, webtest.PageFiles, webtest.PartialFiles, "../storefront/pages/*.html") {
		addTemplateSentences(t, path, said)
	}
	for _, path := range webtest.Sources(t, webtest.GoFiles, "../api/*.go", "../api/*api/*.go", "../storefront/*.go", "../words/*.go") {
		addGoSentences(t, path, said)
	}
	maps.DeleteFunc(said, func(s, _ string) bool { return !letters.MatchString(place.ReplaceAllString(s, "")) && s[0] == '{' })
	return said
}

var (
	letters = regexp.MustCompile(`\p{L}`)
	place   = regexp.MustCompile(`\{(\d+)[^}]*\}`)
)

// addTemplateSentences adds the sentences of a template file to said.
func addTemplateSentences(t *testing.T, path string, said map[string]string) {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	tree := parse.New(path)
	tree.Mode = parse.SkipFuncCheck
	trees := map[string]*parse.Tree{}
	if _, err := tree.Parse(string(b), "", "", trees); err != nil {
		t.Fatal(err)
	}
	for _, tree := range trees {
		for _, c := range commands(tree.Root) {
			name, _ := c.Args[0].(*parse.IdentifierNode)
			if name == nil || translatingFuncs[name.Ident] == 0 {
				continue
			}
			for _, arg := range c.Args[1 : translatingFuncs[name.Ident]+1] {
				text, ok := arg.(*parse.StringNode)
				if !ok {
					t.Errorf("%s: %s says what no translation can know", path, c)
					continue
				}
				said[text.Text] = path
			}
		}
	}
}

// commands returns all calls in a part of a template.
func commands(n parse.Node) (all []*parse.CommandNode) {
	pipe := func(p *parse.PipeNode) {
		if p == nil {
			return
		}
		for _, c := range p.Cmds {
			all = append(all, c)
			for _, arg := range c.Args {
				all = append(all, commands(arg)...)
			}
		}
	}
	branch := func(b parse.BranchNode) {
		pipe(b.Pipe)
		all = append(all, commands(b.List)...)
		if b.ElseList != nil {
			all = append(all, commands(b.ElseList)...)
		}
	}
	switch n := n.(type) {
	case *parse.ListNode:
		for _, one := range n.Nodes {
			all = append(all, commands(one)...)
		}
	case *parse.PipeNode:
		pipe(n)
	case *parse.ActionNode:
		pipe(n.Pipe)
	case *parse.TemplateNode:
		pipe(n.Pipe)
	case *parse.IfNode:
		branch(n.BranchNode)
	case *parse.WithNode:
		branch(n.BranchNode)
	case *parse.RangeNode:
		branch(n.BranchNode)
	}
	return all
}

// translatingFuncs maps each translating function to the number of its leading arguments that are sentences.
var translatingFuncs = map[string]int{"say": 1, "count": 2, "date": 1, "Say": 1, "SayCount": 2, "FormatDate": 1, "Time": 1}

// addGoSentences adds the sentences and page titles of a Go file to said.
func addGoSentences(t *testing.T, path string, said map[string]string) {
	t.Helper()
	lines := token.NewFileSet()
	f, err := parser.ParseFile(lines, path, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	note := func(e ast.Expr) bool {
		text, ok := text(e)
		if ok {
			said[text] = path
		}
		return ok
	}
	titled := map[ast.Expr]bool{} // the fields of kit.Page literals
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			name, ok := n.Fun.(*ast.SelectorExpr)
			if !ok || translatingFuncs[name.Sel.Name] > len(n.Args) {
				return true
			}
			for _, arg := range n.Args[:translatingFuncs[name.Sel.Name]] {
				if !note(arg) && strings.HasPrefix(path, "internal") && !passedOn[filepath.ToSlash(path)+" "+name.Sel.Name] {
					t.Errorf("%s says what no translation can know", lines.Position(n.Pos()))
				}
			}
		case *ast.AssignStmt:
			if name, ok := n.Lhs[0].(*ast.Ident); ok && name.Name == "title" {
				note(n.Rhs[0])
			}
		case *ast.CompositeLit:
			for _, field := range n.Elts {
				isPage := n.Type != nil && strings.TrimPrefix(types.ExprString(n.Type), "kit.") == "Page"
				titled[field] = titled[field] || isPage || isTableSpec(n.Type)
				if row, ok := field.(*ast.CompositeLit); ok && isTableSpec(n.Type) { // in a list of them
					for _, field := range row.Elts {
						titled[field] = true
					}
				}
			}
		case *ast.KeyValueExpr:
			name, _ := n.Value.(*ast.Ident)
			if key, ok := n.Key.(*ast.Ident); ok && (key.Name == "title" || key.Name == "Title" && titled[n]) && !note(n.Value) && (name == nil || name.Name != "title") {
				t.Errorf("%s: the title is no sentence; what people wrote goes into its place", lines.Position(n.Pos()))
			}
		}
		return true
	})
}

// isTableSpec reports whether a type is that of an export's table or column, or a list of those.
func isTableSpec(e ast.Expr) bool {
	return e != nil && tableSpec.MatchString(types.ExprString(e))
}

var tableSpec = regexp.MustCompile(`\b(SubjectTable|ColumnSpec)$`)

// passedOn lists, by file and function, the calls that only pass on a caller's sentence.
var passedOn = map[string]bool{"internal/kit/say.go Say": true, "internal/kit/format.go Time": true, "internal/kit/render.go Say": true}

// text returns the value of a string literal or a concatenation of literals.
func text(e ast.Expr) (string, bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(e.Value)
		return text, err == nil && e.Kind == token.STRING
	case *ast.BinaryExpr:
		x, first := text(e.X)
		y, second := text(e.Y)
		return x + y, first && second
	}
	return "", false
}

// places returns the distinct argument numbers in a sentence's placeholders.
func places(sentence string) (all []string) {
	for _, p := range place.FindAllStringSubmatch(sentence, -1) {
		all = append(all, p[1])
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// TestEverySentenceIsTranslated checks that each language translates every sentence and message with the same arguments, and has no
// unused entries.
func TestEverySentenceIsTranslated(t *testing.T) {
	said := sentences(t)
	if len(said) < 200 {
		t.Fatalf("only %d sentences were found", len(said))
	}
	for _, l := range words.Languages()[1:] {
		checkOneTranslationPerKey(t, l.Tag)
		for code, e := range words.Window.Says {
			own, ok := l.Says[code]
			if !ok {
				t.Errorf("%s has no words for %s:\n%s\n%s", l.Name, code, e.Text, e.Hint)
			} else if code != "effect/form" && !slices.Equal(places(own.Text), places(e.Text)) {
				t.Errorf("%s: %s names other things: %s", l.Name, code, own.Text)
			}
		}
		for sentence, where := range said {
			own, ok := l.Says[sentence]
			if !ok {
				t.Errorf("%s has no words for what %s says:\n%s", l.Name, where, sentence)
			} else if !slices.Equal(places(own.Text), places(sentence)) {
				t.Errorf("%s names other things: %s", l.Name, own.Text)
			}
		}
		for key, e := range l.Says {
			if code, forTerminal := strings.CutPrefix(key, "cli:"); forTerminal { // these may name commands
				if english, ok := words.English.Says[code]; !ok {
					t.Errorf("%s translates an unknown code: %s", l.Name, key)
				} else if code != "effect/form" && !slices.Equal(places(e.Text), places(english.Text)) {
					t.Errorf("%s: %s names other things: %s", l.Name, key, e.Text)
				}
				continue
			}
			if _, code := words.Window.Says[key]; !code && said[key] == "" {
				t.Errorf("%s has words for what nobody says: %s", l.Name, key)
			}
			if namesCommand.MatchString(e.Text + e.Hint) {
				t.Errorf("%s names a command: %s %s", l.Name, e.Text, e.Hint)
			}
		}
	}
}

// checkOneTranslationPerKey fails if the files of a language translate a key in different ways. Keys are global, so
// one translation would silently replace the other.
func checkOneTranslationPerKey(t *testing.T, tag string) {
	t.Helper()
	type source struct{ file, translation string }
	first := map[string]source{}
	for _, file := range webtest.Sources(t, "../words/"+tag+"/*.txt") {
		if filepath.Base(file) == "all.txt" {
			continue
		}
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for entry := range strings.SplitSeq(translatorNote.ReplaceAllString(string(b), ""), "\n\n") {
			key, translation, _ := strings.Cut(strings.TrimSpace(entry), "\n")
			if other, ok := first[key]; !ok {
				first[key] = source{file, translation}
			} else if other.translation != translation {
				t.Errorf("%q is %q in %s, but %q in %s", key, other.translation, other.file, translation, file)
			}
		}
	}
}

var translatorNote = regexp.MustCompile(`(?m)^#.*\n`)

var namesCommand = regexp.MustCompile("coop [a-z-]|--[a-z]|`")

// bracketed returns a pseudo-translation that puts the English text in brackets.
func bracketed(t *testing.T) *words.Language {
	says := words.Table{}
	for code, e := range words.Window.Says {
		says[code] = words.Entry{Text: "⟦" + e.Text + "⟧", Hint: e.Hint}
		if e.Hint != "" {
			says[code] = words.Entry{Text: "⟦" + e.Text + "⟧", Hint: "⟦" + e.Hint + "⟧"}
		}
	}
	for sentence := range sentences(t) {
		if letters.MatchString(sentence) || strings.ContainsAny(sentence, `"“`) {
			says[sentence] = words.Entry{Text: "⟦" + place.ReplaceAllString(sentence, "⟧$0⟦") + "⟧"}
		}
	}
	return &words.Language{Tag: "en", Name: "⟦⟧", Says: says}
}

// TestPagesHaveNoUntranslatedText visits all pages in the pseudo-translation, where only user text may appear outside brackets.
func TestPagesHaveNoUntranslatedText(t *testing.T) {
	tier.Long(t)
	brackets := bracketed(t)
	ana := nodetest.FoundSeeded(t, 1, "Ana", "hour", "euro")
	ana.Anything(4, 300)
	walk(t, webtest.OpenAsMember(t, ana, brackets), 6, noEnglish)

	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, offer := others[0], "offer"
	nodetest.Decide([]string{"budget:Bo,6 euro,mill,2,30"}, ana, bo)
	for _, effects := range [][]string{nil, {"budget:Bo,6 euro,flour"}, {"office:Bo,moderator"}, {"bylaw:quorum=40"}, {"rest:Chi"},
		{"credit-limit:Bo,80 hour"}, {"tellers:Ana,Bo,Chi"}} {
		bo.Does(decide.OpenProposal{Title: "T", Text: "Why", Effects: effects})
	}
	price := "gift"
	bread := bo.Does(market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &offer, Price: &price}}).String()
	bo.Does(market.Comment{About: bread, Text: "Fresh"})
	bo.Does(payments.Pay{Who: "Ana", Amount: "1", Unit: "euro"})
	bo.Does(payments.Request{Who: "Ana", Amount: "1", Unit: "hour"})
	nodetest.AwaitSame(ana, bo, others[1])
	p := webtest.OpenAsMember(t, ana, brackets)
	walk(t, p, 6, noEnglish)
	for _, form := range [][]string{
		{"/money/pay", "do", "look", "to", "Bo", "amount", "1", "unit", "euro"},
		{"/money/ask", "do", "look", "to", "Bo", "amount", "1", "unit", "euro"},
		{"/decisions/new?what=poll", "do", "look", "title", "T"},
		{"/invites"}, {"/invites", "device", "1"},
	} {
		noEnglish(t, form[0], p.Post(form[0], form[1:]...))
	}
	noEnglish(t, "too much", p.PostExpecting("/money/pay", http.StatusConflict, "do", "look", "to", "Bo", "amount", "9999", "unit", "euro"))
}

// TestSetupPagesHaveNoUntranslatedText is like TestPagesHaveNoUntranslatedText, for the setup pages and an unauthorized browser.
func TestSetupPagesHaveNoUntranslatedText(t *testing.T) {
	tier.Long(t)
	w := web.New([32]byte{2}, slog.New(slog.DiscardHandler))
	webtest.SpeakOnly(w, bracketed(t))
	w.Begin(nil)
	server := webtest.Serve(t, w.Handler())
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	p := &webtest.User{TB: t, Server: w, BaseURL: server.URL, Client: &http.Client{Jar: jar}}
	resp, err := p.Client.Get(p.BaseURL)
	noEnglish(t, "closed", strings.ReplaceAll(p.Read(resp, err, http.StatusUnauthorized), "coop open", ""))
	for _, path := range []string{w.Ticket(), "/found", "/join"} {
		noEnglish(t, path, p.Get(path))
	}
	noEnglish(t, "a bad code", p.PostExpecting("/join", http.StatusBadRequest, "do", "look", "code", "x"))
}

// walk follows links from the main pages, calls read for at most most pages of each kind, and returns their paths by
// kind. One download of each kind is fetched, but it is not a page.
func walk(t *testing.T, p *webtest.User, most int, read func(t *testing.T, path, page string) *html.Node) map[string][]string {
	t.Helper()
	variable := regexp.MustCompile(`[a-z2-7]{52}|=[^&]*|^/help/.*`)
	kindOf := func(path string) string { return variable.ReplaceAllString(path, "*") }
	seen, downloads, kinds := map[string]bool{}, map[string]bool{}, map[string][]string{}
	for todo := []string{"/", "/find?q=a", "/computer", "/words", "/sync/others"}; len(todo) > 0; todo = todo[1:] {
		if downloads[kindOf(todo[0])] {
			continue
		}
		page, download := p.Fetch(todo[0])
		if download {
			downloads[kindOf(todo[0])] = true
			continue
		}
		for n := range read(t, todo[0], page).Descendants() {
			to := webtest.Attribute(n, "href")
			kind := kindOf(to)
			if n.Data != "a" || !strings.HasPrefix(to, "/") || seen[to] || len(kinds[kind]) == most {
				continue
			}
			seen[to] = true
			kinds[kind] = append(kinds[kind], to)
			todo = append(todo, to)
		}
	}
	for kind := range downloads {
		delete(kinds, kind)
	}
	if len(kinds) < 30 {
		t.Errorf("only %d kinds of pages were seen", len(kinds))
	}
	return kinds
}

// noEnglish checks that a page has no words outside brackets.
func noEnglish(t *testing.T, path, page string) *html.Node {
	t.Helper()
	root, err := html.ParseWithOptions(strings.NewReader(page), html.ParseOptionEnableScripting(false)) // reads <noscript>
	if err != nil {
		t.Fatal(err)
	}
	if said := allowedUnbracketed.ReplaceAllString(unbracketed(root), " "); letters.MatchString(said) {
		t.Errorf("%s says in English alone: %s", path, strings.Join(strings.Fields(said), " "))
	}
	return root
}

// allowedUnbracketed matches what may appear outside brackets: the languages' own names, and single letters.
var allowedUnbracketed = regexp.MustCompile(`Deutsch\s+Español|\b\p{L}\b`)

// isUserText reports whether a CSS class marks user text.
func isUserText(class string) bool {
	return slices.Contains([]string{"words", "fingerprint", "prose", "price", "paper", "codebox", "languages", "logo"}, class)
}

// unbracketed returns the text of a page that is neither in brackets nor user text.
func unbracketed(root *html.Node) string {
	var all strings.Builder
	var read func(*html.Node)
	read = func(n *html.Node) {
		switch n.Data {
		case "head", "bdi", "code", "script", "style", "textarea", "option", "datalist":
			return
		}
		if n.Data != "html" && webtest.Attribute(n, "lang") == "en" {
			return // the language's own name, or the guides, whose pages say that they are in English
		}
		if own := strings.Fields(webtest.Attribute(n, "class")); n.Data != "input" && slices.ContainsFunc(own, isUserText) {
			return
		}
		if n.Type == html.TextNode {
			all.WriteString(n.Data + " ")
		}
		for _, name := range []string{"aria-label", "placeholder", "title", "data-label"} {
			all.WriteString(webtest.Attribute(n, name) + " ")
		}
		for c := range n.ChildNodes() {
			read(c)
		}
	}
	read(root)
	var out strings.Builder
	depth := 0
	for _, r := range all.String() {
		switch {
		case r == '⟦':
			depth++
		case r == '⟧':
			depth--
		case depth == 0:
			out.WriteRune(r)
		}
	}
	return out.String()
}

// TestLanguageFollowsTheBrowserUntilChosen checks that pages follow Accept-Language until the user chooses a language.
func TestLanguageFollowsTheBrowserUntilChosen(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	ask := func(wants string) string {
		req, err := http.NewRequest(http.MethodGet, ana.BaseURL+"/offers", nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Accept-Language", wants)
		resp, err := ana.Client.Do(req)
		return ana.Read(resp, err, http.StatusOK)
	}
	for wants, says := range map[string][2]string{
		"": {"en", "Settings"}, "fr, de-AT;q=0.8, en;q=0.5": {"de", "Einstellungen"}, "es-MX": {"es", "Ajustes"},
		"xx, !": {"en", "Settings"},
	} {
		if page := ask(wants); !strings.Contains(page, `<html lang="`+says[0]+`">`) || !strings.Contains(page, says[1]) {
			t.Errorf("who wants %q does not read %q", wants, says)
		}
	}
	webtest.WantText(t, ana.Post("/language", "language", "es", "back", "/offers?which=need"), "Demandas")
	if page := ask("de"); !strings.Contains(page, `<html lang="es">`) {
		t.Error("what was chosen does not count")
	}
	webtest.WantText(t, ana.PostExpecting("/offers/new", http.StatusBadRequest, "kind", "offer", "title", "Pan", "price", "3,"), "Hay un problema")
	for _, back := range []string{"//evil.example", "http://evil.example", "/\t/evil.example", "%"} {
		if page := ana.Post("/language", "language", "de", "back", back); !strings.Contains(page, `<html lang="de">`) {
			t.Errorf("%s leads away", back)
		}
	}
	for _, back := range []string{`/\evil.example`, "////evil.example"} { // these become paths on this server
		ana.PostExpecting("/language", http.StatusNotFound, "language", "de", "back", back)
	}
}

// TestPriceIsTypedInTheUsersLanguage checks that a price is typed and shown in the user's language and stored in the shared form.
func TestPriceIsTypedInTheUsersLanguage(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	ana.Post("/language", "language", "de")
	for _, price := range [][3]string{
		{"geschenkt", "geschenkt", "gift"}, {"Tausch gegen Eier", "Tausch gegen Eier", "swap for Eier"},
		{"1,5 h", "1 h 30 min", "1.5 hour"}, {"3,3 €/kg", "3,30 €/kg", "3.3 euro/kg"},
		{"nach Absprache", "nach Absprache", "nach Absprache"},
	} {
		typed, shown, kept := price[0], price[1], price[2]
		offer := webtest.PagePath(ana.Post("/offers/new", "kind", "offer", "title", "T", "price", typed))
		webtest.WantText(t, ana.Get(offer), shown)
		l := nodetest.Ask(ana.House, func(v *view.View) listing.Listing {
			l, _ := view.FindListing(v.State, offer[len("/offers/"):])
			return l
		})
		if got := l.Price.String(); got != kept {
			t.Errorf("%q is kept as %q", typed, got)
		}
	}
	offer := webtest.PagePath(ana.Post("/offers/new", "kind", "offer", "title", "T", "price", "1 Stunde"))
	webtest.WantText(t, ana.Get(offer), "1 h")
}
