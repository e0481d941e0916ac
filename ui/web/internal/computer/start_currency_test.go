package computer_test

import (
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/ui/web/internal/webtest"
)

func TestNewCoopTakesCurrencyAndTimeZone(t *testing.T) {
	tier.Long(t)
	for iso, want := range map[string]string{
		"GBP": "£0.00", "NZD": "NZ$0.00", "JPY": "¥0", "PEN": "0.00 PEN", "RSD": "RSD 0.00", "IQD": "IQD 0.000",
		"XCG": "XCG 0.00",
	} {
		street := nodetest.NewStreet()
		ana := webtest.NewBeginner(t, street, nodetest.Found(t, street, "Bo"))
		ana.Post("/found", "name", "Linden", "as", "Ana", "template", "food", "iso", iso, "zone", "Europe/London")
		webtest.WantText(t, ana.Get("/money"), want)
		webtest.WantText(t, ana.Get("/bylaws"), "Europe/London")
	}
}

func TestTimeBankAddsUpMinutes(t *testing.T) {
	street := nodetest.NewStreet()
	ana := webtest.NewBeginner(t, street, nodetest.Found(t, street, "Bo"))
	ana.Post("/found", "name", "Linden", "as", "Ana", "template", "time-bank", "unit", "hour")
	for _, typed := range []string{"0:20", "1:20", "2:20"} {
		review := ana.Post("/money/pay", "do", "look", "to", "treasury", "amount", typed, "unit", "hour")
		form, _ := webtest.FillForm(t, "/money/pay", review, "sign")
		ana.Submit(form)
	}
	webtest.CheckPageTexts(t, ana, "/money", "4 h", "!59 min")
}

func TestCurrencySuitsKindAndLocale(t *testing.T) {
	p := webtest.OpenAsNewcomer(t)
	for locale, want := range map[string]string{"en-GB,en;q=0.9": "GBP", "de-CH": "CHF", "es-MX": "MXN", "de": "EUR", "?": "EUR"} {
		req, _ := http.NewRequest(http.MethodGet, p.BaseURL+"/found", nil)
		req.Header.Set("Accept-Language", locale)
		resp, err := p.Client.Do(req)
		if !strings.Contains(p.Read(resp, err, http.StatusOK), `data-local="`+want) {
			t.Errorf("%s is not offered %s", locale, want)
		}
	}
	for template, want := range map[string]string{"time-bank": "20 h", "food": "€0.00", " ": "€0.00"} {
		street := nodetest.NewStreet()
		ana := webtest.NewBeginner(t, street, nodetest.Found(t, street, "Bo"))
		ana.Post("/found", "name", "Linden", "as", "Ana", "template", template, "iso", "auto")
		webtest.WantText(t, ana.Get("/money"), want)
	}
}
