package people_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// moveInPages uploads balances in the browser, assigns one by hand, and proposes them.
func moveInPages(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo Lindqvist")
	a := webtest.OpenAsMember(t, ana)
	file := filepath.Join(t.TempDir(), "members.csv")
	rows := "N,Name,Email,Balance\n1,Ana,ana@example.org,9000\n2,B. Lindqvist,,-1200\n3,Cy,,0\n4,Di,,-7800\n"
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.Run(t, ctx, webtest.PreferLanguage("en"), webtest.Navigate(a.BaseURL+"/books/move-in"),
		chromedp.SetValue(chromedp.CSS("#from"), "TimeOverflow"),
		chromedp.SetUploadFiles(chromedp.CSS("#export"), []string{file}))
	webtest.PressLabelled(t, ctx, "Preview")
	webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#whose-3")))
	packed := webtest.Evaluate[string](t, ctx, `document.querySelector('[name=packed]').value`)
	webtest.Run(t, ctx, chromedp.SetValue(chromedp.CSS("#whose-3"), "Bo Lindqvist"))
	webtest.PressLabelled(t, ctx, "Propose balances")
	ana.Await("the proposal", func(v *view.View) bool { return len(v.OpenProposals()) == 1 })
	p := nodetest.Ask(ana, func(v *view.View) proposal.Proposal { return *v.OpenProposals()[0] })
	if len(p.Effects) != 2 || p.Title != "Opening balances from TimeOverflow" {
		t.Errorf("%q has %d effects", p.Title, len(p.Effects))
	}
	webtest.WantText(t, a.Get("/decisions/"+p.ID.String()), "Cy and Di without a device", "carry over 3 balances", "Bo Lindqvist")
	webtest.CheckPages(t, ctx, a, map[string]string{
		"movein-decision": "/decisions/" + p.ID.String(),
		"movein":          "/books/move-in",
		"movein-preview":  "/books/move-in with do=preview&from=TimeOverflow&whose-4=Ana&packed=" + packed,
	})
}
