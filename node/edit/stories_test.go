package edit_test

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/filesync"
	"coop/node/service"
	"coop/node/service/billing"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
)

// mill is a world with one supplier, whose catalogue has muesli at 2.50.
type mill struct {
	*editWorld
	supplier record.ID
}

func newMill(t *testing.T) mill {
	t.Parallel()
	w := newEditWorld(t, 0)
	return mill{w, addSupplier(w)}
}

func (m mill) editing(f orders.CatalogueFields) command.Command {
	return orders.EditCatalogueArticle{Supplier: m.supplier.String(), Article: "muesli", CatalogueFields: f}
}

func (m mill) pricing(price string) command.Command {
	return m.editing(orders.CatalogueFields{Price: &price})
}
func (m mill) noting(note string) command.Command {
	return m.editing(orders.CatalogueFields{Note: &note})
}

func (m mill) importing(rows string) command.Command {
	list := "supplier,code,name,price\n" + strings.ReplaceAll(rows, "*", "Thing 1,")
	return orders.ImportCatalogue{File: []byte(list), Unit: "euro"}
}

func (m mill) article(code string) order.Article {
	a, _ := m.ana.See().State.Orders.CatalogueArticle(m.supplier, code)
	return a
}

func (m mill) wantMuesli(net int64, note string) {
	m.Helper()
	if a := m.article("muesli"); a.Net != net || a.Note != note {
		m.Errorf("muesli is %+v, want the price %d and the note %q", a, net, note)
	}
}

// wantOpen returns the edits about which a house's user can decide, which must be n.
func (w *editWorld) wantOpen(h *nodetest.House, n int) []edit.Open {
	w.Helper()
	open := nodetest.Ask(h, service.Edits.Open)
	if len(open) != n {
		w.Fatalf("%s can decide about %d edits, want %d: %+v", h.Name, len(open), n, open)
	}
	return open
}

func applying(o edit.Open) command.Command   { return service.ApplyEdit{Edit: o.ID.String()} }
func discarding(o edit.Open) command.Command { return service.DiscardEdit{Edit: o.ID.String()} }

// send gives one house the records of another in a sync file.
func (w *editWorld) send(from, to *nodetest.House) {
	w.Helper()
	w.read(to, w.write(from))
}

func (w *editWorld) write(h *nodetest.House) *bytes.Buffer {
	w.Helper()
	var file bytes.Buffer
	if err := h.FileSyncer().Write(w.Context(), &file, filesync.Order{}, func(int) {}); err != nil {
		w.Fatal(err)
	}
	return &file
}

func (w *editWorld) read(h *nodetest.House, file *bytes.Buffer) {
	w.Helper()
	if _, err := h.FileSyncer().Read(w.Context(), file, "", false); err != nil {
		w.Fatal(err)
	}
}

func TestSuccessiveOfflineEditsAreRedoneInOrder(t *testing.T) {
	m := newMill(t)
	m.apart(m.cleo, func() {
		m.ana.Does(m.noting("contains nuts"))
		for _, price := range []string{"3.00", "4.00", "3.00", "5.00"} {
			m.cleo.Does(m.pricing(price))
		}
	})
	m.wantMuesli(500, "contains nuts")
	m.wantOpen(m.cleo, 0)
}

func TestSuccessiveEditsThatClashAskOnce(t *testing.T) {
	m := newMill(t)
	m.apart(m.cleo, func() {
		m.ana.Does(m.pricing("9.00"))
		m.cleo.Does(m.editing(orders.CatalogueFields{Price: new("3.00"), Note: new("organic")}))
		m.cleo.Does(m.pricing("4.00"))
	})
	m.wantMuesli(900, "organic")
	m.cleo.Does(applying(m.wantOpen(m.cleo, 1)[0]))
	m.sync()
	m.wantMuesli(400, "organic")
	m.wantOpen(m.ana, 0)
}

