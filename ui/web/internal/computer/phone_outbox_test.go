package computer_test

import (
	"fmt"
	"html"
	"maps"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/rollback"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/webtest"
)

const notSentYet = "Not delivered yet"

// outboxCoop has an open order and an open proposal. Ana has a computer, and Bo has a phone.
type outboxCoop struct {
	t           *testing.T
	street      *nodetest.Street
	ana, bo     *nodetest.House
	phone       *webtest.User // Bo's pages, since the latest start
	poll, order record.ID
}

func newOutboxCoop(t *testing.T) *outboxCoop {
	c := &outboxCoop{t: t}
	c.street, c.ana, c.bo = shopWithPhone(t)
	c.poll = c.ana.Does(decide.OpenProposal{Title: "A bell", Text: "A small one.", Days: 7})
	closes := c.ana.Now().AddDate(0, 0, 7).Format("2006-01-02 15:04")
	c.ana.Does(orders.OpenOrder{SupplierFile: webtest.SupplierFile(webtest.MillList), Title: "Week 20", Closes: closes})
	c.order = webtest.LatestOrder(c.ana).ID
	nodetest.AwaitSame(c.ana, c.bo)
	return c
}

func (c *outboxCoop) pollPage() string  { return "/decisions/" + c.poll.String() }
func (c *outboxCoop) orderPage() string { return "/orders/" + c.order.String() }

// reopen closes Bo's app, and opens it again where no computer is in reach.
func (c *outboxCoop) reopen() {
	c.street.Part(c.bo)
	c.bo.Close()
	c.t.Setenv("XDG_RUNTIME_DIR", c.t.TempDir()) // a phone has no witness of its last record
	c.bo.Reopen()
	if broken := c.bo.See().Broken; broken == nil || broken.Code != kit.StartCheck {
		c.t.Fatalf("the node starts with the warning %v", broken)
	}
	c.phone = onPhone(c.t, c.bo)
}

// connect ends the phone's check with an answer from Ana's computer.
func (c *outboxCoop) connect() {
	c.street.Meet(c.ana, c.bo)
	c.awaitCheck()
	nodetest.AwaitSame(c.ana, c.bo)
}

func (c *outboxCoop) awaitCheck() {
	c.bo.Await("the end of the check", func(v *view.View) bool { return v.Broken == nil })
	c.bo.Await("the outbox", func(*view.View) bool {
		return !nodetest.Ask(c.bo, func(*view.View) bool { return c.bo.Outbox.Waits() })
	})
}

// addLaptop gives Bo a second device, which is connected only to Ana's computer.
func (c *outboxCoop) addLaptop() *nodetest.House {
	laptop := nodetest.Join(c.t, c.street, c.bo.DeviceCode(0), "laptop")
	c.street.Meet(c.bo, laptop)
	laptop.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(c.ana, c.bo, laptop)
	c.street.Part(laptop)
	c.street.Meet(c.ana, laptop)
	return laptop
}

// form loads a page, and fills in its form for an action.
func (c *outboxCoop) form(at, do string, fields ...string) webtest.FilledForm {
	c.t.Helper()
	form, ok := webtest.FillForm(c.t, at, c.phone.Get(at), do, fields...)
	if !ok {
		c.t.Fatalf("%s has no form for %q", at, do)
	}
	return form
}

func (c *outboxCoop) vote(option string) (page string) {
	c.t.Helper()
	return c.phone.Submit(c.form(c.pollPage(), "vote", "option", option, "reason", "It is cheap"))
}

func (c *outboxCoop) save(fields ...string) (page string) {
	c.t.Helper()
	return c.phone.Submit(c.form(c.orderPage()+"?view=all", "save", fields...))
}

// wantVotes checks all votes by Bo that Ana has, including replaced ones.
func (c *outboxCoop) wantVotes(want ...proposal.Option) {
	c.t.Helper()
	ballot, _ := c.ana.See().State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: c.poll, Voter: c.bo.See().Me.ID})
	var got []proposal.Option
	for _, vote := range ballot.Votes {
		got = append(got, vote.Option)
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		c.t.Errorf("Bo has cast the votes %v, want %v", got, want)
	}
}

type quantities map[string]int64

