package books_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/report"
	"coop/node/service/banking"
	"coop/ui/web/internal/webtest"
)

func TestDepreciationLowersTheEquityOfItsFund(t *testing.T) {
	tier.Long(t)
	c := newYearCoop(t)
	c.Confirm(banking.EnterBankLine{Amount: "2000", Other: "treasury"})
	passVote(c, "fund:Roof,1100 euro")
	c.Confirm(banking.EnterBankLine{
		Amount: "900", Out: true, Other: "Roof", EntryPurpose: banking.EntryPurpose{Categories: &[]string{"equipment"}},
	})
	wear := c.Do(c.Ana, banking.AddBookEntry{Amount: "900", From: "equipment", To: "depreciation", Fund: "Roof"})
	webtest.WantText(t, webtest.OpenAsMember(t, c.Ana).Get("/entries"), "Roof")
	webtest.WantText(t, webtest.OpenAsMember(t, c.Chi).Get("/entries/"+wear), "Roof")
	c.Do(c.Chi, banking.ReviewBookEntry{ID: wear})
	a, equity := &c.Ana.See().State.Acts, map[report.Class]int64{}
	for _, p := range report.Build(a, "euro", report.ToDate(a)).Equity {
		equity[p.Class] = p.Closing
	}
	if equity[report.Funds] != 200_00 || equity[report.Treasury] != 900_00 {
		t.Errorf("the equity in cents is %v, want 200 euros in the fund and 900 in the treasury", equity)
	}
}
