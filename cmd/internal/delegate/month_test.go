package delegate_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/internal/lab/machine"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/messages"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/marketapi"
)

const day = 24 * time.Hour

func TestThreeTimeBanksTradeForAMonth(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill", "Moor")
	valley, hill, moor := r.banks[0], r.banks[1], r.banks[2]
	moor.byDrive = true
	r.sleep(time.Hour)

	t.Log("listings and a question")
	lesson, cake := hill.officer.Does(offer("Lesson", true)).String(), offer("Cake", true)
	cake.For = "Pia " + moor.mark
	moor.officer.Does(cake)
	hill.officer.Does(offer("Unshared "+hill.mark, false))
	r.settle()
	seen := r.wantListings(valley, "Cake Moor", "Lesson Hill")
	question := valley.officer.Does(networks.AskNetwork{Listing: seen[1].ID.String(), Text: "Call 555"})
	r.settle()
	r.wantMessages(hill.officer)
	r.wantTask("task/network-question", valley.homes()[1:]...)
	valley.delegates[1].home.Does(networks.PassOnQuestion{ID: question.String()})
	r.settle()
	r.sleep(day)

	t.Log("payments, a slip and returns")
	valley.officer.Does(payments.Pay{Who: seen[1].Address, Amount: "1", Note: "Note " + valley.mark})
	valley.officer.Does(payments.Pay{Who: seen[0].Address, Amount: "0.25"})
	valley.officer.Refuses(payments.Pay{Who: seen[1].Address, Amount: "0.25"}, "outside/decimals")
	valley.officer.Refuses(payments.Pay{Who: seen[1].Address, Amount: "14"}, "outside/limit")
	valley.officer.Refuses(payments.Pay{Who: "Hull/00000", Amount: "1"}, "outside/no-coop")
	valley.officer.Refuses(market.RequestDeal{Listing: seen[1].ID.String()}, "outside/copy")
	lost := valley.officer.Does(payments.Pay{Who: "moor/ooooo", Amount: "3"})
	slip := payments.Slip{Day: time.Now().Format(time.DateOnly), From: cake.For, Amount: "6", Note: moor.mark}
	for _, slip.To = range []string{hill.address("Dan"), valley.address("Pia")} { // beyond the offline limit together
		sheet := payments.EnterSlips{Slips: []payments.Slip{slip}}
		if got := ask(t, moor.officer, booksapi.SlipsPreviewRoute, sheet).Slips[0].To.Name; got != slip.To {
			t.Errorf("the review names %q, want %q", got, slip.To)
		}
		moor.officer.Does(sheet)
	}
	r.settle()
	r.wantMessages(hill.officer, "Valley · Lesson\n\nCall 555")
	if nodetest.Ask(hill.officer, func(v *view.View) bool { return networks.ReplyWarning(v, messages.Correspondents(v)[0]) == nil }) {
		t.Error("nothing says that a reply would not reach Valley")
	}
	r.wantEnd(valley, lost, network.NoAddress)
	r.wantBalance(valley, "Olga", -125)
	r.wantBalance(moor, "Pia", -1175)
	r.wantBalance(hill, "Dan", 600)
	r.checkMirrors()
	r.wantExchanges(valley, "7.25 3 2")
	r.wantExchanges(hill, "7.0 2 2")

	t.Log("a week without Hill's delegates")
	late := valley.delegates[0].home.Does(payments.Pay{Who: hill.address("Pia"), Amount: "2"})
	r.settle(hill.delegates...)
	r.sleep(12 * day)
	r.wantTask("task/network-late", valley.homes()...)
	hill.seat.Refuses(people.Leave{Coop: "Ring"}, "outside/unsettled")
	r.settle()
	r.wantEnd(valley, late, "")

	t.Log("listings change while either delegate is away")
	for i, title := range []string{"Guitar", "Lesson", "Piano"} {
		hill.officer.Does(market.EditListing{ID: lesson, ListingFields: market.ListingFields{Title: &title}})
		r.settle(valley.delegates[i%2])
		r.wantListings(valley, "Cake Moor", title+" Hill")
	}
	hill.officer.Does(market.EditListing{ID: lesson, Shared: new(false)})
	r.settle()
	if here, there := valley.officer.See().State.Listings.Len(), r.teller.See().State.Listings.Len(); here+there != 2 {
		t.Errorf("Valley keeps %d copies and the network %d, want only the cake", here, there)
	}

	r.replaceDelegate(hill)
	r.sleep(12 * day)
	r.chargeDues(hill)
	r.sleep(8 * day)
	hill.officer.Does(payments.Pay{Who: moor.address("Eve"), Amount: "1.5"})
	r.settle()
	r.wantListings(hill, "Cake Moor", "Piano Olga "+hill.mark, "Unshared "+hill.mark+" Olga "+hill.mark)
	r.wantBalance(moor, "Eve", 150)
	r.checkMirrors()
	r.checkSecrets()
	r.checkWithHledger()
	r.sleep(31 * day)
	r.wantListings(valley)
}

// wantExchanges checks a bank's hours exchanged, number of exchanges and number of people in them.
func (r *ring) wantExchanges(b *bank, want string) {
	r.t.Helper()
	c := ask(r.t, b.officer, booksapi.ReportRoute, booksapi.ReportRequest{}).Circulation
	if got := fmt.Sprintln(c.Exchanged, c.Exchanges, c.Participants); got != want+"\n" {
		r.t.Errorf("%s reports %q, want %q", b.name, got, want)
	}
}