// TestEditSurvivesAFlippedOrder lets two devices that are no tellers merge their edits. The teller then commits them in
// the other order.
func TestEditSurvivesAFlippedOrder(t *testing.T) {
	m := newMill(t)
	m.sync()
	m.street.Part(m.cleo)
	m.street.Part(m.phone)
	ids := []record.ID{m.cleo.Does(m.pricing("3.00")), m.phone.Does(m.noting("contains nuts"))}
	houses := []*nodetest.House{m.cleo, m.phone}
	// Both acts have the same depth, so the one with the higher ID is provisionally rejected.
	loser := slices.Index(ids, slices.MaxFunc(ids, record.ID.Compare))
	early := m.write(houses[loser])
	m.street.Meet(m.cleo, m.phone)
	houses[loser].Await("her edit made again", func(v *view.View) bool {
		a, _ := v.State.Orders.CatalogueArticle(m.supplier, "muesli")
		return a.Net == 300 && a.Note != ""
	})
	m.read(m.ana, early)
	m.ana.Await("the edit confirmed", func(v *view.View) bool { return v.State.Provisional() == 0 })
	m.street.Meet(m.ana, m.cleo)
	m.street.Meet(m.ana, m.phone)
	m.sync()
	m.wantMuesli(300, "contains nuts")
	m.wantOpen(m.ana, 0)
}

func TestPriceNeverMeetsAnUnseenUnit(t *testing.T) {
	m := newMill(t)
	m.apart(m.cleo, func() {
		m.ana.Does(m.editing(orders.CatalogueFields{Measure: new("5 kg")}))
		m.cleo.Does(m.pricing("2.60"))
	})
	if a := m.article("muesli"); a.Net != 250 {
		t.Errorf("5 kg cost %d, which was the price of another size", a.Net)
	}
	m.cleo.Does(applying(m.wantOpen(m.cleo, 1)[0]))
	m.sync()
	if a := m.article("muesli"); a.Net != 260 || a.Measure != "" {
		t.Errorf("her price did not come with her size: %+v", a)
	}
}

func TestImportAsksOnlyAboutArticlesThatClash(t *testing.T) {
	m := newMill(t)
	m.ana.Does(m.importing("*muesli,Muesli,2.50\n*oats,Oats,1.00\n*rye,Rye,1.00\n"))
	m.apart(m.cleo, func() {
		m.ana.Does(m.pricing("9.00"))
		m.ana.Does(orders.EditCatalogueArticle{Supplier: m.supplier.String(), Article: "oats", Note: new("rolled")})
		m.cleo.Does(m.importing("*muesli,Muesli,2.60\n*oats,Oats,1.10\n*rye,Rye,1.20\n*spelt,Spelt,2.00\n"))
	})
	if oats := m.article("oats"); oats.Net != 110 || oats.Note != "rolled" || m.article("spelt").Net != 200 {
		t.Errorf("the rest of the import did not hold: %+v", oats)
	}
	m.ana.Does(orders.EditCatalogueArticle{Supplier: m.supplier.String(), Article: "rye", Price: new("1.00")})
	m.sync()
	if open := m.wantOpen(m.cleo, 1); open[0].Count != 1 || m.article("rye").Net != 100 {
		t.Errorf("she is asked about %d articles, and rye is %+v", open[0].Count, m.article("rye"))
	}
}

func TestOpenOrdersFollowAMergedEdit(t *testing.T) {
	m := newMill(t)
	id := m.ana.Does(orders.OpenOrder{Supplier: m.supplier.String()})
	m.ana.Does(orders.FillBasket{Order: id.String(), Lines: []orders.BasketLine{{Code: "muesli", Count: "1"}}})
	m.apart(m.cleo, func() {
		m.ana.Does(m.noting("contains nuts"))
		m.cleo.Does(m.pricing("2.40"))
	})
	lot := nodetest.Ask(m.ana, func(v *view.View) any { return showLot(v, id) }).([]order.Lot)[0]
	if lot.Net != 240 || lot.Note != "contains nuts" {
		t.Errorf("the order has %+v", lot.Article)
	}
	m.wantOpen(m.cleo, 0)
}