// wantBasket checks someone's basket on Ana's computer.
func (c *outboxCoop) wantBasket(of *nodetest.House, want quantities) {
	c.t.Helper()
	orders, got := &c.ana.See().State.Orders, quantities{}
	o, _ := orders.Orders.Get(c.order)
	basket, _ := orders.Baskets.Get(order.Key{In: c.order, Of: of.See().Me.ID})
	for _, l := range basket.Lines {
		got[orders.Articles(o)[l.Article].Article.Code] = l.Count
	}
	if !maps.Equal(got, want) {
		c.t.Errorf("%s has the basket %v, want %v", of.Name, got, want)
	}
}

// wantEmptyOutbox checks that Home mentions nothing unsent, also after a restart.
func (c *outboxCoop) wantEmptyOutbox() {
	c.t.Helper()
	for range 2 {
		if home := c.phone.Get("/"); strings.Contains(home, " outbox") {
			c.t.Errorf("Home says:\n%s", webtest.MainText(home))
		}
		c.reopen()
	}
}

// offeredPage returns the page on which Home offers a form again.
func (c *outboxCoop) offeredPage() string {
	c.t.Helper()
	home := c.phone.Get("/")
	link := regexp.MustCompile(`href="([^"]+)">Review and send`).FindStringSubmatch(home)
	if link == nil {
		c.t.Fatalf("Home offers no form:\n%s", webtest.MainText(home))
	}
	return html.UnescapeString(link[1])
}

func TestBasketAndVoteOutlastTheApp(t *testing.T) {
	c := newOutboxCoop(t)
	c.reopen()
	webtest.WantText(t, c.vote("yes"), notSentYet, "Your vote is saved on this phone")
	webtest.WantText(t, c.save("n:flour", "2"), notSentYet, "Your basket is saved on this phone", "About €3.00")

	c.reopen()
	webtest.WantText(t, c.phone.Get("/"), notSentYet, "A bell", "Week 20")
	if header := c.phone.Get("/sync/header"); !strings.Contains(header, "2 changes have not been delivered yet") {
		t.Errorf("the header is %s", header)
	}
	if got := c.form(c.pollPage(), "vote").Values.Get("option"); got != "yes" {
		t.Errorf("the ballot shows the answer %q", got)
	}
	c.connect()
	c.wantEmptyOutbox()
	c.connect()
	c.wantVotes(proposal.Yes)
	c.wantBasket(c.bo, quantities{"flour": 2})
}

func TestOutboxIsSignedWhenNoComputerAnswers(t *testing.T) {
	c := newOutboxCoop(t)
	c.reopen()
	records := c.bo.See().State.Records
	c.vote("yes")
	if now := c.bo.See().State.Records; now != records {
		t.Fatalf("%d records were signed during the check", now-records)
	}
	c.bo.Sleep(rollback.AskMax)
	c.awaitCheck()
	webtest.WantText(t, c.phone.Get(c.pollPage()), "You voted.")
	c.wantEmptyOutbox()
	c.connect()
	c.wantVotes(proposal.Yes)
}

func TestOutboxRefusesMistakesAtOnce(t *testing.T) {
	c := newOutboxCoop(t)
	c.reopen()
	for _, page := range []string{
		c.vote("perhaps"), c.save("n:flour", "two"), c.save("n:flour", "-1"), c.save(),
		c.save("n:cheese", "4.5"), // more than the credit limit
	} {
		webtest.WantText(t, page, "There is a problem")
	}
	totals := c.phone.Submit(c.form(c.orderPage(), "browse", "n:cheese", "", "n:juice", "1"))
	webtest.WantText(t, totals, "Not saved yet", "About €1.20")
	if c.bo.See().Broken == nil {
		t.Error("a form has waited for the end of the check")
	}
	c.wantEmptyOutbox()
}

