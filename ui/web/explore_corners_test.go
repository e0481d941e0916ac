package web_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/outside"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web"
	"coop/ui/web/internal/webtest"
)

// Each world of this file has the states of one corner of Coop, and its visitors stay in that corner.

// newSmallCoop founds a food co-op some days before day. Ana has every role, and Bo, Cleo and Dev have none.
func newSmallCoop(t *testing.T, day time.Time, daysBefore int) *oddCoop {
	c := &oddCoop{t: t, street: nodetest.NewStreet()}
	c.street.ClockOffset = time.Until(day.AddDate(0, 0, -daysBefore))
	c.ana = nodetest.FoundWith(t, c.street, start.FoundAs{
		Name: "Larder", As: "Ana", Device: "laptop", Template: "food", Bylaws: []string{"credit-limit/euro=200", "proxy-max=2"},
	})
	c.present = []*nodetest.House{c.ana}
	c.pass(c.do(c.ana, `propose-bank-account {"name": "Current", "iban": %q}`, webtest.BankIBAN))
	c.pass(c.do(c.ana, `propose-bank-account {"name": "Till", "cash": true, "unit": "euro"}`))
	c.do(c.ana, `choose-parts {"show": ["offers", "hours", "clients"]}`)
	c.bo, c.cleo, c.dev = c.join("Bo"), c.join("Cleo"), c.join("Dev")
	c.pass(c.do(c.ana, `propose-members {"who": ["Bo", "Cleo", "Dev"]}`))
	return c
}

// corner returns a world in which the users of houses follow the links that match a pattern.
func corner(t *testing.T, pattern string, houses ...*nodetest.House) *world {
	w := &world{}
	for _, h := range houses {
		w.addVisitor(h.Name, webtest.OpenAsMember(t, h)).stayIn(pattern)
	}
	return w
}

// wait lets days pass. A long time without records would look like a wrong clock, so Ana signs one every few days.
func (c *oddCoop) wait(days int) {
	for ; days > 0; days -= 3 {
		for _, h := range c.present {
			h.Sleep(time.Duration(min(days, 3)) * 24 * time.Hour)
		}
		c.do(c.ana, `add-listing {"kind": "offer", "title": "Pears"}`)
	}
}

func marketWorld(t *testing.T, day time.Time) *world {
	c := newSmallCoop(t, day, 18)
	overdue := c.openOrder("Mill Farm", "Overdue", 0)
	c.advance(overdue, "close")
	c.wait(18)
	c.do(c.ana, `add-own-goods {"name": "Oven"}`)
	c.ana.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile("supplier,code,name,price\nOven,flour,Loaf,3\n")})
	c.pass(c.propose("Storefront", "storefront:address=shop.example.org,shelf=yes,supplier=Oven,supplier=Mill Farm"))
	c.orderEveryWeek()
	c.correctSettledOrder()
	c.sellByDay()
	c.takeBookings()
	c.keepShelf()
	c.dispute()
	bo := webtest.OpenAsMember(t, c.bo)
	bo.Post("/searches", "do", "save", "words", "jam")
	return corner(t, "orders|owed|sales|requests|shop|deals|offers|searches|clients|manage|suppliers", c.ana, c.bo)
}

// openOrder opens an order whose pickup is in some days, or that has none for 0. Ana and Bo fill their baskets.
func (c *oddCoop) openOrder(supplier, title string, pickupIn int) string {
	cmd := orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: supplier}, Title: title}
	lines := `{"code": "flour", "count": "3"}`
	if supplier == "Mill Farm" {
		cmd.SupplierFile = webtest.SupplierFile(webtest.MillList)
		lines += `, {"code": "juice", "count": "2"}, {"code": "cheese", "count": "500g"}`
	}
	if pickupIn > 0 {
		cmd.Closes = c.day(pickupIn) + " 08:00"
		cmd.Pickup = c.day(pickupIn) + " 16:00"
		cmd.Repeat = title == "Weekly"
		cmd.ByPickup = new(false) // keeps the title
	}
	c.ana.Does(cmd)
	nodetest.AwaitSame(c.present...)
	id := webtest.LatestOrder(c.ana).ID.String()
	for _, h := range []*nodetest.House{c.ana, c.bo} {
		c.do(h, `fill-basket {"order": %q, "lines": [%s]}`, id, lines)
	}
	return id
}

