package wish_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/wish"
)

func TestServiceOfTheCoopPaysNoMember(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id, _ := ana.Offers("Window cleaning")
	ana.Does(wish.OfferService{Listing: id.String()})
	nodetest.AwaitSame(ana, others[0])
	others[0].Refuses(wish.RequestDeal{Listing: id.String(), Amount: "2 euro"}, "client/not-a-deal")
}