func TestOutboxTakesFormsTwiceAndFromTwoTabs(t *testing.T) {
	c := newOutboxCoop(t)
	c.reopen()
	ballot := c.form(c.pollPage(), "vote", "option", "yes")
	c.vote("abstain")
	c.phone.Submit(ballot)
	webtest.WantText(t, c.phone.Submit(ballot), "already sent", notSentYet)

	otherTab := c.form(c.orderPage(), "save", "n:juice", "3")
	c.save("n:flour", "2", "n:cheese", "0.5")
	c.phone.Submit(otherTab)
	if page := c.save("n:cheese", ""); strings.Contains(page, "Not saved yet") {
		t.Errorf("a basket that waits counts as unsaved:\n%s", webtest.MainText(page))
	}
	stale := c.form(c.orderPage(), "save", "n:flour", "")
	c.connect()
	c.wantBasket(c.bo, quantities{"flour": 2, "juice": 3})

	c.phone.Submit(ballot)
	c.phone.Submit(stale)
	nodetest.AwaitSame(c.ana, c.bo)
	c.wantVotes(proposal.Yes)
	c.wantBasket(c.bo, quantities{"juice": 3})
}

func TestUndoneBasketLeavesTheOutbox(t *testing.T) {
	c := newOutboxCoop(t)
	c.bo.Does(orders.FillBasket{Order: c.order.String(), Lines: []orders.BasketLine{{Code: "flour", Count: "1"}}})
	c.reopen()
	webtest.WantText(t, c.save("n:flour", "2"), notSentYet)
	c.save("n:flour", "1")
	c.wantEmptyOutbox()
}

func TestOutboxAsksAgainAfterPricesChange(t *testing.T) {
	c := newOutboxCoop(t)
	c.reopen()
	c.save("n:flour", "2")
	stale := c.form(c.orderPage()+"?view=all", "save", "n:juice", "1")
	c.ana.Does(orders.ChangeOrderPrices{Order: c.order.String(), Prices: []orders.ArticlePrice{{Code: "flour", Net: "1.55"}}})
	c.connect()
	c.wantBasket(c.bo, nil)
	const why = "Prices or articles have changed since you saved your basket"
	webtest.WantText(t, c.phone.Submit(stale), why, "About €4.30") // that form took the flour for saved
	c.wantBasket(c.bo, nil)

	c.reopen()
	c.connect()
	webtest.WantText(t, c.phone.Get("/"), "Your change to the basket did not count", "Week 20", why)
	again := c.offeredPage()
	webtest.WantText(t, c.phone.Get(again), "Not saved yet", "About €3.10")
	webtest.WantText(t, c.phone.Submit(c.form(again, "save")), "Your basket is saved.")
	nodetest.AwaitSame(c.ana, c.bo)
	c.wantBasket(c.bo, quantities{"flour": 2})
	c.wantEmptyOutbox()
}

func TestOutboxIgnoresPricesOfOtherArticles(t *testing.T) {
	c := newOutboxCoop(t)
	c.reopen()
	c.save("n:flour", "2")
	c.ana.Does(orders.ChangeOrderPrices{Order: c.order.String(), Prices: []orders.ArticlePrice{{Code: "juice", Net: "2"}}})
	c.connect()
	c.wantBasket(c.bo, quantities{"flour": 2})
}

func TestOutboxAsksAgainAfterAnAmendment(t *testing.T) {
	c := newOutboxCoop(t)
	amendment := c.bo.Does(decide.ProposeAmendment{Proposal: c.poll.String(), Text: "A large one."})
	nodetest.AwaitSame(c.ana, c.bo)
	c.reopen()
	c.vote("yes")
	c.ana.Does(decide.AcceptAmendment{Amendment: amendment.String()})
	c.connect()
	c.wantVotes()
	webtest.WantText(t, c.phone.Get("/"), "Your vote did not count", "The proposal has changed since you voted")
	fields := c.form(c.offeredPage(), "vote").Values
	if fields.Has("option") || fields.Get("reason") != "It is cheap" {
		t.Errorf("the ballot is offered with %v", fields)
	}
}

// TestWaitingConsentNoticesAnAmendment sends a consent that the outbox does not take, and whose wait brings other terms.
func TestWaitingConsentNoticesAnAmendment(t *testing.T) {
	c := newOutboxCoop(t)
	amendment := c.bo.Does(decide.ProposeAmendment{Proposal: c.poll.String(), Text: "A large one."})
	nodetest.AwaitSame(c.ana, c.bo)
	c.reopen()
	support, answer := c.form(c.pollPage(), "vote"), make(chan string, 1)
	support.Values.Set("do", "support")
	go func() {
		defer close(answer)
		answer <- c.phone.Submit(support)
	}()
	c.ana.Does(decide.AcceptAmendment{Amendment: amendment.String()})
	c.phone.Get("/") // gives the form time to arrive
	c.connect()
	webtest.WantText(t, <-answer, "has changed since the page was loaded")
}

