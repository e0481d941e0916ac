package allapi_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/words"
)

func TestPaymentSaysWhereItIs(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	becomes := func(h *nodetest.House, id string, want api.Delivery) {
		t.Helper()
		h.Await(want.State, func(*view.View) bool {
			return want == nodetest.Ask(h, func(v *view.View) api.Delivery {
				p, _ := booksapi.PaymentRoute.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.IDRequest{ID: id})
				return p.Delivery
			})
		})
	}
	street.Part(ana)
	street.Part(bo)
	hers, his := ana.Does(payments.Pay{Who: "Bo", Amount: "1"}).String(), bo.Does(payments.Pay{Who: "Ana", Amount: "1"}).String()
	becomes(ana, hers, api.Delivery{State: "unsent"}) // although she has confirmed it
	becomes(bo, his, api.Delivery{State: "unsent", Pending: true})
	street.Meet(bo, chi)
	becomes(bo, his, api.Delivery{State: "reached", Pending: true})
	street.Meet(ana, chi)
	becomes(bo, his, api.Delivery{State: "confirmed"})
	becomes(ana, hers, api.Delivery{State: "confirmed"})
}