func TestRemovedOrReplacedThingsAreNotEditedUnasked(t *testing.T) {
	for name, c := range map[string]struct {
		first, second func(mill) command.Command
		want          string // the article's name until someone decides
	}{
		"removed": {func(m mill) command.Command {
			return orders.RemoveCatalogueArticles{Supplier: m.supplier.String(), Articles: []string{"muesli"}}
		}, func(m mill) command.Command { return m.noting("contains nuts") }, ""},
		"code of another product": {func(m mill) command.Command { return m.importing("*muesli,Soap,2.50\n") },
			func(m mill) command.Command { return m.noting("contains nuts") }, "Soap"},
		"code given to another product": {func(m mill) command.Command { return m.noting("contains nuts") },
			func(m mill) command.Command { return m.importing("*muesli,Soap,2.50\n") }, "Muesli"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMill(t)
			m.apart(m.cleo, func() {
				m.ana.Does(c.first(m))
				m.cleo.Does(c.second(m))
			})
			if a := m.article("muesli"); a.Name != c.want || (a.Name == "Soap" && a.Note != "") {
				t.Errorf("the article is %+v", a)
			}
			m.wantOpen(m.cleo, 1)
		})
	}
}

func TestNameCorrectedInAnOrderIsTheSameProduct(t *testing.T) {
	w := newMill(t).editWorld
	id := openOrder(w)
	w.apart(w.cleo, func() {
		w.ana.Does(amend(id.String(), orders.ArticleCorrection{Name: new("Granola")}))
		w.cleo.Does(amend(id.String(), orders.ArticleCorrection{Net: new("2.40")}))
	})
	lot := nodetest.Ask(w.ana, func(v *view.View) any { return showLot(v, id) }).([]order.Lot)[0]
	if lot.Net != 240 || lot.Name != "Granola" {
		t.Errorf("the order has %+v", lot.Article)
	}
}

func TestRemovalTellsTheAuthorOfAnEarlierEdit(t *testing.T) {
	m := newMill(t)
	m.apart(m.cleo, func() {
		m.ana.Does(m.noting("contains nuts"))
		m.cleo.Does(orders.RemoveCatalogueArticles{Supplier: m.supplier.String(), Articles: []string{"muesli"}})
	})
	m.wantMuesli(0, "")
	m.ana.Does(applying(m.wantOpen(m.ana, 1)[0]))
	m.wantMuesli(250, "contains nuts")
}

func TestTwoAdditionsAreNeverBlended(t *testing.T) {
	m := newMill(t)
	adding := func(name string, note *string) command.Command {
		return orders.AddCatalogueArticle{Supplier: m.supplier.String(), Code: new("a1"), Name: &name, Price: new("1"), Note: note}
	}
	m.apart(m.cleo, func() {
		m.ana.Does(adding("Oil", nil))
		m.cleo.Does(adding("Rice", new("brown")))
		m.cleo.Does(orders.EditCatalogueArticle{Supplier: m.supplier.String(), Article: "a1", Category: new("Grain")})
	})
	if a := m.article("a1"); a.Name != "Oil" || a.Note != "" || a.Category != "" {
		t.Errorf("the article is %+v", a)
	}
	m.cleo.Does(orders.EditCatalogueArticle{Supplier: m.supplier.String(), Article: "a1", Price: new("2")}) // of the oil
	m.cleo.Does(applying(m.wantOpen(m.cleo, 2)[0]))
	m.sync()
	if a := m.article("a1"); a.Name != "Rice" || a.Note != "brown" || a.Category != "Grain" {
		t.Errorf("the article is %+v", a)
	}
}

func TestGoodsHoldWhenThePriceOfTheirItemClashes(t *testing.T) {
	w := newMill(t)
	w.ana.Does(stock(orders.ShelfItem{Name: "Honey", Price: "5 euro", Add: "4"}))
	w.apart(w.cleo, func() {
		w.ana.Does(stock(orders.ShelfItem{Price: "6", Add: "1"}))
		w.cleo.Does(stock(orders.ShelfItem{Price: "7", Add: "10"}))
	})
	if item, _ := w.ana.See().State.Shop.Items.Get(shelf.ItemID("honey")); item.Quantity != 15 || item.Price != 600 {
		t.Errorf("the item is %+v", item)
	}
	w.wantOpen(w.cleo, 1)
}

