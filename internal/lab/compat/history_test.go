package compat

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/words"
)

// The size of the food co-op in [writeHistory].
const (
	historyWeeks    = 260
	historyMembers  = 40
	historyArticles = 120
	historyLines    = 12 // of a basket

	// A node does not sign while its clock is earlier than the first release, so a week passes in a day.
	week = 24 * time.Hour
)

// A foodHistory is a food co-op whose years pass quickly. Ana is its teller, buyer and treasurer, and enters the
// baskets of the members without a device. Bo is the second signer.
type foodHistory struct {
	testing.TB
	ana, bo *nodetest.House
	helped  []string
	random  *rand.Rand
	balance int // at the bank, in euros
}

// writeHistory writes Ana's data folder after five years that end now. Each week has an order, a bank import,
// purchases from the shelf, a shift, an invoice, a sale and a vote.
func writeHistory(t testing.TB, dir string, rules int64) {
	street := nodetest.NewStreet()
	street.ClockOffset = -(historyWeeks + 1) * week
	h := &foodHistory{TB: t, random: rand.New(rand.NewPCG(1, 1))}
	h.ana = nodetest.FoundWith(t, street,
		start.FoundAs{Name: "Linden", As: "Ana", Units: []string{"euro"}, Template: "food", Rules: rules})
	h.bo = nodetest.Join(t, street, h.ana.Code(0), "Bo")
	street.Meet(h.ana, h.bo)
	h.bo.Await("joined", nodetest.Joined)
	h.setUp()
	for n := range historyWeeks {
		h.importStatement()
		h.order(n)
		h.restOfWeek(n)
		street.Part(h.bo)
		h.ana.Sleep(week - time.Hour)
		h.bo.Sleep(week - time.Hour)
		street.Meet(h.ana, h.bo)
		h.sync()
	}
	if rejected := h.ana.See().State.Problems().Len(); rejected > 0 {
		t.Fatalf("%d records were rejected", rejected)
	}
	h.bo.Close()
	h.ana.Close()
	check(t, os.Rename(h.ana.At(""), dir))
}

// sync waits until both have confirmed the same records. [nodetest.AwaitSame] would encode the whole state each time.
func (h *foodHistory) sync() {
	confirmed := func(v *view.View) [2]int { return [2]int{v.Coop.History().Len(), len(v.State.Pending)} }
	for end := time.Now().Add(maxWait); time.Now().Before(end); time.Sleep(time.Millisecond) {
		if hers := nodetest.Ask(h.ana, confirmed); hers[1] == 0 && hers == nodetest.Ask(h.bo, confirmed) {
			return
		}
	}
	h.Fatal("the nodes did not sync")
}

func (h *foodHistory) setUp() {
	pass := func(cmd command.Command) { h.ana.Votes(h.ana.Does(cmd), "yes") }
	for i := range historyMembers - 2 {
		h.helped = append(h.helped, fmt.Sprintf("Household %c%c", 'A'+i/10, 'a'+i%10))
	}
	list := "supplier,code,name,price,tax\n"
	for i := range historyArticles {
		list += fmt.Sprintf("Mill,a%d,Organic article %[1]d,1.%02d,7\n", i, i%100)
	}
	h.ana.Does(orders.ImportCatalogue{SupplierFile: orders.SupplierFile{File: []byte(list)}})
	h.ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Code: "oil", Name: "Oil", Price: "4", Add: "5000"}}})
	pass(banking.ProposeBankAccount{Name: "Bank"})
	pass(decide.OpenProposal{Title: "Shop", Effects: []string{"storefront:address=https://shop.example.org"}})
	honey := h.ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Honey"), Price: new("6 euro")}})
	h.ana.Does(sales.PublishListings{Listings: []string{honey.String()}})
	for part := range slices.Chunk(h.helped, member.MaxDeviceless) {
		pass(people.ProposeWithoutDevice{Names: part, Helpers: []string{"Ana"},
			Powers: people.Powers{Limits: []string{"100000 euro"}}})
	}
	nodetest.Decide([]string{"members:Bo", "bylaw:credit-limit/euro=5000"}, h.ana)
	h.sync()
}

// importStatement books the top-ups of a quarter of the households.
func (h *foodHistory) importStatement() {
	file, day := "Date,Amount,Balance,Text\n", h.ana.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	for _, i := range h.random.Perm(len(h.helped))[:historyMembers/4] {
		m, _ := view.FindMember(h.ana.See().State, h.helped[i])
		h.balance += 120 + i
		file += fmt.Sprintf("%s,%d.00,%d.00,%s\n", day, 120+i, h.balance, reconcile.Reference(m.ID))
	}
	client := api.Direct(allapi.New(h.ana.Node, words.English, api.Process{}))
	_, err := api.Call(h.Context(), client, booksapi.BankImportRoute, booksapi.BankImportRequest{File: []byte(file)})
	check(h, err)
	h.sync()
	h.bo.Does(banking.ConfirmBankEntries{Entries: nodetest.Ask(h.bo, func(v *view.View) (ids []string) {
		for s := range accounts.BankSignatures(v, accounts.BankAccounts(v.State)[0].Account) {
			ids = append(ids, s.ID.String())
		}
		return ids
	})})
	h.sync()
}

func (h *foodHistory) order(n int) {
	id := h.ana.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"},
		Title: fmt.Sprint("Week ", n+1), Markup: "5"}).String()
	basket := func() command.Command {
		cmd := orders.FillBasket{Order: id}
		for _, i := range h.random.Perm(historyArticles)[:historyLines] {
			cmd.Lines = append(cmd.Lines, orders.BasketLine{Code: fmt.Sprint("a", i), Count: fmt.Sprint(1 + h.random.IntN(2))})
		}
		return cmd
	}
	for _, name := range h.helped {
		h.ana.Does(command.OnBehalfOf(name, basket()))
	}
	h.ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "a1", Count: "1"}}})
	h.sync()
	h.bo.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "a2", Count: "1"}}})
	h.sync()
	h.ana.Does(orders.CloseOrder{Order: id})
	h.ana.Does(orders.DeliverOrder{Order: id})
	h.ana.Does(orders.SettleOrder{Order: id})
}

func (h *foodHistory) restOfWeek(n int) {
	for _, i := range h.random.Perm(len(h.helped))[:3] {
		h.ana.Does(command.OnBehalfOf(h.helped[i], orders.TakeFromShelf{Items: []orders.TakenItem{{Code: "oil", Quantity: "1"}}}))
	}
	h.ana.Does(orders.BookInvoice{Party: "Hall", New: n == 0, Total: "5", Category: new("rent")})
	sale := h.ana.Does(sales.OpenSale{Items: []view.SaleItem{{Product: "Honey", Quantity: 1}}}).String()
	h.ana.Does(sales.CloseSale{Sale: sale, Cancel: true})
	poll := h.ana.Does(decide.OpenProposal{Title: fmt.Sprint("Question ", n+1)})
	h.ana.Votes(poll, "yes")
	h.bo.Votes(poll, "yes")
	from, until, _ := strings.Cut(h.ana.Now().Add(time.Hour/2).Format("2006-01-02 15:04,")+
		h.ana.Now().Add(2*time.Hour).Format("15:04"), ",")
	shift := h.ana.Does(work.OpenShift{Title: "Sorting", Start: from, End: until, Points: 2}).String()
	h.sync()
	h.bo.Does(work.JoinShift{Shift: shift})
	h.sync()
	h.ana.Sleep(time.Hour)
	h.bo.Sleep(time.Hour)
	h.ana.Does(work.ConfirmShift{Shift: shift, Attended: []string{"Bo"}})
}
