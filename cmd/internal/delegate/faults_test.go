package delegate_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api/allapi"
)

var seed = flag.Uint64("seed", 1, "the seed of the tests whose names begin with TestEachPaymentEndsOnce")

// TestEachPaymentEndsOnce starts payments in every round, so that each fault meets payments at every step.
func TestEachPaymentEndsOnce(t *testing.T) {
	tier.Long(t)
	r, dice := newRing(t, "Valley", "Hill"), rand.New(rand.NewPCG(*seed, 0))
	type payment struct {
		id    record.ID
		from  int
		payee string
		n     int64
	}
	var sent []payment
	for round := range 24 {
		for i, b := range r.banks {
			for _, payee := range []string{[]string{"Pia", "Dan"}[dice.IntN(2)], "Nobody"} {
				n := 1 + dice.Int64N(4)
				id := b.officer.Does(payments.Pay{Who: r.banks[1-i].address(payee), Amount: fmt.Sprint("0.", n)})
				sent = append(sent, payment{id, i, payee, 10 * n})
			}
		}
		r.exchange()
		b := r.banks[dice.IntN(2)]
		c := b.delegates[dice.IntN(2)]
		victim, teller := &c.home, b.officer
		if round/4%2 == 0 {
			victim, teller = &c.hub, r.teller
		}
		backup := (*victim).Backup()
		switch round % 4 {
		case 0: // it signs alone, falls behind, and its records arrive late
			r.street.Part(*victim)
			r.race()
			r.race()
		case 1: // it stops in the middle of a pass
			var pass sync.WaitGroup
			pass.Go(func() { _, _, _ = c.Step(t.Context()) })
			time.Sleep(time.Duration(dice.IntN(3000)) * time.Microsecond)
			(*victim).Reopen()
			pass.Wait()
		case 2: // it is lost with or without what it signed, and an older backup takes its place
			if dice.IntN(2) == 0 {
				r.street.Part(*victim)
			}
			r.race()
			words := (*victim).Phrase()
			(*victim).Close()
			*victim = nodetest.Restore(t, r.street, backup, words, fmt.Sprint("restored", round))
			_, _, _ = c.restart().Step(t.Context())
			r.street.Meet(teller, *victim)
			(*victim).Await("joined", nodetest.Joined)
		case 3: // both delegates sign the same steps while nothing can be confirmed
			for _, h := range append(b.homes(), b.hubs()...) {
				r.street.Part(h)
			}
		}
		c.restart()
		r.race()
	}
	r.settle()
	want := [2]map[string]int64{{}, {}}
	for _, p := range sent {
		if p.payee == "Nobody" {
			r.wantEnd(r.banks[p.from], p.id, network.NoAddress)
			continue
		}
		r.wantEnd(r.banks[p.from], p.id, "")
		want[p.from]["Olga"] -= p.n
		want[1-p.from][p.payee] += p.n
	}
	for i, b := range r.banks {
		for _, first := range []string{"Olga", "Pia", "Dan", "Eve"} {
			r.wantBalance(b, first, want[i][first])
		}
	}
	r.checkMirrors()
	for _, h := range []*house{r.teller, r.banks[0].officer} {
		lost := map[string]int{}
		for _, p := range h.See().State.Acts.Problems.All() {
			lost[p.Kind]++
		}
		if t.Log("lost races:", lost); lost[network.KindOnce] == 0 || lost[network.KindFinish] == 0 {
			t.Error("some step was never signed twice")
		}
		for _, shown := range nodetest.Ask(h, func(v *view.View) []computer.Trouble { all, _ := computer.Troubles(v); return all }) {
			if shown.Harmless && shown.Reason.Code == network.Done {
				t.Errorf("%s sees a lost race as a problem", h.Name)
			}
		}
	}
}

// race has all delegates make one pass at the same time. A faulty one may fail.
func (r *ring) race() {
	var all sync.WaitGroup
	for _, b := range r.banks {
		for _, c := range b.delegates {
			all.Go(func() { _, _, _ = c.Step(r.t.Context()) })
		}
	}
	all.Wait()
}

func TestSecondDelegateReportsFalsePayments(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	cheat, link := valley.delegates[0], valley.link()
	once := func(key, from, to record.ID, n int64) signed {
		return act(network.KindOnce, network.OnceBody{Key: key, From: from, To: to, Unit: "hour", Amount: n})
	}
	valley.officer.Does(slices.Repeat(signed{{Kind: ledger.KindTransfer, Body: record.Marshal(ledger.TransferBody{
		To: link.Account, Unit: "hour", Amount: 1,
	})}}, 40)) // with their refunds, more entries than one pass audits
	r.settle()
	incoming := hill.officer.Does(payments.Pay{Who: valley.address("Olga"), Amount: "1"})
	unsent := valley.officer.Does(payments.Pay{Who: hill.address("Olga"), Amount: "2"})
	r.settle(valley.delegates...)
	cheat.home.Does(act(network.KindFinish, network.FinishBody{Payment: unsent}))
	want := []record.ID{
		cheat.hub.Does(act(network.KindOnce, network.OnceBody{
			From: link.Terms.ID, To: hill.link().Terms.ID, Unit: "hour", Amount: 1_000_000,
			For: record.ID(outside.At(hill.link().Terms.ID, outside.Code(hill.person("Pia")))),
		})),
		unsent,
		cheat.home.Does(once(record.ID{1}, link.Account, valley.person("Pia"), 300)),
		cheat.home.Does(once(network.Key(hill.link().Terms.ID, incoming), link.Account, valley.person("Pia"), 100)),
	}
	cheat.home.Does(act(network.KindReport, network.Report{AsOf: 1 << 40}))
	r.settle(cheat)
	r.sleep(outside.LateAfter)
	r.settle(cheat)
	report, _ := valley.officer.See().State.Network.Reports.Get(valley.delegates[1].home.See().Device)
	if !slices.Equal(report.Strays, want) || report.Unbooked != 200 {
		t.Errorf("the report has %v and %d, want %v and 200", report.Strays, report.Unbooked, want)
	}
	if n, more, err := valley.delegates[1].restart().Step(t.Context()); n > 0 || !more || err != nil {
		t.Errorf("a partial audit signs %d records, and has more to do: %v; %v", n, more, err)
	}
	r.wantTask("task/network-stray", valley.officer, valley.delegates[1].home)
	r.wantBalance(valley, "Pia", 400) // nothing is repaired

	club := nodetest.FoundWith(t, r.street, start.FoundAs{Name: "Club", As: "Eve"})
	pass(networks.ProposeNetwork{Code: networkOf(t, valley.seat).Code, Limit: "5", Delegates: []string{"Eve"}}, club)
	_, _, err := (&delegateComputer{home: club, hub: valley.delegates[1].hub}).restart().Step(t.Context())
	nodetest.Refuse(t, err, "outside/other-home")
}

