package web_test

import (
	"encoding/json"
	"fmt"
	"image/color"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/webtest"
)

// An oddCoop has people and items in the states that ordinary tests leave out. Add to it whenever a fault needs another.
type oddCoop struct {
	t       *testing.T
	street  *nodetest.Street
	present []*nodetest.House // those who sync

	ana  *nodetest.House // the founder, teller and treasurer
	bo   *nodetest.House // the secretary, auditor and a helper
	cleo *nodetest.House // has no role, and a phone too
	dev  *nodetest.House // has no role
	sam  *nodetest.House // a buyer who is suspended
	xia  *nodetest.House // a treasurer and a shift's organizer who has died
	gus  *nodetest.House // has left in debt
	gwen *nodetest.House // a guest
}

// oddHistory is how long before its last day an [oddCoop] is founded.
const oddHistory = 62 * 24 * time.Hour

func oddWorld(t *testing.T, day time.Time) *world {
	c := &oddCoop{t: t, street: nodetest.NewStreet()}
	c.street.ClockOffset = time.Until(day) - oddHistory
	c.found()
	c.tradeEarlier()
	c.loseMembers()
	c.street.ClockOffset = time.Until(day)
	c.gwen = c.join("Gwen")
	c.keepBooks()
	c.runMarket()
	c.takeOrders()
	c.work()
	c.decide()

	phone := nodetest.JoinByPhone(t, c.street, c.cleo.DeviceCode(0), "phone")
	removed := nodetest.Join(t, c.street, c.dev.DeviceCode(0), "old laptop")
	c.admit(c.cleo, phone)
	c.admit(c.dev, removed)
	c.present = c.present[:len(c.present)-1]
	c.do(c.dev, `revoke-device {"device": "old laptop"}`)
	applicant := nodetest.Join(t, c.street, c.ana.Asking(), "Pat")
	c.street.Meet(c.ana, applicant)
	c.ana.Await("the request", func(v *view.View) bool { return len(v.PendingJoins()) > 0 })
	c.street.Meet(c.ana, c.xia)
	nodetest.AwaitSame(c.ana, c.xia)

	w := &world{gone: []gonePerson{
		{"Xia", webtest.IDOf(c.xia), "has died"}, {"Gus", c.ana.Whom("Gus"), "has left"},
		{"Hal", c.ana.Whom("Hal"), "was dismissed"},
	}}
	w.addVisitor("Ana", webtest.OpenAsMember(t, c.ana)).isThorough = true
	for _, h := range []*nodetest.House{c.bo, c.sam, c.gwen, c.xia, c.gus, applicant} {
		w.addVisitor(h.Name, webtest.OpenAsMember(t, h))
	}
	for _, helped := range []string{"Cleo", "Lind"} {
		helper := w.addVisitor("Bo for "+helped, webtest.OpenAsMember(t, c.bo))
		helper.Get("/?acting=" + c.ana.Whom(helped))
		helper.stayIn("money|payments|top-up|offers|deals|orders|owed|shop|shifts")
	}
	w.addVisitor("Cleo's phone", webtest.OpenOnPhone(t, phone)).isThorough = true
	w.addVisitor("Dev's removed laptop", webtest.OpenAsMember(t, removed))
	w.visitors = append(w.visitors, &visitor{User: webtest.OpenAsNewcomer(t), name: "a newcomer", rehearsal: &rehearsal{}})
	return w
}

// do has h execute a command of the API, which is written as its name and its JSON. It returns the result's ID.
func (c *oddCoop) do(h *nodetest.House, format string, args ...any) string {
	c.t.Helper()
	return c.doFor(h, "", format, args...)
}

