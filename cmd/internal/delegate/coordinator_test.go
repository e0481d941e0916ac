package delegate_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/outside"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// makeSole makes a bank's only officer its only delegate, and returns her computer.
func (r *ring) makeSole(b *bank) *delegateComputer {
	b.pass(networks.ProposeNetwork{Delegates: []string{b.officer.Name}})
	c := (&delegateComputer{home: b.officer, hub: b.seat}).restart()
	b.delegates = append(b.delegates, c)
	r.settle()
	return c
}

// finishByHand returns the code of the error with which a computer refuses a manual step, or "".
func (c *delegateComputer) finishByHand(t *testing.T, payment record.ID, returns bool) string {
	process := api.Process{ReadNetwork: func(ctx context.Context, _ string, _ record.ID, read func(*view.View)) error {
		return c.hub.Read(ctx, read)
	}}
	cmd := networks.FinishNetworkPayment{Payment: payment.String(), Return: returns}
	if _, err := api.Direct(allapi.New(c.home.Node, words.English, process)).Do(t.Context(), cmd); err != nil {
		return api.AsError(err).Code
	}
	return ""
}

func (r *ring) wantNotifications(code string, houses ...*house) {
	r.t.Helper()
	for _, h := range houses {
		all := nodetest.Ask(h, func(v *view.View) []view.Notification { all, _ := service.Notifications(v); return all })
		if !slices.ContainsFunc(all, func(n view.Notification) bool { return n.What.Code == code }) {
			r.t.Errorf("%s lacks the notification %s", h.Name, code)
		}
	}
}

func TestSoleCoordinatorIsPaidAndRefunded(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	r.makeSole(hill)
	dan, eve := hill.delegates[0].home, hill.delegates[1].home
	answer := func(task string, decline bool) {
		t.Helper()
		r.settle()
		r.wantTask(task, dan, eve)
		cmd := networks.AnswerNetworkRequest{Request: networkOf(t, dan).Requests[0].ID.String(), Decline: decline}
		hill.officer.Refuses(cmd, "outside/not-approver")
		dan.Does(cmd)
		r.settle()
	}
	paid := valley.officer.Does(payments.Pay{Who: hill.address("Olga"), Amount: "2"})
	answer("task/network-request", false)
	r.wantEnd(valley, paid, "")
	r.wantNotifications("news/network-approved", eve)
	r.wantNotifications("news/network", hill.officer)

	lost := hill.officer.Does(payments.Pay{Who: valley.address("Nobody"), Amount: "1"})
	r.settle()
	r.wantNotifications("news/network-bounced", hill.officer)
	answer("task/network-refund", false)
	r.wantEnd(hill, lost, network.NoAddress)

	doubted := valley.officer.Does(payments.Pay{Who: hill.address("Olga"), Amount: "3"})
	answer("task/network-request", true)
	r.wantEnd(valley, doubted, network.Closed)
	r.wantNotifications("news/network-declined", hill.officer)
	r.wantBalance(hill, "Olga", 200)
	r.wantBalance(valley, "Olga", -200)
	r.checkMirrors()
}

func TestApprovalAboveTheMaximumBalanceIsReported(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	r.makeSole(hill)
	hill.pass(decide.OpenProposal{Title: "Maximum balance", Effects: []string{"bylaw:max-balance/hour=3"}})
	dan := hill.delegates[0].home
	approve := func(amount string) (paid record.ID, warning *api.Localized) {
		t.Helper()
		paid = valley.officer.Does(payments.Pay{Who: hill.address("Olga"), Amount: amount})
		r.settle()
		made, err := client(dan).Do(t.Context(), networks.AnswerNetworkRequest{Request: networkOf(t, dan).Requests[0].ID.String()})
		if err != nil {
			t.Fatal(err)
		}
		r.settle()
		return paid, made.NotCredited()
	}
	if _, warning := approve("2"); warning != nil {
		t.Errorf("a payment within the maximum has the warning %q", warning.Text)
	}
	paid, warning := approve("2")
	if warning == nil {
		t.Fatal("a payment above the maximum has no warning")
	}
	t.Log(warning.Text)
	r.wantEnd(valley, paid, network.OverLimit)
	r.wantNotifications("outside/not-credited", hill.officer, dan)
	r.wantBalance(hill, "Olga", 200)
}