func TestOutboxYieldsToAnotherDevice(t *testing.T) {
	c := newOutboxCoop(t)
	laptop := c.addLaptop()
	c.reopen()
	c.vote("abstain")
	c.save("n:flour", "2")
	laptop.Votes(c.poll, proposal.Yes)
	laptop.Does(orders.FillBasket{Order: c.order.String(), Lines: []orders.BasketLine{{Code: "flour", Count: "5"}}})
	nodetest.AwaitSame(c.ana, laptop)
	c.connect()
	c.wantVotes(proposal.Yes)
	c.wantBasket(c.bo, quantities{"flour": 5})
	webtest.WantText(t, c.phone.Get("/"), "You have voted on this in the meantime", "changed on another device")

	// Bo sends the vote as it was, and discards the basket after a look at it.
	c.phone.Submit(c.form(c.offeredPage(), "vote"))
	c.phone.Get(c.offeredPage())
	if at := webtest.PagePath(c.phone.Submit(c.form("/", "discard"))); at != "/" {
		t.Errorf("discarding leads to %s", at)
	}
	if got := c.form(c.orderPage(), "save").Values.Get("n:flour"); got != "5" {
		t.Errorf("the basket shows %q bags of flour", got)
	}
	nodetest.AwaitSame(c.ana, c.bo)
	c.wantVotes(proposal.Yes, proposal.Abstain)
	c.wantEmptyOutbox()
}

func TestOutboxSignsNothingAfterTheDeadline(t *testing.T) {
	c := newOutboxCoop(t)
	c.reopen()
	c.vote("yes")
	c.save("n:flour", "2")
	records := c.bo.See().State.Records
	c.bo.Sleep(8 * 24 * time.Hour)
	c.awaitCheck()
	if now := c.bo.See().State.Records; now != records {
		t.Errorf("%d records were signed", now-records)
	}
	c.reopen()
	home := c.phone.Get("/")
	webtest.WantText(t, home, "Voting ended before your vote could be sent", "The order closed before your basket")
	if strings.Contains(home, "Review and send") {
		t.Error("Home offers a form that is too late")
	}
	for range 2 {
		c.phone.Submit(c.form("/", "discard"))
	}
	c.wantEmptyOutbox()
}

func TestOutboxKeepsAHelpersBasketsApart(t *testing.T) {
	c := newOutboxCoop(t)
	c.ana.Does(people.AddHelper{Helper: "Bo"})
	nodetest.AwaitSame(c.ana, c.bo)
	c.reopen()
	c.save("n:flour", "2")
	c.phone.Get(c.orderPage() + "?acting=" + c.ana.See().Me.ID.String())
	c.save("n:juice", "1")
	webtest.WantText(t, c.phone.Get("/"), "Week 20 · Ana")
	c.connect()
	c.wantBasket(c.bo, quantities{"flour": 2})
	c.wantBasket(c.ana, quantities{"juice": 1})
}

func TestOutboxNeverKeepsASecretBallot(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dee", "Eli")
	all := append([]*nodetest.House{ana}, others...)
	nodetest.Decide([]string{"trustees:Ana,Dee,Eli"}, all...)
	ana.Await("the keys", func(v *view.View) bool {
		return v.State.Committed.Proposals.ReadyKeys() == proposal.StockedKeys
	})
	c := &outboxCoop{t: t, street: street, ana: ana, bo: others[0]}
	c.poll = ana.Does(decide.OpenProposal{Title: "A bell", Secret: true})
	nodetest.AwaitSame(all...)
	c.bo.Does(decide.SupportProposal{Proposal: c.poll.String()})
	nodetest.AwaitSame(all...)
	c.reopen()
	ballot := decide.CastBallot{Proposal: c.poll.String(), Choices: []string{"yes"}}
	if kept, err := c.bo.Outbox.Keep(t.Context(), "", ballot, ""); kept || err != nil {
		t.Errorf("keeping a secret ballot returns %v, %v", kept, err)
	}
}