// doFor is like do, on behalf of someone whom h helps.
func (c *oddCoop) doFor(h *nodetest.House, helped, format string, args ...any) string {
	c.t.Helper()
	name, body, _ := strings.Cut(fmt.Sprintf(format, args...), " ")
	i := slices.IndexFunc(allapi.Commands, func(row api.CommandSpec) bool { return row.Name == name })
	cmd := reflect.New(allapi.Commands[i].Type)
	decoder := json.NewDecoder(strings.NewReader(body))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(cmd.Interface()); err != nil {
		c.t.Errorf("%s: %v", name, err)
	}
	ids, err := h.Do(c.t.Context(), command.OnBehalfOf(helped, cmd.Elem().Interface().(command.Command)))
	if err != nil {
		c.t.Errorf("%s %s: %v", name, body, err)
		return ""
	}
	nodetest.AwaitSame(c.present...)
	return ids[len(ids)-1].String()
}

// day returns the date n days from now.
func (c *oddCoop) day(n int) string { return c.ana.Now().AddDate(0, 0, n).Format(time.DateOnly) }

// pass has the members vote yes on a proposal.
func (c *oddCoop) pass(id string) string {
	vote, _ := record.ParseID(id)
	isAsked := func(v *view.View) bool {
		p, ok := v.State.Proposals.Proposals.Get(vote)
		return ok && p.Status == proposal.StatusOpen && decide.AwaitsVote(v, p)
	}
	for _, h := range c.present {
		if nodetest.Ask(h, isAsked) {
			h.Votes(vote, proposal.Yes)
			nodetest.AwaitSame(c.present...)
		}
	}
	return id
}

func (c *oddCoop) propose(title string, effects ...string) string {
	c.t.Helper()
	list, _ := json.Marshal(effects)
	return c.do(c.ana, `open-proposal {"title": %q, "text": "As discussed.", "effects": %s}`, title, list)
}

func (c *oddCoop) join(name string) *nodetest.House {
	return c.admit(c.ana, nodetest.Join(c.t, c.street, c.ana.Code(0), name))
}

func (c *oddCoop) admit(inviter, h *nodetest.House) *nodetest.House {
	c.street.Meet(inviter, h)
	h.Await("that it has joined", nodetest.Joined)
	c.present = append(c.present, h)
	nodetest.AwaitSame(c.present...)
	return h
}

func (c *oddCoop) lose(h *nodetest.House) {
	c.present = slices.DeleteFunc(c.present, func(other *nodetest.House) bool { return other == h })
}

func (c *oddCoop) found() {
	c.ana = nodetest.FoundWith(c.t, c.street, start.FoundAs{
		Name: "Larder", As: "Ana", Device: "laptop", Template: "food", Bylaws: []string{"credit-limit/euro=200", "proxy-max=1"},
	})
	c.present = []*nodetest.House{c.ana}
	c.pass(c.do(c.ana, `propose-bank-account {"name": "Current", "iban": %q}`, webtest.BankIBAN))
	c.pass(c.do(c.ana, `propose-bank-account {"name": "Till", "cash": true, "unit": "euro"}`))
	c.pass(c.do(c.ana, `propose-periods {"title": "Periods", "first": %q, "months": 1}`, c.day(0)[:7]))
	c.pass(c.propose("Dues and shares", "levy:Dues,dues,5 euro", "capital:basic,10 euro"))
	c.pass(c.propose("Storefront", "storefront:address=shop.example.org,shelf=yes,about=yes"))
	agreement := c.pass(c.propose("House rules", "agreement:House rules"))
	c.pass(c.propose("Classes", webtest.ThreeClasses...))
	c.pass(c.do(c.ana, `propose-pay-rate {"title": "Pay", "amount": "15 euro", "from": "2020-01-01"}`))
	c.do(c.ana, `set-tax {"rates": ["19", "7"], "from": "2020-01-01"}`)
	c.do(c.ana, `set-up-billing {"address": "3 Fern Lane", "tax_number": "DE1", "next": "A-1"}`)
	c.do(c.ana, `choose-parts {"show": ["offers", "hours", "clients", "rounds", "bills", "dividends"]}`)
	for _, name := range []string{"Bo", "Cleo", "Dev", "Sam", "Xia", "Gus", "Eli"} {
		c.do(c.join(name), `accept-agreement {"agreement": %q}`, agreement)
	}
	c.bo, c.cleo, c.dev, c.sam, c.xia, c.gus = c.present[1], c.present[2], c.present[3], c.present[4], c.present[5], c.present[6]
	c.pass(c.do(c.ana, `propose-members {"who": ["Bo", "Cleo", "Dev", "Sam", "Xia", "Gus", "Eli"]}`))
	c.pass(c.propose("Roles", "office:Xia,treasurer", "office:Sam,buyer", "office:Ana,buyer", "office:Bo,auditor"))
	c.pass(c.do(c.ana, `propose-without-device {"names": ["Lind"], "helpers": ["Bo"]}`))
	c.pass(c.propose("A board", "board:Board,3,24,all,500 euro,5000"))
	c.pass(c.propose("Directors", "office:Ana,board", "office:Bo,board", "office:Cleo,board"))
	c.pass(c.propose("Trustees", "trustees:Ana,Bo,Cleo"))
}