func TestLeftoversNeverRepriceTheShelf(t *testing.T) {
	w := newMill(t).editWorld
	w.ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Code: "muesli", Name: "Muesli", Price: "19 euro", Add: "4"}}})
	for range 2 {
		id := closeOrder(w).String()
		w.ana.Does(orders.SetOrderCases{Order: id, Cases: []orders.ArticleCases{{Code: "muesli", Cases: "4"}}})
		w.ana.Does(orders.DeliverOrder{Order: id})
		w.ana.Does(orders.SettleOrder{Order: id})
		w.ana.Does(orders.ShelveSurplus{Order: id})
	}
	stockByPrice := map[int64]int64{}
	for _, item := range w.ana.See().State.Shop.Items.All() {
		stockByPrice[item.Price] = item.Quantity
	}
	if want := (map[int64]int64{1900: 4, 250: 6}); !maps.Equal(stockByPrice, want) {
		t.Errorf("the shelf has, by price, %v, want %v", stockByPrice, want)
	}
}

func TestSaleMakesNoEditOfStockStale(t *testing.T) {
	w := newMill(t)
	id := w.ana.Does(market.AddListing{Kind: new("offer"), Title: new("Jam"), Price: new("4 euro")}).String()
	w.ana.Does(market.SetStock{Listing: id, Count: new(int64(5)), Mode: "first-come"})
	w.apart(w.phone, func() {
		w.bo.Does(market.RequestDeal{Listing: id, Count: new(int64(2))})
		nodetest.AwaitSame(w.ana, w.bo)
		w.phone.Does(market.SetStock{Listing: id, Count: new(int64(9))})
	})
	s := w.ana.See().State
	listing, _ := record.ParseID(id)
	if stock, _ := s.Deals.Stocks.Get(listing); stock.Count != 7 || s.Problems().Len() > 0 {
		t.Errorf("the stock is %+v, with %d rejected records", stock, s.Problems().Len())
	}
}

func TestBuyersSwitchSurvivesAnEditOfTheStorefront(t *testing.T) {
	w := newMill(t)
	w.decide("storefront:shelf=yes", "office:Bo,buyer")
	w.apart(w.bo, func() {
		w.ana.Does(sales.EditStorefront{Tagline: new("Fresh")})
		w.bo.Does(sales.EditStorefront{Prepay: new(true)})
	})
	if f, _ := w.ana.See().State.Sales.Storefront(); !f.Details.Prepay || f.Details.Tagline != "Fresh" {
		t.Errorf("the storefront is %+v", f.Details)
	}
}

// TestOthersCanSettleAnEditWhoseDeviceIsAway has Cleo's edit arrive on a drive. She learns the outcome a week later.
func TestOthersCanSettleAnEditWhoseDeviceIsAway(t *testing.T) {
	for _, apply := range []bool{true, false} {
		t.Run(fmt.Sprint("apply ", apply), func(t *testing.T) {
			m := newMill(t)
			m.apart(m.cleo, func() {
				m.ana.Does(m.noting("contains nuts"))
				m.cleo.Does(m.pricing("3.00"))
				m.send(m.cleo, m.ana)
				waiting := m.wantOpen(m.ana, 1)[0]
				nodetest.AwaitSame(m.ana, m.bo)
				m.wantOpen(m.bo, 0)
				if n := taskCount(m.ana, edit.TaskEditWaiting); n != 0 {
					t.Errorf("Home has %d tasks on the first day", n)
				}
				for _, h := range []*nodetest.House{m.ana, m.cleo, m.bo, m.phone} {
					h.Sleep(7 * view.Day)
				}
				if n := taskCount(m.ana, edit.TaskEditWaiting); n != 1 {
					t.Errorf("Home has %d tasks after a week", n)
				}
				if apply {
					m.ana.Does(applying(waiting))
					m.wantMuesli(300, "contains nuts")
					m.ana.Does(m.pricing("2.50")) // which would let Cleo's edit merge once more
				} else {
					m.ana.Does(discarding(waiting))
				}
			})
			m.wantMuesli(250, "contains nuts")
			m.wantOpen(m.cleo, 0)
		})
	}
}

