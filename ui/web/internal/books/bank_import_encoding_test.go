package books_test

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/webtest"
)

func TestPagesAskForTheEncodingOnce(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: webtest.BankIBAN})
	account := webtest.PassOpen("Current", ana, others[0])
	tab := webtest.OpenTab(t, webtest.Chromium(t), ana)
	webtest.Run(t, tab.Ctx, webtest.PreferLanguage("en"))

	upload := func(path string, e encoding.Encoding, text string) {
		t.Helper()
		file := filepath.Join(t.TempDir(), "table.csv")
		data, _ := e.NewEncoder().Bytes([]byte(text))
		if err := os.WriteFile(file, data, 0o600); err != nil {
			t.Fatal(err)
		}
		tab.Open(path)
		webtest.Run(t, tab.Ctx, chromedp.SetUploadFiles(chromedp.CSS("[type=file]"), []string{file}))
		tab.Press(`//main//form[@enctype]//button`)
	}
	western := charmap.Windows1252
	marked := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	bare := unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)

	statement := func(day, name string) string {
		return "Date,Name,Amount\n" + day + "," + name + ",-8.40\n" + day + ",Hall,9.00\n"
	}
	for _, c := range []struct {
		path, button, result string
		file                 func(day, name string) string
	}{
		{"/books/bank/import", `@value="import"`, account, statement},
		{"/suppliers/import?supplier=Farm", `@value="sign"`, "", func(_, name string) string {
			return "name;price\n" + name + ";8,40\n"
		}},
	} {
		// finish checks the preview, imports the file, and checks what was stored.
		finish := func(name string, notices ...string) {
			t.Helper()
			tab.WantText(append(notices, name, "8.40")...)
			tab.Press(`//main//button[` + c.button + `]`)
			if c.result == "" {
				tab.Click("Farm")
			}
			tab.WantText(name, "8.40")
		}
		upload(c.path, western, c.file("2020-01-02", "Käse"))
		tab.WantText("The text is not UTF-8", "Western (Windows-1252) Käse")
		tab.Click("Continue")
		finish("Käse")

		upload(c.path, unicode.UTF8, c.file("2020-01-03", "Möhren"))
		finish("Möhren")
		upload(c.path, marked, c.file("2020-01-04", "Piñones"))
		finish("Piñones")
		upload(c.path, western, c.file("2020-01-05", "Crème"))
		finish("Crème", "It was read as Windows-1252")

		upload(c.path, charmap.Windows1250, c.file("2020-01-06", "Mąka"))
		tab.WantText("M¹ka", "choose another text encoding below")
		webtest.Evaluate[string](t, tab.Ctx, `document.querySelector('#encoding').value = 'Windows-1250'`)
		tab.Press(`//main//button[@value="preview" or @value="look"]`)
		finish("Mąka")

		upload(c.path, bare, c.file("2020-01-07", "Müsli"))
		tab.WantText("UTF-16 without a byte order mark", "Müsli")
		webtest.Run(t, tab.Ctx, chromedp.Click(chromedp.CSS(`[type=radio][value="UTF-16LE"]`)))
		tab.Click("Continue")
		finish("Müsli")
	}

	for _, c := range []struct{ path, file, shows string }{
		{"/offers/import", "name;price\nKäse;8,40\n", "Import and publish"},
		{"/books/opening", "Name;Balance\nKäse;8,40\n", "Balances at the end of"},
		{"/poll-templates", `{"name": "Käse", "type": "approve", "title": "Which?", "options": ["A", "B"]}`, "Saved"},
	} {
		upload(c.path, western, c.file)
		tab.WantText("Western (Windows-1252) Käse")
		tab.Click("Continue")
		tab.WantText(c.shows)
		if page := webtest.Evaluate[string](t, tab.Ctx, `document.body.innerHTML`); !strings.Contains(page, "Käse") {
			t.Errorf("%s has lost the name", c.path)
		}
	}

	const list = "name;price\nK\xe4se;4,50 \x80\nM\xf6hren;1,90\nCr\xe8me fra\xeeche;2,35\n"
	wide, _ := bare.NewEncoder().Bytes([]byte("name;price\nKäse;4,50\n"))
	webtest.CheckPages(t, tab.Ctx, tab.User, map[string]string{
		"encoding-question": "/suppliers/import with do=look&supplier=Mill&table=" +
			base64.RawURLEncoding.EncodeToString([]byte(list)),
		"encoding-question-wide": "/suppliers/import with do=look&supplier=Mill&table=" +
			base64.RawURLEncoding.EncodeToString(wide),
		"encoding-statement": "/books/bank/import with do=preview&encoding=Windows-1252&packed=" +
			kit.PackFile([]byte(statement("2020-01-08", "M\xfchle"))),
	})
}