// tradeEarlier leaves unfinished business of those who will be gone.
func (c *oddCoop) tradeEarlier() {
	order := webtest.OpenMillOrder(webtest.MillList, c.present...)
	for _, h := range c.present[1:] {
		c.do(h, `fill-basket {"order": %q, "lines": [{"code": "juice", "count": "2"}]}`, order)
		c.do(h, `add-listing {"kind": "offer", "title": "Jam from %s", "price": "3 euro/piece", "expires": %d}`,
			h.Name, h.Now().AddDate(0, 6, 0).UnixMilli())
		c.do(h, `buy-shares {"count": "1"}`)
	}
	c.do(c.ana, `close-order {"order": %q}`, order)
	c.do(c.ana, `deliver-order {"order": %q}`, order)
	c.do(c.ana, `settle-order {"order": %q}`, order)
	c.do(c.xia, `claim-expense {"amount": "7 euro", "note": "Bin bags"}`)
	c.do(c.xia, `pay {"who": "Bo", "amount": "2", "note": "Eggs"}`)
	c.do(c.xia, `accept {"payment": %q}`, c.do(c.ana, `pay {"who": "Xia", "amount": "60", "note": "Bicycle"}`))
	c.do(c.ana, `pay {"who": "Gus", "amount": "1", "note": "Stamp"}`)
	c.do(c.xia, `confirm-shift {"shift": %q, "date": 1, "attended": ["Bo", "Cleo"]}`, webtest.DailyShift(c.xia))
}

func (c *oddCoop) loseMembers() {
	c.pass(c.propose("Suspend Sam", "suspend:Sam,300"))
	c.pass(c.propose("Paint", "budget:Bo,30 euro,Paint"))
	dismissed := c.join("Hal")
	c.lose(dismissed)
	dismissed.Close()
	c.do(c.ana, `dismiss-guest {"who": "Hal"}`)
	c.street.Part(c.xia)
	c.lose(c.xia)
	c.pass(c.propose("Xia has died", "departed:Xia,died"))
	nodetest.AwaitDeadlines(c.present...)
	c.lose(c.gus)
	gus := c.gus.See().Me.ID
	c.do(c.gus, `leave {"name": "Larder"}`)
	webtest.AwaitGone(c.ana, gus)
	nodetest.AwaitDeadlines(c.present...)
	c.xia.Sleep(oddHistory)
	c.gus.Sleep(oddHistory)
}