// advance has Ana take an order through stages.
func (c *oddCoop) advance(order string, stages ...string) {
	for _, stage := range stages {
		c.do(c.ana, `%s-order {"order": %q}`, stage, order)
	}
}

func (c *oddCoop) orderEveryWeek() {
	order := c.openOrder("Mill Farm", "Weekly", 6)
	c.do(c.ana, `repeat-basket {"order": %q}`, order)
	c.do(c.ana, `fill-basket {"order": %q}`, order)
	c.do(c.bo, `repeat-basket {"order": %q}`, order)
	c.do(c.bo, `pause-standing {"order": %q, "until": %q}`, order, c.day(40))
	order = c.openOrder("Mill Farm", "Short of cheese", 0)
	c.do(c.ana, `amend-order {"order": %q, "withdraw": ["cheese"]}`, order)
}

func (c *oddCoop) correctSettledOrder() {
	order := c.openOrder("Mill Farm", "Settled", 5)
	c.advance(order, "close", "deliver", "settle")
	for _, who := range []string{"Ana", "Bo"} {
		c.do(c.ana, `refund-order {"order": %q, "who": %q, "code": "juice", "count": "1"}`, order, who)
	}
	for _, reason := range []string{"Crates", "Freight"} {
		c.do(c.ana, `adjust-order {"order": %q, "reason": %q, "charges": [{"who": "Bo", "amount": "29"}]}`, order, reason)
	}
	v := c.bo.See()
	for debt := range v.State.Orders.UnpaidDebts(v.Me.ID) {
		c.do(c.bo, `dispute-debt {"debt": %q}`, debt.ID)
		break
	}
}

// sellByDay leaves a day of sales at each stage.
func (c *oddCoop) sellByDay() {
	c.openOrder("Oven", "Open bake", 4)
	c.advance(c.openOrder("Oven", "Closed bake", 3), "close")
	c.advance(c.openOrder("Mill Farm", "Arrived", 2), "close", "deliver")
	order := c.openOrder("Oven", "Baked", 1)
	products := sales.PublicProducts(c.ana.See().State, c.ana.Now())
	loaf := products[slices.IndexFunc(products, func(p sales.Product) bool { return p.Order == "Baked" })].Key
	collected := c.do(c.ana, `open-sale {"items": [{"product": %q, "quantity": 1}]}`, loaf)
	c.do(c.ana, `open-sale {"items": [{"product": %q, "quantity": 2}]}`, loaf)
	c.advance(order, "close", "deliver")
	c.do(c.ana, `hand-over {"sales": [%q]}`, collected)
}

func (c *oddCoop) takeBookings() {
	repair := c.do(c.ana, `add-listing {"kind": "offer", "title": "Repair", "price": "4 euro"}`)
	bread := c.do(c.ana, `add-listing {"kind": "offer", "title": "Bread", "price": "4 euro"}`)
	c.do(c.ana, `set-stock {"listing": %q, "mode": "bookable"}`, repair)
	c.do(c.ana, `publish-listings {"listings": [%q, %q]}`, repair, bread)
	c.do(c.ana, `save-client {"client": "Elm School", "new": true}`)
	for i, item := range []view.SaleItem{webtest.RepairInMay(), {Product: "Bread", Quantity: 1}, {Product: "Bread", Quantity: 2}} {
		err := c.ana.Customers.Change(record.ID{byte(i + 1)}, func(r *view.CustomerRequest) {
			r.Received = c.ana.Now()
			r.Items = []view.SaleItem{item}
			r.Customer = view.Customer{Name: "Zoe", Contact: "555-0100"}
		})
		if err != nil {
			c.t.Fatal(err)
		}
	}
}

// keepShelf leaves a surplus to shelve, and a purchase whose price has changed twice before it was confirmed.
func (c *oddCoop) keepShelf() {
	webtest.StockShelf(c.ana)
	nodetest.AwaitSame(c.present...)
	c.street.Part(c.bo)
	for _, price := range []string{"9", "10"} {
		c.ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Code: "oil", Price: price}}})
	}
	c.bo.Does(orders.TakeFromShelf{Items: []orders.TakenItem{{Code: "oil", Quantity: "1"}}})
	c.street.Meet(c.ana, c.bo)
	order := c.openOrder("Mill Farm", "Too much", 0)
	c.advance(order, "close")
	c.do(c.ana, `deliver-order {"order": %q, "arrivals": [{"code": "flour", "quantity": "12"}]}`, order)
	c.advance(order, "settle")
}