func TestPaymentThatAVoteReturnedIsNotDelivered(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	stuck := valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "2"})
	valley.pass(decide.OpenProposal{Title: "Return it", Changes: []command.Change{{Kind: "adjust", Fields: command.Values{
		"from": {"Ring"}, "to": {valley.officer.Name}, "amount": {"2"}, "for": {"Stuck"}, "payment": {stuck.String()},
	}}}})
	r.wantBalance(valley, "Olga", 0)
	r.settle()
	r.wantBalance(valley, "Olga", 0)
	r.wantBalance(hill, "Pia", 0)
	r.checkMirrors()
}

func TestCopyRenewedTwiceIsNoConflict(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	hill := r.banks[1]
	hill.officer.Does(offer("Soup", true))
	r.settle()
	r.sleep(12 * day)
	for _, c := range hill.delegates {
		r.street.Part(c.hub)
		must(t, c.Sync(t.Context()))
		time.Sleep(2 * time.Millisecond)
	}
	r.settle()
	if all := ask(t, hill.seat, allapi.StatusRoute, allapi.StatusRequest{}).TasksOf(market.TaskSettleListing); len(all) > 0 {
		t.Errorf("Hill is asked to choose between %v", all[0].Listing.Apart)
	}
}

func TestOfficerStandsInAndACoopLeaves(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	dan := hill.delegates[0].home
	hill.pass(networks.ProposeNetwork{Limit: "2", Delegates: []string{dan.Name}})
	tooMuch := valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "3"})
	valley.officer.Does(payments.Pay{Who: hill.address("Dan"), Amount: "1"})
	tooFine := valley.officer.Does(signed{{Kind: ledger.KindTransfer, Body: record.Marshal(ledger.TransferBody{
		To: valley.link().Account, Unit: "hour", Amount: 5,
		For: record.ID(outside.At(hill.link().Terms.ID, outside.Code(hill.person("Pia")))),
	})}})
	r.settle()
	r.wantEnd(valley, tooMuch, network.OverLimit)
	r.wantEnd(valley, tooFine, network.NoFit)
	r.wantBalance(hill, "Dan", 0)
	r.wantTask("task/network-request", hill.officer)
	must(t, (&delegateComputer{home: hill.officer, hub: hill.seat}).restart().Sync(t.Context()))
	r.settle()
	r.wantBalance(hill, "Dan", 100)

	dan.Does(offer("Soup", true))
	r.settle()
	asker := valley.delegates[0].home
	question := asker.Does(networks.AskNetwork{Listing: r.wantListings(valley, "Soup Hill")[0].ID.String(), Text: "Hot?"})
	asker.Does(networks.PassOnQuestion{ID: question.String()})
	r.settle()
	r.wantTask("task/network-asked", dan)

	byHand := r.admit(r.teller, "Abacus")
	r.settle()
	dan.Does(payments.Pay{Who: "Abacus/00042", Amount: "1"})
	r.settle()
	r.spread(r.teller, []*house{byHand}, false)
	r.wantTask("task/network-by-hand", byHand)
	byHand.Does(networks.FinishNetworkPayment{Payment: networkOf(t, byHand).Payments[0].ID.String()})
	byHand.Does(payments.Pay{Who: valley.address("Pia"), Amount: "1"})
	hill.seat.Refuses(payments.Pay{Who: valley.address("Pia"), Amount: "1"}, "outside/automatic")
	r.spread(r.teller, []*house{byHand}, false)

	hill.pass(networks.ProposeNetwork{Limit: "0"})
	tooLate := valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "1"})
	r.settle()
	r.wantEnd(valley, tooLate, network.Closed)
	r.wantBalance(valley, "Pia", 100)
	r.checkMirrors()
	hill.seat.Does(people.Leave{Coop: "Ring"})
}

func FuzzAddress(f *testing.F) {
	peers := outside.Directory{{ID: record.ID{1}, Name: "Hill"}, {ID: record.ID{9}, Name: "hill"}, {Name: "Café"}}
	for _, typed := range []string{"café / 7kq2m", "Hill/7KQ2M", record.ID{9}.Short() + "/oil00", "/", "Café/7K·2"} {
		f.Add(typed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		if at, err := peers.Parse(typed); err == nil {
			again, rest, err := peers.ReadQuestion(outside.Question(peers.Format(at), "a/b", typed))
			if again != at || err != nil || rest != "a/b\n\n"+typed {
				t.Errorf("%q does not read back from %q: %v", typed, peers.Format(at), err)
			}
		}
	})
}
