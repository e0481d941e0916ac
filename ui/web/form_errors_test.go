package web_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"golang.org/x/net/html"

	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/words"
)

// markedFields returns the names of the fields that are marked as invalid. It checks that an error links to each, and that
// none is hidden in closed details.
func markedFields(t *testing.T, page string) string {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	var fields []string
	for field := range root.Descendants() {
		if attribute(field, "aria-invalid") != "true" {
			continue
		}
		mistake, _, _ := strings.Cut(attribute(field, "aria-describedby"), " ")
		if !strings.Contains(page, `id="`+mistake+`" href="#`+attribute(field, "id")+`"`) {
			t.Errorf("no mistake leads to %s", attribute(field, "name"))
		}
		for above := range field.Ancestors() {
			if above.Data == "details" && !strings.Contains(attributeNames(above), "open") {
				t.Errorf("%s is closed", attribute(field, "name"))
			}
		}
		fields = append(fields, attribute(field, "name"))
	}
	return strings.Join(fields, " ")
}

// attributeNames returns the names of an element's attributes.
func attributeNames(n *html.Node) (names string) {
	for _, a := range n.Attr {
		names += a.Key + " "
	}
	return names
}

// TestMistakes checks that each error in a form links to its field.
func TestMistakes(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	a := openAsMember(t, ana)
	for _, c := range []struct {
		path   string
		status int
		want   string
		fields []string
	}{
		{"/offers/new", http.StatusBadRequest, "price", []string{"kind", "offer", "title", "Jam", "price", "3,"}},
		{"/offers/new", http.StatusBadRequest, "title place", []string{"kind", "offer", "title", "", "place", strings.Repeat("x", 500)}},
		{"/money/pay", http.StatusNotFound, "to", []string{"do", "look", "to", "Nobody", "amount", "1", "unit", "hour"}},
		{"/money/pay", http.StatusConflict, "amount", []string{"do", "look", "to", "Bo", "amount", "9999", "unit", "hour"}},
		{"/decisions/new?what=poll", http.StatusBadRequest, "days", []string{"do", "look", "title", "T", "days", "x"}},
		{"/decisions/new?what=office", http.StatusBadRequest, "who", []string{"do", "look", "title", "T"}},
		{"/money", http.StatusBadRequest, "max", []string{"do", "always", "max", "", "unit", "hour"}},
		{"/invites", http.StatusBadRequest, "days", []string{"days", "x"}},
		{"/computer", http.StatusBadRequest, "name", []string{"do", "rename", "name", "A,B"}},
		{"/computer", http.StatusBadRequest, "coop", []string{"do", "leave", "coop", "Elm Street"}},
	} {
		page := a.postExpecting(c.path, c.status, c.fields...)
		if got := markedFields(t, page); got != c.want {
			t.Errorf("%s %q leads to %q, not to %q:\n%s", c.path, c.fields, got, c.want, mainText(page)[:300])
		}
	}
}

// TestFormsLeaveTheirPlace checks that forms have an action on pages that are linked with a fragment. Otherwise the
// browser keeps the fragment and scrolls past the errors.
func TestFormsLeaveTheirPlace(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	a := openAsMember(t, ana)
	for _, at := range []string{
		"/computer", pagePath(a.post("/offers/new", "kind", "offer", "title", "Jam")),
		"/decisions/" + ana.Does(wish.OpenProposal{Title: "T"}).String(),
	} {
		root, err := html.Parse(strings.NewReader(a.get(at)))
		if err != nil {
			t.Fatal(err)
		}
		for form := range root.Descendants() {
			if form.Data == "form" && attribute(form, "method") == "post" && attribute(form, "action") == "" {
				t.Errorf("%s has a form that stays in its part: %s", at, attributeNames(form))
			}
		}
	}
}

// TestMistakesOfPeers checks that a message without arguments, which a peer may send, causes no panic.
func TestMistakesOfPeers(t *testing.T) {
	for code := range words.Window.Says {
		web.WrongIn(api.Said{Code: code})
	}
}

// TestMistakesComeFirst checks that the errors of a rejected form get the focus, even with a fragment in the address
// and without scripts.
func TestMistakesComeFirst(t *testing.T) {
	ctx := chromium(t)
	a := openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	run(t, ctx, chromedp.Navigate(a.baseURL+a.server.Ticket()))
	for _, scripts := range []bool{true, false} {
		run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
			_, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled,
				emulation.SetScriptExecutionDisabledParams{Value: !scripts})
			if err == nil { // a headless browser sometimes loses the window's focus
				_, err = chromedp.Call(ctx, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
			}
			return err
		}))
		for _, at := range []string{"/computer", "/computer#leave-h"} {
			run(t, ctx, chromedp.Navigate("about:blank"), chromedp.Navigate(a.baseURL+at),
				chromedp.SendKeys(chromedp.CSS("#name"), ","), chromedp.Focus(chromedp.CSS(`button[value="rename"]`)),
				chromedp.KeyEvent(" "), // a click would miss while the page scrolls
				chromedp.WaitVisible(chromedp.CSS("#errors")), chromedp.WaitVisible(chromedp.CSS("#errors:focus")),
				chromedp.WaitVisible(chromedp.CSS("#name[aria-invalid]")))
		}
	}
}
