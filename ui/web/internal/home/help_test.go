package home_test

import (
	"context"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/ui/internal/help"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

func helpPages(t *testing.T, ctx context.Context) {
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, webtest.NewTemplateCoop(t, "food").Ana), map[string]string{
		"help": "/help?q=refund", "help-guide": "/help/members-guide", "help-article": "/help/members-guide/send-a-payment",
		"help-glossary": "/help/glossary", "help-commands": "/help/admin-tellers/replace-tellers-who-are-gone",
		"find-help": "/find?q=teller",
	})
}

func TestHelpShowsAnArticleAndTheGuidesForMyRoles(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	const article = "/help/members-guide/send-a-payment"
	page := webtest.OpenAsMember(t, ana).Get(article)
	webtest.WantText(t, page, "Send a payment", "Review payment", "For your roles", "Tellers")
	if !strings.Contains(page, `rel="next" href="/help/members-guide/vote"`) {
		t.Error("the article does not lead to the next one")
	}
	if text := webtest.MainText(webtest.OpenAsMember(t, others[0]).Get(article)); strings.Contains(text, "For your roles") {
		t.Errorf("a member without a role gets %s", text)
	}
}

func TestHelpWorksBeforeJoining(t *testing.T) {
	p := webtest.OpenAsNewcomer(t)
	if !strings.Contains(p.Get("/welcome"), `href="/help"`) {
		t.Error("the first page does not lead to Help")
	}
	webtest.WantText(t, p.Get("/help?q=how+do+I+join"), "Join a co-op", "For organizers")
	page := p.Get("/help/members-guide/settings")
	picture := regexp.MustCompile(`<img src="([^"]+)"`).FindStringSubmatch(page)
	if picture == nil || !strings.HasPrefix(p.Get(picture[1]), "\x89PNG") {
		t.Errorf("the picture %q is missing", picture)
	}
	for _, path := range []string{"/help/nothing", "/help/members-guide/nothing", "/help-pictures/..%2fREADME.md"} {
		response, err := p.Client.Get(p.BaseURL + path)
		p.Read(response, err, http.StatusNotFound)
	}
}

func TestHelpSaysThatItIsInEnglish(t *testing.T) {
	const notice = "nur auf Englisch"
	languages := words.Languages()
	german := languages[slices.IndexFunc(languages, func(l *words.Language) bool { return l.Tag == "de" })]
	for _, path := range []string{"/help", "/help/members-guide/vote"} {
		webtest.WantText(t, webtest.OpenAsNewcomer(t, german).Get(path), notice)
		if strings.Contains(webtest.OpenAsNewcomer(t).Get(path), "English only") {
			t.Errorf("%s tells a reader of English that it is in English", path)
		}
	}
}

func TestEveryLinkToHelpFindsItsTarget(t *testing.T) {
	links := 0
	for _, file := range webtest.Sources(t, webtest.PageFiles) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		references := regexp.MustCompile(`template "guide" "([^"]*)"`).FindAllSubmatch(source, -1)
		if summaries := strings.Count(string(source), `{{template "help"}}`); summaries > len(references) {
			t.Errorf(`%s explains "How this works" without a link to a guide`, file)
		}
		for _, reference := range references {
			links++
			if help.Embedded().Address(string(reference[1])) == "" {
				t.Errorf("%s links to %s, which is not in Help", file, reference[1])
			}
		}
	}
	source, err := os.ReadFile("help.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range regexp.MustCompile(`\{"([a-z-]+)", `).FindAllSubmatch(source, -1) {
		links++
		if help.Embedded().Guide(string(name[1])) == nil {
			t.Errorf("a role has the guide %s, which is not in Help", name[1])
		}
	}
	if links < 25 {
		t.Errorf("found only %d links", links)
	}
}

func TestSearchFindsGuidesDraftsAndTheShop(t *testing.T) {
	ana := webtest.NewTemplateCoop(t, "food").Ana
	ana.Does(decide.DraftProposal{Title: "House rules", Text: "Sweep the veranda on Fridays."})
	ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Name: "Forest honey", Price: "4.50", Add: "6"}}})
	a := webtest.OpenAsMember(t, ana)
	webtest.WantText(t, a.Get("/find?q=teller"), "Teller Glossary", "confirms payments", "Choose three tellers")
	webtest.WantText(t, a.Get("/find?q=veranda"), "Drafts", "House rules")
	webtest.WantText(t, a.Get("/find?q=honey"), "Shop", "Forest honey")
	if text := webtest.MainText(a.Get("/find?q=quit")); strings.Contains(text, "Leave the co-op") {
		t.Errorf("quitting finds %s", text)
	}
	webtest.WantText(t, a.Get("/find?q=quit"), "Pages Stop Coop")
}