func TestPaymentIsNotBothReturnedAndCredited(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	dan := valley.delegates[0]
	passedOn := valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "3"})
	r.settle(hill.delegates...)
	unsent := valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "1"})
	own := dan.home.Does(payments.Pay{Who: hill.address("Pia"), Amount: "2"})
	valley.pass(networks.ProposeNetwork{Limit: "0"})
	r.sleep(outside.LateAfter + day)
	try := func(payment record.ID, returns bool, want string) {
		t.Helper()
		if got := dan.finishByHand(t, payment, returns); got != want {
			t.Errorf("finishing with returns=%v gives %q, want %q", returns, got, want)
		}
	}
	try(passedOn, true, "outside/passed-on")
	try(passedOn, false, "outside/passed-on")
	try(unsent, false, "outside/not-delivered")
	try(unsent, true, "")
	try(own, true, "") // it is only requested, and must not go on meanwhile
	r.settle(valley.delegates...)
	try(passedOn, true, "outside/delivered")
	r.settle()
	r.wantEnd(valley, own, network.Closed)
	r.wantBalance(valley, "Olga", -300)
	r.wantBalance(valley, "Dan", 0)
	r.wantBalance(hill, "Pia", 300)
	r.checkMirrors()
}

// TestEachPaymentEndsOnceWithASoleCoordinator is like [TestEachPaymentEndsOnce] for what people do. Computers are away,
// members answer requests while apart, the bank leaves, and its coordinator tries every manual step.
func TestEachPaymentEndsOnceWithASoleCoordinator(t *testing.T) {
	tier.Long(t)
	r, dice := newRing(t, "Valley", "Hill"), rand.New(rand.NewPCG(*seed, 1))
	hill := r.banks[1]
	olga := r.makeSole(hill)
	approvers := hill.homes()[1:]
	type payment struct {
		id    record.ID
		from  int
		payee string
		n     int64
	}
	var sent []payment
	pay := func(from int) {
		payee, n := []string{"Olga", "Olga", "Pia", "Nobody"}[dice.IntN(4)], 1+dice.Int64N(4)
		id := r.banks[from].officer.Does(payments.Pay{Who: r.banks[1-from].address(payee), Amount: fmt.Sprint("0.", n)})
		sent = append(sent, payment{id, from, payee, 10 * n})
	}
	answers, manual := 0, map[string]int{}
	answer := func(h *house, odds int) {
		for _, request := range networkOf(t, h).Requests {
			cmd := networks.AnswerNetworkRequest{Request: request.ID.String(), Decline: !request.Refund && dice.IntN(4) == 0}
			if dice.IntN(odds) == 0 {
				h.Does(cmd)
				answers++
			}
		}
	}
	const rounds = 14
	leaves := 7 + dice.IntN(3)
	for round := range rounds {
		pay(0)
		if round <= leaves {
			pay(1)
			pay(1)
		}
		if round == leaves {
			hill.pass(networks.ProposeNetwork{Limit: "0"})
			r.sleep(outside.LateAfter + day)
		}
		r.exchange()
		for _, p := range networkOf(t, hill.officer).Payments {
			if p.ByHand {
				manual[olga.finishByHand(t, p.ID, dice.IntN(2) == 0)]++
			}
		}
		for _, h := range approvers { // they may answer the same request, and in different ways
			r.street.Part(h)
			answer(h, 2)
		}
		for _, c := range []*delegateComputer{olga, r.banks[0].delegates[dice.IntN(2)]} {
			if dice.IntN(4) > 0 {
				_, _, err := c.restart().Step(t.Context())
				must(t, err)
			}
		}
		r.connect()
	}
	for r.settle(); len(networkOf(t, approvers[0]).Requests) > 0; r.settle() {
		answer(approvers[0], 1)
	}
	want := [2]map[string]int64{{}, {}}
	for _, p := range sent {
		step, _ := r.banks[p.from].officer.See().State.Committed.Network.Steps.Get(p.id)
		if step.Refusal == "" {
			want[p.from]["Olga"] -= p.n
			want[1-p.from][p.payee] += p.n
		}
	}
	for i, b := range r.banks {
		for _, first := range []string{"Olga", "Pia", "Dan", "Eve", "Nobody"} {
			r.wantBalance(b, first, want[i][first])
		}
	}
	r.checkMirrors()
	if t.Log("answers:", answers, "manual steps:", manual); answers == 0 || len(manual) < 2 {
		t.Error("no request was answered, or all manual steps ended alike")
	}
}

func TestDelegateIsToldOfAChangedVote(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	dan, eve := r.banks[1].delegates[0].hub, r.banks[1].delegates[1].hub
	id := r.teller.Does(decide.OpenProposal{Title: "Summer fair"})
	r.exchange()
	dan.Votes(id, "yes")
	r.exchange()
	if got := ask(t, eve, decideapi.ProposalRoute, api.IDRequest{ID: id.String()}).Cautions; len(got) != 1 {
		t.Errorf("before voting, Eve is told %v", got)
	}
	made, err := client(eve).Do(t.Context(), decide.Vote{Proposal: id.String(), Option: "no"})
	must(t, err)
	if len(made.Warnings) != 1 || made.Warnings[0].Code != "caution/network-replaced" {
		t.Errorf("after voting, Eve is told %v", made.Warnings)
	}
	r.exchange()
	r.wantNotifications("news/network-vote", dan)
}
