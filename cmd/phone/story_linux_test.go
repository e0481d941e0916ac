package main_test

import (
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/ordersapi"
	"coop/ui/api/peopleapi"
)

const millList = `supplier,code,name,price,unit
Mill Farm,flour,Wheat flour,1.50,1 kg
Mill Farm,juice,Apple juice,1.00,1 l
`

// TestPhoneJoinsVotesAndPays follows Bo from the poster to a vote, a basket and a payment. The phone has internet only
// while it installs the app, and Bo votes with no network at all. It ends with [orderAndVoteAtOnce].
func TestPhoneJoinsVotesAndPays(t *testing.T) {
	tier.Long(t)
	tier.Phone(t)
	t.Parallel()
	tellStory(t, newShop(t), newPhone(t, newAppHost(t)))
}

// TestAppWorksInWebKit is [TestPhoneJoinsVotesAndPays] in the engine of iPhones. WebKitGTK has no WebRTC, so the phone
// reaches the shop through a WebSocket.
func TestAppWorksInWebKit(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	t.Parallel()
	shop, host := newShop(t), newAppHost(t)
	shop.acceptSockets(host.server.TLS.Certificates[0])
	tellStory(t, shop, newWebKitPhone(t, host))
}

func tellStory(t *testing.T, shop *shop, bo *phone) {
	host, poster := bo.host, shop.invite(peopleapi.InviteRequest{Uses: 20, Asks: true})
	bo.launch(poster)
	if address := evaluate[string](bo.tab, `location.href`); address != host.url {
		t.Errorf("the address bar shows %s", address)
	}
	bo.screenshot("join")
	bo.setInternet(false)
	bo.fill("[name=as]", "Bo")
	bo.press("Ask to join")
	bo.eventually("the join request", func() bool { return len(shop.status().JoinRequests()) == 1 })
	verification := shop.status().JoinRequests()[0].Words
	bo.await(verification)
	bo.screenshot("waiting")
	shop.do(people.Approve{Who: verification, Guest: true})
	bo.awaitTrue("Home", `!!page.querySelector('#nav')`)
	bo.screenshot("home")
	bo.dismissNotices()

	promotion := shop.do(decide.OpenProposal{Title: "Welcome Bo", Effects: []string{"members:Bo"}}).ID.String()
	shop.do(decide.Vote{Proposal: promotion, Option: "yes"})
	fridge := shop.do(decide.OpenProposal{Title: "Buy a fridge", Text: "The old one is loud."}).ID.String()
	bo.await("Buy a fridge") // a live update
	bo.awaitSame(shop)

	// Bo votes on the way home, and the phone then closes the app.
	bo.setWiFi(false)
	bo.press("Read and vote")
	if evaluate[bool](bo.tab, `page.location.hash !== '' || page.defaultView.scrollY > 0`) {
		t.Error("the page does not start at the question")
	}
	bo.tap("Yes")
	bo.awaitTrue("the choice", `page.querySelector('input[value=yes]').checked`)
	bo.press("Submit vote")
	bo.screenshot("voted")
	bo.restart()
	bo.await("Willow")
	votes := func() []decideapi.Vote {
		return ask(t, shop.Client(), decideapi.ProposalRoute, api.IDRequest{ID: fridge}).Votes
	}
	if len(votes()) != 0 {
		t.Fatal("the vote reached the shop without a network")
	}

	// Back at the shop, the Wi-Fi's router has no internet.
	bo.setWiFi(true)
	bo.restart()
	bo.eventually("the vote at the shop", func() bool { return len(votes()) == 1 })
	if vote := votes()[0]; vote.Member.Name != "Bo" || vote.Option != "yes" {
		t.Errorf("the shop has the vote %+v", vote)
	}

	order := orders.OpenOrder{Title: "Week 20"}
	order.File, order.Unit = []byte(millList), "euro"
	shop.do(order)
	week := ask(t, shop.Client(), ordersapi.OrdersRoute, ordersapi.OrdersRequest{}).Orders[0].ID.String()
	bo.awaitSame(shop)
	bo.visit("/orders/" + week)
	bo.fill(`[name="n:flour"]`, "2")
	bo.screenshot("basket")
	bo.press("Save basket")

	bo.visit("/money/pay")
	bo.fill("#to", "Ana")
	bo.fill("#amt", "4.40")
	bo.press("Review payment")
	bo.screenshot("payment")
	bo.press("Send €4.40")

	bo.awaitSame(shop)
	baskets := ask(t, shop.Client(), ordersapi.OrderRoute, ordersapi.OrderRequest{ID: week, Members: true}).Members
	if len(baskets) != 1 || baskets[0].Who.Name != "Bo" || baskets[0].Charge != "3.00" {
		t.Errorf("the shop has the baskets %+v", baskets)
	}
	payments := shop.status().TasksOf(payments.TaskAnswerPayment)
	if len(payments) != 1 || payments[0].Payment.From.Name != "Bo" || payments[0].Payment.Amount != "4.40" {
		t.Errorf("the shop has the payments %+v", payments)
	}
	orderAndVoteAtOnce(t, shop, bo)
	if problems := shop.status().Full.Problems; len(problems) != 0 {
		t.Errorf("the shop reports %+v", problems)
	}
	host.change(func() {
		isFile := func(request string) bool {
			name, isGet := strings.CutPrefix(request, "GET /")
			return isGet && (name == "" || host.files[name] != nil)
		}
		if other := slices.DeleteFunc(slices.Clone(host.requests), isFile); len(other) > 0 {
			t.Errorf("the app's host saw more than requests for its files: %q", other)
		}
	})
}
