package computer_test

import (
	"testing"

	"coop/internal/tier"
	"coop/node/nodetest"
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