// dispute leaves a loan to return, a disputed deal, a gift to close, and hidden and closed items.
func (c *oddCoop) dispute() {
	agree := func(listing string) string {
		deal := c.do(c.bo, `request-deal {"listing": %q}`, listing)
		c.do(c.ana, `accept-deal {"deal": %q}`, deal)
		return deal
	}
	drill := c.do(c.ana, `add-listing {"kind": "offer", "title": "Drill", "price": "1 euro"}`)
	c.do(c.ana, `set-stock {"listing": %q, "mode": "manual", "count": 5, "loan": true}`, drill)
	c.do(c.bo, `receive-deal {"deal": %q}`, agree(drill))
	c.do(c.bo, `dispute-deal {"deal": %q}`, agree(drill))
	c.do(c.ana, `receive-deal {"deal": %q}`, agree(c.do(c.ana, `add-listing {"kind": "need", "title": "Weeding", "price": "gift"}`)))
	c.do(c.ana, `hide {"id": %q, "why": "Rude"}`, c.do(c.bo, `comment {"about": %q, "text": "Junk."}`, drill))
	c.do(c.bo, `close-listing {"id": %q}`, c.do(c.bo, `add-listing {"kind": "offer", "title": "Jam"}`))
}

func meetingWorld(t *testing.T, day time.Time) *world {
	c := newSmallCoop(t, day, 0)
	eli := c.join("Eli")
	c.pass(c.do(c.ana, `propose-members {"who": ["Eli"]}`))
	c.pass(c.propose("Counting", "bylaw:meeting-decides=votes-cast", "office:Ana,scrutineer", "office:Bo,scrutineer", "trustees:Ana,Bo,Cleo"))
	c.managePolls()
	c.outwait(eli)
	both := func(format string, args ...any) {
		c.do(c.ana, format, args...)
		c.do(c.bo, format, args...)
	}
	c.do(c.ana, `sign-attendance {"meeting": %q, "present": ["Ana", "Bo"]}`, c.beginMeeting())
	meeting := c.beginMeeting()
	motion := func(title string) string {
		return c.do(c.ana, `open-proposal {"title": %q, "text": "Repair it.", "meeting": %q}`, title, meeting)
	}
	roof, cellar, door := motion("The roof"), motion("The cellar"), motion("The door")
	motion("The yard")
	c.do(c.ana, `open-proposal {"title": "Cook", "role": "cook", "type": "elect", "meeting": %q, "options": [{"person": "Dev"}]}`, meeting)
	both(`sign-attendance {"meeting": %q, "present": ["Ana", "Bo", "Cleo"]}`, meeting)
	c.do(c.ana, `sign-count {"proposal": %q, "totals": ["yes=3"]}`, roof)
	both(`sign-count {"proposal": %q, "totals": ["yes=3"]}`, cellar)
	both(`sign-count {"proposal": %q, "totals": ["yes=3"]}`, door)
	both(`demand-vote {"proposal": %q}`, door)
	return corner(t, "meetings|items|decisions|proxy", c.ana, c.bo, c.cleo)
}

// outwait leaves a vote past its deadline, which the teller keeps open for an absent member.
func (c *oddCoop) outwait(absent *nodetest.House) {
	c.street.Part(absent)
	c.lose(absent)
	c.do(c.ana, `open-proposal {"title": "A bell", "days": 1}`)
	c.wait(2)
}

func (c *oddCoop) beginMeeting() string {
	defer nodetest.AwaitSame(c.present...)
	return webtest.BeginMeeting(c.ana)
}

func (c *oddCoop) managePolls() {
	c.do(c.ana, `open-proposal {"title": "Paint", "type": "approve", "options": [{"text": "Red"}, {"text": "Blue"}]}`)
	shed := c.do(c.ana, `open-proposal {"title": "Shed", "type": "consent", "text": "Build a shed."}`)
	c.do(c.ana, `refuse-amendment {"amendment": %q}`, c.do(c.bo, `propose-amendment {"proposal": %q, "text": "Build two."}`, shed))
	sweep := c.do(c.bo, `open-proposal {"title": "Sweep", "type": "consent", "effects": ["task:Bo,Sweep"]}`)
	c.do(c.ana, `cast-ballot {"proposal": %q, "choices": ["consent"]}`, sweep)
	c.do(c.bo, `withdraw-poll {"proposal": %q}`, sweep)
	c.do(c.cleo, `set-proxy {"holder": "Bo"}`)

	party := c.do(c.ana, `open-proposal {"title": "Party", "type": "time", "days": 1, "options": [{"when": "%s 18:00"}, {"when": "%s 18:00"}]}`, c.day(30), c.day(31))
	c.do(c.bo, `cast-ballot {"proposal": %q, "choices": ["1=yes"]}`, party)
	c.wait(2)

	c.ana.Await("the keys", func(v *view.View) bool { return v.State.Committed.Proposals.ReadyKeys() == proposal.StockedKeys })
	nodetest.AwaitSame(c.present...)
	van := c.do(c.ana, `open-proposal {"title": "Van", "secret": true}`)
	c.do(c.bo, `support-proposal {"proposal": %q}`, van)
}

