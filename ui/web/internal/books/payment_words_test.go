package books_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/wish"
	"coop/ui/web/internal/webtest"
)

func TestTopUpIsNamedByItsCause(t *testing.T) {
	c := webtest.NewTemplateCoop(t, "food")
	c.AddBankAccount()
	bo := c.Guest("Bo")
	c.Ana.Does(wish.Endorse{Who: "Bo"})
	c.Ana.Does(wish.EnterBankLine{Other: "Bo", Amount: "60"})
	nodetest.AwaitSame(c.Ana, bo)
	bo.Does(wish.ConfirmBankEntries{Entries: webtest.WaitingEntries(bo)})
	nodetest.AwaitSame(c.Ana, bo)
	p := webtest.OpenAsMember(t, bo)
	for _, path := range []string{"/money", "/money/statement"} {
		webtest.CheckPageTexts(t, p, path, "Top-up", "!Current account")
	}
}

func TestTreasuryHasOnePage(t *testing.T) {
	c := webtest.NewTemplateCoop(t, "food")
	c.Ana.Does(wish.ClaimExpense{Amount: "3 euro", Note: "Soap"})
	webtest.CheckPageTexts(t, webtest.OpenAsMember(t, c.Ana), "/books/funds/treasury", "Treasurers", "Open claims", "Soap")
}
