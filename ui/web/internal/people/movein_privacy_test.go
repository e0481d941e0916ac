package people_test

import (
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/ui/web/internal/webtest"
)

func TestMovedInTransfersAreHiddenLikeOtherTrades(t *testing.T) {
	c := webtest.NewTemplateCoop(t, "time-bank")
	bo := c.Guest("Bo")
	draft := c.Ana.Does(service.MoveIn{From: "timeoverflow", File: []byte("Date,From,To,Post,Quantity\n" +
		"2025-10-05 10:00:00 +0200,Rosa (4),Wei (8),Lift to the clinic,2:00\n")}).String()
	nodetest.AwaitSame(c.Ana, bo)
	pages := webtest.OpenAsMember(t, bo)
	wantHidden := func(closed string) {
		t.Helper()
		webtest.CheckPageTexts(t, pages, "/decisions", "!TimeOverflow 2025")
		for _, path := range []string{
			"/drafts/" + draft, "/drafts/" + draft + "/history", "/drafts/" + draft + "/history/" + draft,
			"/records/" + draft, "/decisions/new?draft=" + draft,
		} {
			webtest.CheckPageTexts(t, pages, path, closed, "!clinic")
		}
		webtest.CheckPageTexts(t, webtest.OpenAsMember(t, c.Ana), "/drafts/"+draft, "Lift to the clinic")
	}
	wantHidden("For members only")

	nodetest.Decide([]string{"members:Bo"}, c.Ana)
	nodetest.AwaitSame(c.Ana, bo)
	webtest.CheckPageTexts(t, pages, "/drafts/"+draft, "Lift to the clinic")

	nodetest.Decide([]string{"bylaw:privacy=trades"}, c.Ana, bo)
	nodetest.AwaitSame(c.Ana, bo)
	wantHidden("Hidden for privacy")
}

func TestRefusalsLeaveOutHiddenBalances(t *testing.T) {
	c := webtest.NewTemplateCoop(t, "time-bank", "privacy=balances")
	c.Ana.Votes(c.Ana.Does(service.MoveIn{
		From: "komunitin", File: []byte("code,name,balance\n1,Wei,13\n"), WithoutDevice: true,
	}), "yes")
	bo := c.Guest("Bo")
	nodetest.Decide([]string{"members:Bo"}, c.Ana)
	nodetest.AwaitSame(c.Ana, bo)
	for h, sees := range map[*nodetest.House]bool{c.Ana: true, bo: false} {
		for _, step := range []string{"look", "sign"} {
			page := webtest.OpenAsMember(t, h).PostExpecting("/money/pay", http.StatusConflict,
				"do", step, "to", "Wei", "amount", "90", "unit", "hour")
			webtest.WantText(t, page, "Wei above the maximum balance")
			if strings.Contains(page, "up to 87") != sees {
				t.Errorf("after %s, the page should tell the room below the maximum: %t", step, sees)
			}
		}
	}
}