// networkWorld is in a network with one other co-op. Ana is its delegate.
func networkWorld(t *testing.T, day time.Time) *world {
	c := newSmallCoop(t, day, 0)
	own, hill := record.ID{1}, record.ID{2}
	c.pass(c.propose("Join Ring", "network:Ring/"+own.String()+",20 euro,Ana"))
	c.ana.Does(webtest.SignedAsIs{Kind: network.KindReport, Body: network.Report{
		AsOf: 9, Limit: 1500, Peers: []network.Peer{{ID: own, Name: "Larder", Scale: 1}, {ID: hill, Name: "Hill", Scale: 1}},
	}})
	teacher := outside.At(hill, "7KQ2M")
	copied := webtest.ListingCalled("Guitar lesson")
	copied.Price = new("1.5 euro")
	copied.Expires = new(day.AddDate(0, 1, 0).UnixMilli())
	copied.Tags = new(outside.Copy{Address: teacher}.Draft().Tags)
	lesson := c.ana.Does(market.AddListing{ListingFields: copied})
	c.ana.Does(webtest.SignedAsIs{Kind: network.KindRequest, Body: network.RequestBody{
		Key: record.ID{7}, To: c.ana.See().Me.ID, Amount: 200, For: record.ID(teacher),
	}})
	nodetest.AwaitSame(c.present...)
	c.do(c.bo, `ask-network {"listing": %q, "text": "Do you teach children?"}`, lesson)
	c.do(c.bo, `pay {"who": "Hill/7KQ2M", "amount": "1.5"}`)
	return corner(t, "network|shared|offers|money|manage", c.ana, c.bo)
}

// officersWorld has what waits for an officer or a second signer, in the books and among the people.
func officersWorld(t *testing.T, day time.Time) *world {
	c := newSmallCoop(t, day, 0)
	c.pass(c.propose("Set-up", "office:Bo,auditor", "bylaw:join-questions=Why do you want to join?", "bylaw:endorsements=0"))
	c.pass(c.propose("Classes", webtest.ThreeClasses...))
	c.do(c.bo, `consent-to-class {"class": "Investors"}`)
	c.correctBooks()
	c.awaitAnswers()
	c.pass(c.propose("Paint", "budget:Cleo,30 euro,Paint"))
	c.do(c.cleo, `claim-expense {"amount": "12 euro", "note": "Paint"}`)
	c.do(c.cleo, `claim-expense {"amount": "4 euro", "note": "Soap"}`)
	c.help()
	c.gwen = c.join("Gwen")
	c.do(c.ana, `record-departure {"who": "Dev", "cause": "resigned"}`)
	return corner(t, "books|entries|invoices|billing|clients|slips|helpers|people|classes|agreement|still-member|manage|money|treasury",
		c.ana, c.bo, c.cleo, c.dev, c.gwen)
}

func (c *oddCoop) correctBooks() {
	lastYear := c.ana.Now().Year() - 1
	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "500", "opening": true, "day": "%d-03-01"}`, lastYear)
	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "50", "other": "Cleo", "day": "%d-03-03"}`, lastYear)
	c.confirmBankLines()
	var topUp record.ID
	for entry := range c.ana.See().State.Bank.Posted.All() {
		topUp = entry.Payment()
	}
	c.do(c.dev, `review-book-entry {"id": %q}`, c.do(c.ana, `reverse-book-entry {"entry": %q, "reason": "Entered twice"}`, topUp))
	c.do(c.bo, `sign-year {"year": "%d", "incomplete": true}`, lastYear)
	c.do(c.ana, `set-tax {"rates": ["19", "7"], "from": "2020-01-01"}`)
	c.do(c.ana, `set-up-billing {"address": "3 Fern Lane", "tax_number": "DE1", "next": "A-1"}`)
	c.do(c.ana, `record-tax-return {"from": "%[1]d-10-01", "until": "%[1]d-12-31"}`, lastYear)
	c.do(c.ana, `save-client {"client": "Elm School", "new": true}`)
	c.do(c.ana, `set-client-price {"client": "Elm School", "text": "Tour", "amount": "9.50", "per": "each"}`)
}

