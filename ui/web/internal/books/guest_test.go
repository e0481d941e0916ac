package books_test

import (
	"context"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

func guestPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, false, "Gil")
	ana.Does(payments.Pay{Who: "Gil", Amount: "4 euro", Note: "Jam"})
	nodetest.AwaitSame(ana, others[0])
	gil := webtest.OpenAsMember(t, others[0])
	webtest.Run(t, ctx, webtest.Navigate(gil.BaseURL+gil.Server.Ticket()))
	webtest.CheckPages(t, ctx, gil, map[string]string{
		"guest-members-only": "/treasury", "guest-money": "/money", "guest-person": webtest.PageOfPerson(ana),
		"guest-manage": "/manage", "guest-bills": "/bills",
	})
}
