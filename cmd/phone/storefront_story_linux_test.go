package main_test

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/internet"
	"coop/internal/lab/mailtest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/service/banking"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/sync/bundle"
	"coop/sync/wire"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/ordersapi"
	"coop/ui/api/peopleapi"
)

const (
	siteName   = "shop." + nodeName
	siteOrigin = "https://" + siteName

	customerName  = "Zenobia Quill"
	customerEmail = "zenobia@example.net"
	sellerName    = "Bonifacio"
)

// storefrontStory is a co-op with a public site. Ana's laptop is the teller, and the seller has only a phone.
type storefrontStory struct {
	*testing.T
	ana, node        *nativeNode
	seller, customer *phone
	inbox            *mailtest.Server
	dir              string // for the files that Ana reads and writes
	cake             string // the ID of a listing of which one item is left
}

// TestCustomerOrderReachesAccounts follows a customer's order from the site to the annual accounts.
func TestCustomerOrderReachesAccounts(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	t.Parallel()
	needNetwork(t)
	in := internet.New(t)
	s := &storefrontStory{T: t, dir: in.TempDir()}
	s.ana, s.node, s.inbox = newHostedCoop(t, in, "--storefront")
	s.seller = newPhoneOn(t, in.Router().Computer(), nodeOrigin)
	s.openStorefront()
	s.customer = newPhoneOn(t, in.Router().Computer(), siteOrigin)

	day := time.Now().AddDate(0, 0, 3).Format(time.DateOnly)
	s.order("Bread", "q", "2")
	bread := s.acceptAndConfirm("Bread", "9.00")
	s.order("Repair", "from", day+"T10:00", "until", day+"T11:00")
	repair := s.acceptAndConfirm("Repair", "20.00")
	s.seller.visit("/calendar?month=" + day[:7])
	s.seller.await(repair.Reference)

	s.payByTransfer(bread, repair)
	s.raceForCake()
	s.checkSiteIsAnonymous()
	s.checkCustomerIsPrivate()

	s.seller.visit("/sales/" + bread.ID.String())
	s.seller.await(customerEmail)
	s.seller.tap("Delete details…")
	s.seller.press("Delete customer’s details")
	s.seller.visit("/sales/" + bread.ID.String())
	s.wantNoCustomer("the sale's page", []byte(s.seller.text()))
}

// sync waits until the three nodes have the same state.
func (s *storefrontStory) sync() {
	s.Helper()
	s.seller.eventually("the same digest everywhere", func() bool {
		digest := ask(s, s.seller.client(), allapi.StatusRoute, allapi.StatusRequest{Full: true}).Full.Digest
		return digest == s.ana.status().Full.Digest && digest == s.node.status().Full.Digest
	})
}

func (s *storefrontStory) sellerDoes(cmd command.Command) string {
	s.Helper()
	made, err := s.seller.client().Do(s.Context(), cmd)
	check(s, err)
	return made.ID.String()
}

func (s *storefrontStory) openStorefront() {
	pass := func(cmd command.Command) { s.ana.do(decide.Vote{Proposal: s.ana.do(cmd), Option: "yes"}) }
	pass(banking.ProposeBankAccount{Name: "Current", IBAN: "DE89370400440532013000"})
	pass(decide.OpenProposal{Title: "Sell to all", Effects: []string{"storefront:address=" + siteName + ",host=" +
		s.node.status().Me.ID.String() + ",shelf=yes,bylaws=yes,totals=yes,pickup=Fridays at the mill"}})
	s.ana.do(orders.StockShelf{Items: []orders.ShelfItem{{Name: "Bread", Price: "4.50", Add: "10"}}})

	s.seller.launch(ask(s, s.ana.client, peopleapi.InviteRoute, peopleapi.InviteRequest{Uses: 1, Guest: true}).Code)
	s.seller.fill("[name=as]", sellerName)
	s.seller.press("Ask to join")
	s.seller.awaitTrue("Home", `!!page.querySelector('#nav')`)
	s.seller.dismissNotices()
	s.sync()
	pass(decide.OpenProposal{
		Title:   "Welcome",
		Effects: []string{"members:" + sellerName, "office:" + sellerName + ",buyer", "office:Ana,buyer"},
	})
	s.sync()

	offer := func(title, price, mode string) string {
		id := s.sellerDoes(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: &title, Price: &price}})
		s.sellerDoes(market.SetStock{Listing: id, Mode: mode})
		return id
	}
	offer("Repair", "20 euro", "bookable")
	offer("Quince jelly", "3 euro", "manual")
	s.cake = offer("Cake", "6 euro", "first-come")
	s.seller.visit("/storefront")
	s.seller.tap("Repair")
	s.seller.tap("Cake")
	s.seller.press("Show in storefront")
	s.seller.screenshot("storefront")
	s.node.await("the cake on the site", func() bool { return strings.Contains(s.fetch(""), "Cake") })
}