func TestEditIsRedoneBeforeASyncFileIsWritten(t *testing.T) {
	m := newMill(t)
	m.sync()
	m.street.Part(m.cleo)
	m.ana.Does(m.noting("contains nuts"))
	m.ana.Await("her edit confirmed", func(v *view.View) bool { return v.State.Provisional() == 0 })
	m.cleo.Does(m.pricing("3.00"))
	m.send(m.ana, m.cleo)
	m.send(m.cleo, m.ana)
	m.wantMuesli(300, "contains nuts")
}

// TestEditIsRedoneThreeTimesAtMost lets another edit overtake each attempt.
func TestEditIsRedoneThreeTimesAtMost(t *testing.T) {
	m := newMill(t)
	m.apart(m.cleo, func() {
		m.cleo.Does(m.pricing("3.00"))
		for i := range 6 {
			m.ana.Does(m.noting(fmt.Sprint("note ", i)))
			m.ana.Await("her edit confirmed", func(v *view.View) bool { return v.State.Provisional() == 0 })
			m.send(m.ana, m.cleo)
			m.cleo.Await("her answer", func(*view.View) bool { return !nodetest.Ask(m.cleo, hasRedo) })
		}
	})
	signed := nodetest.Ask(m.cleo, func(v *view.View) int {
		h := v.Coop.History()
		isOthers := func(ref history.Ref) bool { return h.At(ref).Device != v.Device }
		return len(slices.DeleteFunc(h.OfKind(order.KindCatalogue), isOthers))
	})
	if signed != 4 {
		t.Errorf("Cleo's device signed the edit %d times, want once and three more", signed)
	}
	m.cleo.Does(applying(m.wantOpen(m.cleo, 1)[0]))
	m.sync()
	m.wantMuesli(300, "note 5")
}

func TestLockedDeviceRedoesNothing(t *testing.T) {
	m := newMill(t)
	const passphrase = "four unrelated words here"
	if err := m.cleo.KeyLock.Protect("passphrase", passphrase, ""); err != nil {
		t.Fatal(err)
	}
	m.sync()
	m.street.Part(m.cleo)
	m.ana.Does(m.noting("contains nuts"))
	m.ana.Await("her edit confirmed", func(v *view.View) bool { return v.State.Provisional() == 0 })
	m.cleo.Does(m.pricing("3.00"))
	if err := m.cleo.KeyLock.Lock(); err != nil {
		t.Fatal(err)
	}
	m.street.Meet(m.ana, m.cleo)
	nodetest.AwaitSame(m.ana, m.cleo)
	m.wantOpen(m.cleo, 1)
	m.wantMuesli(250, "contains nuts")
	if err := m.cleo.KeyLock.Unlock(passphrase); err != nil {
		t.Fatal(err)
	}
	m.sync()
	m.wantMuesli(300, "contains nuts")
}

// signing is a command that signs records as they are, as a changed program would.
func signing(all ...command.Unsigned) command.Command {
	return command.Upkeep(func(*command.Author) ([]command.Unsigned, error) { return all, nil })
}

func TestOnlyThoseWhoMayEditCanSettle(t *testing.T) {
	m := newMill(t)
	m.apart(m.cleo, func() {
		m.ana.Does(m.pricing("9.00"))
		m.cleo.Does(m.pricing("3.00"))
	})
	open := m.wantOpen(m.cleo, 1)[0]
	m.bo.Refuses(discarding(open), "edit/none")
	m.bo.Does(signing(command.FieldRecord(coop.KindAck, coop.Settlement{Edit: open.ID})...))
	m.sync()
	m.wantOpen(m.cleo, 1)
	m.wantOpen(m.ana, 1)
}