// awaitAnswers leaves an invoice whose cost waits for approval, and a payout to someone who is asked to pay more.
func (c *oddCoop) awaitAnswers() {
	order := c.settleInvoiced("R-1", "147.80", "120")
	c.do(c.ana, `adjust-order {"order": %q, "reason": "Crates", "charges": [{"who": "Cleo", "amount": "9"}]}`, order)
	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "40", "other": "Cleo"}`)
	c.confirmBankLines()
	c.do(c.cleo, `request-payout {"amount": "5"}`)
}

// help leaves a helper's request that needs a second signer, and a link to a guest that members can object to.
func (c *oddCoop) help() {
	c.pass(c.do(c.ana, `propose-without-device {"names": ["Lind", "Roy"], "helpers": ["Bo"], "limits": ["20 euro"]}`))
	c.doFor(c.bo, "Lind", `pay {"who": "treasury", "amount": "19"}`)
	c.do(c.bo, `request {"who": "Lind", "amount": "1"}`)
	c.pass(c.propose("A second treasurer", "office:Cleo,treasurer"))
	c.join("Eva")
	for _, officer := range []*nodetest.House{c.ana, c.cleo} {
		c.do(officer, `change-member {"who": "Roy", "what": "link", "guest": "Eva"}`)
	}
}

// olderRulesWorld has a co-op that must upgrade, one that has charged dues after a death, and one that has undone a
// replacement of its tellers.
func olderRulesWorld(t *testing.T, _ time.Time) *world {
	_, founder, _ := nodetest.OnRules(t, 6, "Bo")
	w := corner(t, "$", founder)
	w.addVisitor("a treasurer", webtest.OpenAsMember(t, webtest.DuesAfterDeath(t))).stayIn("people")
	_, bo, _ := webtest.AfterReversal(t)
	w.addVisitor("a former teller", webtest.OpenAsMember(t, bo)).stayIn("sync|trouble")
	return w
}

// computersWorld has three co-ops whose teller is about to change: by choice, by a replacement, and by a takeover.
func computersWorld(t *testing.T, day time.Time) *world {
	c := newSmallCoop(t, day, 0)
	desk := c.admit(c.ana, nodetest.Join(t, c.street, c.ana.DeviceCode(0), "desk"))
	laptop := webtest.OpenAsMember(t, c.ana)
	laptop.Server.On(&webtest.Computer{Startup: web.Habits{May: true}})
	laptop.UploadHistory(http.StatusOK, webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Chi")).Get("/audit-file?save=all"))
	const passphrase = "plum ladder frost violin"
	laptop.Post("/computer/guard", "guard", "passphrase", "new", passphrase, "again", passphrase)

	lost := newSmallCoop(t, day, 0)
	restored := lost.restoreTeller()
	lost.street.Meet(restored, lost.bo, lost.cleo)
	lost.bo.Await("Ana's new computer", func(v *view.View) bool { return len(v.State.Pending) > 0 })
	lost.bo.Sleep(time.Minute) // long enough to give up on the laptop
	webtest.StartReplacement(t, lost.bo)

	alone := &oddCoop{t: t, street: nodetest.NewStreet()}
	alone.ana = nodetest.Found(t, alone.street, "Ana", "euro")

	const settings = "settings|computer|sync|homes|words|trouble"
	w := corner(t, settings, desk, restored, lost.bo, alone.restoreTeller())
	w.addVisitor("Ana's laptop", laptop).stayIn(settings)
	return w
}

// restoreTeller closes Ana's laptop for good, and returns the computer on which she restores its backup.
func (c *oddCoop) restoreTeller() *nodetest.House {
	backup := c.ana.Backup()
	c.ana.Close()
	restored := nodetest.Restore(c.t, c.street, backup, c.ana.Phrase(), fmt.Sprint("restored ", len(c.present)))
	start.LoanPhrase(restored.DataDir)
	return restored
}