// fetch returns a file of the site, or "" if there is no answer.
func (s *storefrontStory) fetch(path string) string {
	response, err := s.ana.Client().Get(siteOrigin + "/" + path)
	if err != nil {
		return ""
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	return string(body)
}

// order has the customer send a product's form, and waits until the seller's Home shows the request.
func (s *storefrontStory) order(product string, fields ...string) {
	s.Helper()
	s.seller.visit("/")
	s.customer.visit(siteOrigin)
	s.customer.visit(evaluate[string](s.customer.tab,
		fmt.Sprintf(`[...page.links].find(a => a.innerText.includes(%q)).href`, product)))
	for pair := range slices.Chunk(fields, 2) {
		s.customer.fill("[name^="+pair[0]+"-]", pair[1])
	}
	s.customer.press("Add to cart")
	s.customer.await("Order with obligation to pay")
	s.customer.fill("[name=name]", customerName)
	s.customer.fill("[name=contact]", customerEmail)
	s.customer.fill("[name=note]", "<b>Ring twice")
	s.customer.press("Order with obligation to pay")
	s.customer.await("Received, not yet confirmed")
	s.seller.await(customerName)
	s.seller.await("<b>Ring twice")
	s.seller.screenshot("request")
}

func (s *storefrontStory) sales(q ordersapi.SalesRequest) []ordersapi.Sale {
	return ask(s, s.ana.client, ordersapi.SalesRoute, q).Sales
}

func (s *storefrontStory) nextEmail() string {
	s.Helper()
	var got []mailtest.Received
	s.seller.eventually("an email", func() bool { got = s.inbox.Take(); return got != nil })
	if len(got) != 1 || got[0].To[0] != customerEmail {
		s.Fatalf("got the emails %v", got)
	}
	return got[0].Body
}

func (s *storefrontStory) acceptAndConfirm(product, total string) ordersapi.Sale {
	s.Helper()
	s.seller.press("Accept")
	email := s.nextEmail()
	s.seller.screenshot("sale")
	sale := s.sales(ordersapi.SalesRequest{})[0]
	for _, want := range []string{product, total, "Fridays at the mill", "DE89", sale.Reference} {
		if !strings.Contains(email, want) {
			s.Errorf("the confirmation lacks %q:\n%s", want, email)
		}
	}
	return sale
}

func (s *storefrontStory) payByTransfer(bread, repair ordersapi.Sale) {
	statement := "Date,Name,Description,Amount\n"
	for _, x := range []ordersapi.Sale{bread, repair} {
		statement += fmt.Sprintf("%s,%s,%s,%s\n", time.Now().Format(time.DateOnly), customerName, x.Reference, x.Amount)
	}
	s.ana.run(statement, "bank", "import", "-", "--signs", "keep")
	s.sync()
	payment := ask(s, s.ana.client, ordersapi.SaleRoute, api.IDRequest{ID: bread.Reference}).Payments
	if len(payment) != 1 {
		s.Fatalf("the import matched %v", payment)
	}
	s.seller.visit("/books/bank/" + payment[0].Account.ID.String())
	s.seller.await(repair.Reference)
	s.seller.press("Confirm ticked entries")
	s.sync()
	if unpaid := s.sales(ordersapi.SalesRequest{Unpaid: true}); len(unpaid) > 0 {
		s.Errorf("still unpaid: %v", unpaid)
	}
	income := s.ana.run("", "report", "income", "--year", time.Now().Format("2006"))
	if !strings.Contains(income, "\tSales\t\t0.00\t9.00") {
		s.Errorf("the bread is not under Sales:\n%s", income)
	}
	s.seller.visit("/money")
	s.seller.await("€20.00")
}

// raceForCake has Ana take the last cake while she is offline, and the seller accept it for the customer. Her laptop is
// the teller, so she gets it.
func (s *storefrontStory) raceForCake() {
	s.order("Cake", "q", "1")
	s.ana.stop()
	s.seller.press("Accept")
	s.seller.await("Pending")
	deal := s.ana.run("", "deal", "request", s.cake, "--quiet")
	s.ana.start("", "up", "--no-browser")
	s.sync()
	status := ask(s, s.ana.client, marketapi.DealRoute, api.IDRequest{ID: deal}).Status
	if sales := s.sales(ordersapi.SalesRequest{}); status != "accepted" || len(sales) != 2 {
		s.Fatalf("Ana's deal is %s, and the sales are %v", status, sales)
	}
	s.seller.visit("/sales")
	s.seller.press("View details")
	s.seller.screenshot("lost-race")
	s.seller.press("Decline")
	if email := s.nextEmail(); strings.Contains(email, "DE89") {
		s.Errorf("the customer is asked to pay for Ana's cake:\n%s", email)
	}
}

// eachFile calls f with every regular file below dir.
func (s *storefrontStory) eachFile(dir string, f func(path string, content []byte)) {
	check(s, fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(dir, path))
		f(path, content)
		return err
	}))
}