func (r *ring) replaceDelegate(b *bank) {
	old, next := b.delegates[1], r.admit(b.officer, "Fay "+b.mark)
	b.pass(decide.OpenProposal{Title: "Fay", Effects: []string{"members:" + next.Name}})
	b.pass(networks.ProposeNetwork{Delegates: []string{b.delegates[0].home.Name, next.Name}})
	r.wantTask("task/network-add", b.officer)
	r.wantTask("task/network-remove", b.officer)
	b.seat.Does(computer.RevokeDevice{Device: old.hub.Name})
	old.home.Close()
	old.hub.Close()
	b.delegates[1] = (&delegateComputer{home: next, hub: r.addDevice(b, "new")}).restart()
	r.settle()
}

// chargeDues has the network vote to charge a bank, which books the same at home.
func (r *ring) chargeDues(b *bank) {
	id := r.teller.Does(decide.OpenProposal{Title: "Dues", Effects: []string{"adjust:" + b.name + ",treasury,2 hour,dues"}})
	r.settle()
	for _, voter := range r.banks[1:] {
		r.wantTask("task/network-vote", voter.delegates[0].home)
		voter.delegates[0].hub.Votes(id, "yes")
	}
	r.settle()
	r.wantTask("task/network-charged", b.homes()...)
	b.pass(decide.OpenProposal{Title: "Dues", Effects: []string{"adjust:treasury,Ring,2 hour,dues"}})
	r.checkMirrors() // at once, so that nobody books it twice
}

func (r *ring) wantListings(b *bank, want ...string) []marketapi.Listing {
	r.t.Helper()
	all := ask(r.t, b.officer, marketapi.ListingsRoute, marketapi.ListingsRequest{}).Listings
	var got []string
	for _, l := range all {
		got = append(got, l.Title+" "+l.Party().Name)
		if stored, _ := b.officer.See().State.Listings.Get(l.ID); l.Address != "" &&
			sales.Publishable(b.officer.See().State, stored, b.officer.Now()) {
			r.t.Errorf("%s could reach the storefront", l.Title)
		}
	}
	if !slices.Equal(got, want) {
		r.t.Fatalf("%s sees %q, want %q", b.name, got, want)
	}
	return all
}

func (r *ring) wantMessages(h *house, want ...string) {
	r.t.Helper()
	got := nodetest.Ask(h, func(v *view.View) (texts []string) {
		for _, m := range messages.Messages(v, record.ID{}) {
			text, _ := v.Unseal(m.ID)
			texts = append(texts, text)
		}
		return texts
	})
	if !slices.Equal(got, want) {
		r.t.Errorf("%s has the messages %q, want %q", h.Name, got, want)
	}
}

func (r *ring) wantEnd(b *bank, payment record.ID, want network.Refusal) {
	r.t.Helper()
	if step, _ := b.officer.See().State.Committed.Network.Steps.Get(payment); !step.Finished || step.Refusal != want {
		r.t.Errorf("the payment is %+v, want it finished with %q", step, want)
	}
}

// checkSecrets looks for each bank's mark and IDs in all files, and in the records, which a file may hold compressed.
func (r *ring) checkSecrets() {
	for _, holder := range r.banks {
		for _, h := range append(holder.homes(), holder.hubs()...) {
			var all []byte
			for i := range h.Store.Count() {
				stored, err := h.Store.Record(i)
				must(r.t, err)
				all = append(all, stored.Body...)
			}
			dir := h.DataDir.Dir()
			h.Close()
			must(r.t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
				if err != nil || !entry.Type().IsRegular() {
					return err
				}
				data, err := os.ReadFile(path)
				all = append(all, data...)
				return err
			}))
			h.Reopen()
			for _, b := range r.banks {
				id, own := b.person("Pia"), slices.Contains(b.homes(), h)
				for _, secret := range []string{b.mark, string(id[:])} {
					if bytes.Contains(all, []byte(secret)) != own {
						r.t.Errorf("%s holds %q of %s: %v", h.Name, secret, b.name, !own)
					}
				}
			}
		}
	}
}

func (r *ring) checkWithHledger() {
	if _, err := exec.LookPath("hledger"); err != nil {
		machine.Lacks(r.t, "hledger is not installed: apt-get install hledger")
	}
	balance := func(h *house, account string) float64 {
		var journal bytes.Buffer
		_, err := api.Fetch(r.t.Context(), client(h), booksapi.LedgerFileRoute, booksapi.LedgerFileRequest{}, &journal)
		must(r.t, err)
		c := exec.Command("hledger", "-f", "-", "balance", "--no-total", account)
		c.Stdin, c.Env = &journal, append(os.Environ(), "LC_ALL=C.UTF-8")
		out, err := c.CombinedOutput()
		n, bad := strconv.ParseFloat(strings.Fields(string(out) + " none")[0], 64)
		if err != nil || bad != nil {
			r.t.Fatalf("hledger: %v\n%s", err, out)
		}
		return n
	}
	for _, b := range r.banks {
		here, there := balance(b.officer, "network:"), balance(r.teller, "members:"+b.name)
		if shown, _ := strconv.ParseFloat(networkOf(r.t, b.officer).Balance, 64); here != -there || there != shown {
			r.t.Errorf("%s has %v and %v in hledger, and shows %v", b.name, here, there, shown)
		}
	}
}

func TestGiftToAnotherBankIsNoExchangeForItsPayer(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "1", Note: "A lesson"})
	valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "2", Note: "Gift: for her birthday"})
	valley.officer.Does(payments.Pay{Who: hill.address("Pia"), Amount: "0.5", For: "gift", Note: "for the baby"})
	r.settle()
	r.wantBalance(hill, "Pia", 350)
	r.wantExchanges(valley, "1.00 1 1")
}