func (c *oddCoop) keepBooks() {
	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "900", "other": "treasury"}`)
	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "90", "other": "Cleo"}`)
	entries, _ := json.Marshal(webtest.WaitingEntries(c.dev))
	c.do(c.dev, `confirm-bank-entries {"entries": %s}`, entries)
	c.do(c.ana, `enter-bank-line {"account": "Current", "amount": "25", "other": "Bo"}`)
	c.do(c.cleo, `request-payout {"amount": "5"}`)
	c.do(c.cleo, `claim-expense {"amount": "4 euro", "note": "Soap"}`)
	c.pass(c.propose("A fund", "fund:Garden,100 euro,Seeds"))
	c.pass(c.propose("A round", "round:Spring,50 euro,"+c.day(20)))
	c.do(c.cleo, `propose-project {"round": "Spring", "title": "Bench", "target": "30"}`)
	c.do(c.ana, `send-bill {"note": "Power", "lines": [{"who": "Bo", "amount": "3"}, {"who": "Cleo", "amount": "3"}]}`)
	c.do(c.bo, `propose-journal {"note": "Trip", "legs": [{"from": "Cleo", "to": "Bo", "amount": "2"}, {"from": "Ana", "to": "Bo", "amount": "2"}]}`)
	c.do(c.ana, `book-invoice {"party": "Plumber", "new": true, "total": "80", "number": "P-1", "category": "rent", "description": "Tap"}`)
	c.do(c.ana, `add-book-entry {"amount": "5", "from": "rent", "to": "insurance", "description": "Correction"}`)
	c.do(c.dev, `request {"who": "Cleo", "amount": "2", "note": "Tea"}`)
	c.do(c.dev, `pay {"who": "Cleo", "amount": "1", "note": "Cake"}`)
	c.do(c.cleo, `accept {"payment": %q}`, c.do(c.bo, `pay {"who": "Cleo", "amount": "1", "note": "Bread"}`))
	c.do(c.cleo, `return-shares {"count": "1"}`)
}

func (c *oddCoop) runMarket() {
	honey, _ := c.cleo.Offers("Honey", nodetest.Picture(color.White))
	c.do(c.cleo, `edit-listing {"id": %q, "price": "4 euro/jar"}`, honey)
	c.do(c.cleo, `reply {"comment": %q, "text": "It is."}`, c.do(c.bo, `comment {"about": %q, "text": "Is it raw?"}`, honey))
	for _, stages := range [][]string{nil, {"accept-deal"}, {"accept-deal", "deliver-deal"}} {
		deal := c.do(c.bo, `request-deal {"listing": %q, "count": 1}`, honey)
		for _, stage := range stages {
			c.do(c.cleo, `%s {"deal": %q}`, stage, deal)
		}
	}
	done := c.do(c.ana, `request-deal {"listing": %q, "count": 1}`, honey)
	c.do(c.cleo, `accept-deal {"deal": %q}`, done)
	c.do(c.ana, `receive-deal {"deal": %q}`, done)
	c.do(c.cleo, `review-deal {"deal": %q, "recommends": true, "text": "Quick."}`, done)
	c.do(c.bo, `close-listing {"id": %q}`, c.do(c.bo, `add-listing {"kind": "need", "title": "A ladder"}`))
	c.do(c.ana, `hide {"id": %q, "why": "Off topic"}`, c.do(c.gwen, `add-listing {"kind": "offer", "title": "A car"}`))
	c.do(c.cleo, `publish-listings {"listings": [%q]}`, honey)
	c.do(c.cleo, `open-sale {"items": [{"product": "Honey", "quantity": 1}]}`)
	c.do(c.bo, `send-message {"to": "Cleo", "text": "The key is under the pot."}`)
	c.do(c.cleo, `save-profile {"skills": "Beekeeping"}`)
	c.do(c.cleo, `save-private-details {"address": "14 Alder Row"}`)
	c.do(c.cleo, `add-helper {"helper": "Bo", "may": ["order"], "limits": ["20 euro"]}`)
}

// takeOrders leaves an order at each stage.
func (c *oddCoop) takeOrders() {
	for _, stages := range [][]string{{"close-order", "deliver-order"}, {"close-order"}, nil} {
		c.ana.Does(orders.OpenOrder{SupplierFile: webtest.SupplierFile(webtest.MillList), Title: fmt.Sprint("Week ", 4-len(stages))})
		nodetest.AwaitSame(c.present...)
		order := webtest.LatestOrder(c.ana).ID
		for _, h := range []*nodetest.House{c.bo, c.cleo} {
			c.do(h, `fill-basket {"order": %q, "lines": [{"code": "flour", "count": "3"}, {"code": "cheese", "count": "500g"}]}`, order)
		}
		for _, stage := range stages {
			c.do(c.ana, `%s {"order": %q}`, stage, order)
		}
	}
	webtest.StockShelf(c.ana)
	nodetest.AwaitSame(c.present...)
	c.do(c.cleo, `take-from-shelf {"items": [{"code": "oil", "quantity": "1"}]}`)
}