func TestStaleActOfSomeoneWithoutTheRoleIsNoEdit(t *testing.T) {
	w := newMill(t)
	forged := record.MarshalFields(invoice.Setup{Name: "Bo Ltd", Base: "not the hash of anything"})
	w.bo.Backfill(func(f *nodetest.Backfill) { f.Sign(w.bo.DataDir.Device(), invoice.KindSetup, forged) })
	w.street.Meet(w.ana, w.bo)
	nodetest.AwaitSame(w.ana, w.bo)
	for _, p := range w.ana.See().State.Problems().All() {
		if p.Reason.Code == coop.Stale {
			t.Errorf("the act counts as stale")
		}
	}
	w.wantOpen(w.ana, 0)
}

// TestOnlyEditsAreRedone shows that no vote, approval, entry of hours, invoice or pay can have a base. Only an act
// that has one is ever signed again.
func TestOnlyEditsAreRedone(t *testing.T) {
	based := slices.DeleteFunc(coop.Kinds(), func(kind string) bool { return !coop.TakesBase(kind) })
	want := strings.Fields(`billing/setup billing/tax billing/terms category/put client/edit client/notes meeting/appoint
		meeting/move menu/set order/amend order/standing personal/details shelf/stock stock/set storefront/edit
		supplier/catalogue supplier/details`)
	if !slices.Equal(based, want) {
		t.Errorf("the kinds with a base are %v", based)
	}
}

func TestBaseOfAPrivateTextHasOnlyNames(t *testing.T) {
	w := newMill(t)
	changesOf := func(before, after string) []byte {
		w.ana.Does(people.SavePrivateDetails{Notes: &before})
		w.ana.Does(people.SavePrivateDetails{Notes: &after})
		return nodetest.Ask(w.ana, func(v *view.View) []byte {
			acts := v.Coop.History().OfKind(coop.KindDetails)
			changes, _ := coop.BaseOf(coop.KindDetails, v.Load(acts[len(acts)-1]).Body)
			return changes
		})
	}
	if a, b := changesOf("door 1234", "door 4711"), changesOf("door 9999", "door 0000"); len(a) == 0 || !bytes.Equal(a, b) {
		t.Errorf("the bases end with %x and %x", a, b)
	}
}

// keptNotes returns how many texts with a client's notes a house holds and has not erased.
func keptNotes(h *nodetest.House, client record.ID) (n int) {
	s := h.See().State
	for text := range s.SealedAbout("client", client) {
		if !s.Erasures.Has(text.ID) {
			n++
		}
	}
	return n
}

func TestRejectedTextIsErased(t *testing.T) {
	for name, c := range map[string]struct {
		settle func(w *editWorld, client string, o edit.Open)
		kept   int
	}{
		"by its author":   {func(w *editWorld, _ string, o edit.Open) { w.cleo.Does(discarding(o)) }, 1},
		"once applied":    {func(w *editWorld, _ string, o edit.Open) { w.cleo.Does(applying(o)) }, 1},
		"by someone else": {func(w *editWorld, _ string, o edit.Open) { w.ana.Does(discarding(o)) }, 1},
		"with the notes":  {func(w *editWorld, id string, _ edit.Open) { w.ana.Does(work.SetClientNotes{Client: id}) }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMill(t).editWorld
			client := addClient(w)
			w.apart(w.cleo, func() {
				w.ana.Does(work.SetClientNotes{Client: client.String(), Text: "Door code 4711"})
				w.cleo.Does(work.SetClientNotes{Client: client.String(), Text: "The dog bites"})
			})
			if n := keptNotes(w.ana, client); n != 2 {
				t.Fatalf("%d texts are kept while the edit waits", n)
			}
			c.settle(w, client.String(), w.wantOpen(w.cleo, 1)[0])
			w.sync()
			if n := keptNotes(w.ana, client); n != c.kept {
				t.Errorf("%d texts are kept, want %d", n, c.kept)
			}
			w.wantOpen(w.cleo, 0)
		})
	}
}

