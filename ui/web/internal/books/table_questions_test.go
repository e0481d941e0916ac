package books_test

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/ui/web/internal/webtest"
)

func TestPagesAskAboutTables(t *testing.T) {
	tier.Long(t)
	_, ana, _ := nodetest.Willow(t, true, "Bo Lindqvist", "Stock")
	ctx := webtest.Chromium(t)
	a, file := webtest.SignIn(t, ctx, ana), filepath.Join(t.TempDir(), "table.csv")
	const rows = "Code;Name;# 2019;# 2020\nA;Bo Lindqvist;1;7.000\nB;Stock;2;3\n"
	for _, c := range []struct{ path, heading, prepare, shows string }{
		{"/books/opening", "Balance", `document.querySelector('main details').open = true`, "Several have this name"},
		{"/bills/import", "Amount", `document.querySelector('[name=note]').value = 'Oil'`, "7.00"},
		{"/books/move-in", "Balance", `document.querySelector('#unit').value = 'euro'`, "7.00"},
	} {
		if err := os.WriteFile(file, []byte(strings.ReplaceAll(rows, "#", c.heading)), 0o600); err != nil {
			t.Fatal(err)
		}
		webtest.Run(t, ctx, webtest.PreferLanguage("en"), webtest.Navigate(a.BaseURL+c.path),
			chromedp.SetUploadFiles(chromedp.CSS("[type=file]"), []string{file}))
		webtest.Evaluate[any](t, ctx, c.prepare)
		webtest.Run(t, ctx, chromedp.Click(chromedp.CSS("form[enctype] button")))
		for _, answer := range []string{"4", "point"} {
			webtest.Run(t, ctx, chromedp.Click(chromedp.CSS(`#table-question [type=radio][value="`+answer+`"]`)))
			webtest.PressLabelled(t, ctx, "Continue")
		}
		webtest.AwaitMainText(t, ctx, "Bo Lindqvist", c.shows)
	}
	read := "/books/opening with do=read&table=" +
		base64.RawURLEncoding.EncodeToString([]byte(strings.ReplaceAll(rows, "#", "Balance")))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"table-question": read, "year-opening-meanings": read + "&map-balance=3",
		"year-opening-limits": "/books/opening with do=look&day=2019-12-31&name-1=member:Stock&amount-1=(900)",
	})
}