func (c *oddCoop) work() {
	shift := webtest.DailyShift(c.ana)
	nodetest.AwaitSame(c.present...)
	c.do(c.cleo, `join-shift {"shift": %q, "date": 2}`, shift)
	c.do(c.ana, `save-client {"client": "Elm School", "new": true, "rate": "30", "address": "1 Elm Road"}`)
	c.do(c.ana, `plan-job {"client": "Elm School", "title": "Cleaning", "workers": ["Cleo"], "from": "%s 09:00", "until": "11:00", "every": 1}`, c.day(-7))
	c.do(c.cleo, `add-hours {"hours": "3", "day": %q, "client": "Elm School", "note": "Windows"}`, c.day(-31))
	c.do(c.ana, `review-hours {"all": true}`)
	c.do(c.cleo, `add-hours {"hours": "2", "day": %q, "note": "Baking"}`, c.day(-1))
	c.do(c.ana, `issue-invoice {"client": "Elm School", "extra": true, "day": %q, "lines": [{"text": "Fruit", "quantity": "2", "price": "50", "tax": "19"}]}`, c.day(-40))
	c.do(c.ana, `enter-wages {"month": %q, "slips": [{"who": "Cleo", "gross": "45", "net": "40", "employer": "9"}]}`, c.day(-31)[:7])
}

func (c *oddCoop) decide() {
	c.pass(c.propose("Sweep", "task:Cleo,Sweep the yard"))
	open := c.propose("Open on Sundays")
	c.do(c.dev, `cast-ballot {"proposal": %q, "choices": ["no"]}`, open)
	c.do(c.cleo, `propose-amendment {"proposal": %q, "text": "As discussed, until two."}`, open)
	c.do(c.bo, `open-proposal {"title": "A new sign", "type": "consent", "text": "Green."}`)
	c.do(c.bo, `open-proposal {"title": "Our logo", "type": "rank", "options": [{"text": "Leaf"}, {"text": "Sun"}]}`)
	c.do(c.bo, `open-proposal {"title": "When do we meet?", "type": "time", "options": [{"when": "%s 18:00"}, {"when": "%s 18:00"}]}`, c.day(30), c.day(31))
	c.do(c.bo, `open-proposal {"title": "A secret matter", "secret": true}`)
	c.pass(c.propose("A new moderator", "mandate:moderator,1,elect,Bo"))
	draft := c.do(c.cleo, `draft-proposal {"title": "Saturdays", "text": "We open on Saturdays."}`)
	c.do(c.bo, `edit-text {"draft": %q, "text": "We open on Saturdays at nine."}`, draft)
	c.do(c.cleo, `start-discussion {"title": "Parking", "text": "Where?"}`)
	c.do(c.ana, `save-poll-template {"name": "Weekly", "title": "Weekly check", "type": "consent"}`)
	c.do(c.dev, `set-proxy {"holder": "Cleo"}`)

	later := c.do(c.ana, `call-meeting {"title": "Spring meeting", "start": "%s 18:00", "secretary": "Bo", "agenda": "1. The roof"}`, c.day(20))
	c.do(c.ana, `call-meeting {"title": "Board meeting", "board": "Board", "start": "%s 18:00", "secretary": "Bo", "agenda": "1. Money"}`, c.day(3))
	now := webtest.BeginMeeting(c.ana)
	nodetest.AwaitSame(c.present...)
	for _, meeting := range []string{later, now} {
		for _, title := range []string{"The roof", "The cellar"} {
			c.do(c.cleo, `open-proposal {"title": %q, "text": "Repair it.", "meeting": %q}`, title, meeting)
		}
	}
	c.do(c.bo, `write-minutes {"meeting": %q, "text": "The roof leaks."}`, now)
}