func TestDoorCodeAndDogBothHoldAfterOneAnswer(t *testing.T) {
	w := newMill(t).editWorld
	client := addClient(w)
	notes := func(text string) command.Command { return work.SetClientNotes{Client: client.String(), Text: text} }
	w.ana.Does(notes("Door code 1234\nKey under the mat"))
	w.apart(w.cleo, func() {
		w.ana.Does(notes("Door code 4711\nKey under the mat"))
		w.cleo.Does(notes("Door code 1234\nKey under the mat\nThe dog bites"))
	})
	w.cleo.Does(applying(w.wantOpen(w.cleo, 1)[0]))
	w.sync()
	got := nodetest.Ask(w.ana, func(v *view.View) any { return editCases["client-notes"].show(v, client) })
	if want := "Door code 4711\nKey under the mat\nThe dog bites"; got != want {
		t.Errorf("the notes are %q, want %q", got, want)
	}
}

func TestErasedDetailsAreNotRestoredUnasked(t *testing.T) {
	w := newMill(t)
	w.ana.Does(people.SavePrivateDetails{Address: new("1 Old Road")})
	w.apart(w.cleo, func() {
		w.ana.Does(people.ErasePrivateDetails{})
		w.cleo.Does(people.SavePrivateDetails{Who: "Ana", Phone: new("555 0134")})
	})
	details := func(v *view.View) people.PrivateDetails { p, _ := people.PrivateDetailsOf(v, v.Me.ID); return p }
	if p := nodetest.Ask(w.ana, details); p != (people.PrivateDetails{}) {
		t.Errorf("the details are back: %+v", p)
	}
	w.cleo.Does(applying(w.wantOpen(w.cleo, 1)[0]))
	w.sync()
	if p := nodetest.Ask(w.ana, details); p != (people.PrivateDetails{Phone: "555 0134"}) {
		t.Errorf("her change brought more than the number: %+v", p)
	}
}

func TestOverwrittenFeeIsPutBackBesideTheOtherPrice(t *testing.T) {
	t.Parallel()
	w := newEditWorld(t, member.EditBases.Since()-1)
	client := addClient(w)
	w.apart(w.cleo, func() {
		w.ana.Does(billing.SetClientPrice{Client: client.String(), Text: "Cleaning", Amount: "1200", Per: "month"})
		w.cleo.Does(billing.SetClientPrice{Client: client.String(), Text: "Delivery", Amount: "6.50"})
	})
	w.wantOpen(w.cleo, 0)
	w.wantOpen(w.phone, 1)
	w.ana.Does(applying(w.wantOpen(w.ana, 1)[0]))
	w.sync()
	if terms, _ := w.cleo.See().State.Invoices.Terms.Get(client); len(terms.Prices) != 2 {
		t.Errorf("the terms are %+v", terms)
	}
	w.wantOpen(w.phone, 0)
}

func TestHelpersEditOfAStandingOrderIsNotLost(t *testing.T) {
	w := newMill(t)
	id := openOrder(w.editWorld).String()
	w.sync()
	w.bo.Does(people.AddHelper{Helper: "Cleo", May: []string{"order"}})
	w.bo.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "muesli", Count: "1"}}})
	w.apart(w.cleo, func() {
		w.bo.Does(orders.RepeatBasket{Order: id, Max: "10"})
		nodetest.AwaitSame(w.ana, w.bo)
		w.cleo.Does(command.OnBehalfOf("Bo", orders.RepeatBasket{Order: id, Max: "20"}))
	})
	w.wantOpen(w.bo, 1)
	w.cleo.Does(applying(w.wantOpen(w.cleo, 1)[0]))
	w.sync()
	s := w.ana.See().State
	for key := range s.Orders.Standing.All() {
		if terms := s.Orders.TermsOf(key); key.Of != w.bo.See().Me.ID || terms.MaxTotal != 2000 {
			t.Errorf("a standing order has %+v", terms)
		}
	}
}