func (s *storefrontStory) checkSiteIsAnonymous() {
	private := []string{"Quince", "Ana", sellerName, customerName}
	for _, m := range ask(s, s.ana.client, peopleapi.MembersRoute, peopleapi.MembersRequest{}).Members {
		private = append(private, m.ID.Short())
	}
	dir := filepath.Join(s.dir, "site")
	s.ana.run("", "storefront", "build", dir)
	s.eachFile(dir, func(path string, built []byte) {
		served := s.fetch(path)
		if served == "" {
			s.Errorf("the host does not answer for %s", path)
		}
		for _, text := range private {
			if strings.Contains(path+string(built)+served, text) {
				s.Errorf("%s has %q", path, text)
			}
		}
	})
}

func (s *storefrontStory) wantNoCustomer(where string, content []byte) {
	s.Helper()
	if bytes.Contains(bytes.ToLower(content), []byte("zenobia")) {
		s.Errorf("%s names the customer", where)
	}
}

// checkCustomerIsPrivate has Ana accept an order, and searches the files that her laptop then writes. Once she has
// forgotten the customer, it searches her data folder and the host's.
func (s *storefrontStory) checkCustomerIsPrivate() {
	s.order("Bread", "q", "1")
	var request string
	s.ana.await("the request", func() bool {
		request, _, _ = strings.Cut(s.ana.run("", "sale", "requests"), "\t")
		return request != ""
	})
	if known := s.ana.run("", "sale", "accept", request); !strings.Contains(known, customerName) {
		s.Errorf("Ana's customer is %q", known)
	}
	s.nextEmail()
	s.ana.run("", "export", "all", filepath.Join(s.dir, "export"))
	s.eachFile(filepath.Join(s.dir, "export"), s.wantNoCustomer)
	for name, content := range map[string][]byte{"the backup": s.plainBackup(), "the sync file": s.plainSyncFile()} {
		if s.wantNoCustomer(name, content); !bytes.Contains(content, []byte(sellerName)) {
			s.Errorf("%s cannot be searched for names", name)
		}
	}
	for _, x := range s.sales(ordersapi.SalesRequest{}) { // as a buyer, she may also have fetched the first request
		if _, err := api.Call(s.Context(), s.ana.client, ordersapi.RequestRoute, api.IDRequest{ID: x.Reference}); err == nil {
			s.ana.run("", "sale", "forget", x.Reference)
		}
	}
	s.sync()
	for _, n := range []*nativeNode{s.ana, s.node} {
		n.stop()
		s.eachFile(n.dir, s.wantNoCustomer)
	}
}

// written returns the file that a command of Ana's writes.
func (s *storefrontStory) written(input string, args ...string) io.Reader {
	path := filepath.Join(s.dir, args[0])
	s.ana.run(input, append(args, path)...)
	content, err := os.ReadFile(path)
	check(s, err)
	return bytes.NewReader(content)
}

func (s *storefrontStory) plainBackup() []byte {
	phrase, err := keys.ParsePhrase(ask(s, s.ana.client, computerapi.WordsRoute, api.Nothing{}).Words)
	check(s, err)
	plain, err := bundle.Open(s.written("", "backup", "create"), "", phrase.Root())
	check(s, err)
	content, err := io.ReadAll(plain)
	check(s, err)
	return content
}

func (s *storefrontStory) plainSyncFile() (content []byte) {
	const passphrase = "willow bark and rye"
	plain, err := bundle.Open(s.written(passphrase, "bundle", "write", "--passphrase"), passphrase)
	check(s, err)
	messages, err := bundle.NewReader(plain)
	check(s, err)
	for {
		m, err := messages.Next()
		if err == io.EOF {
			return content
		}
		check(s, err)
		batch, _ := m.(wire.Records)
		for _, r := range batch.Records {
			content = append(content, r.Body...)
		}
	}
}
