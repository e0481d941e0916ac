package web_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/resident"
	"coop/internal/lab/target"
	"coop/internal/sim/flood"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// The size of a large food co-op.
const households, basketLines = 300, 30

// foodCoop writes the records of a large food co-op straight into the store of its only teller.
type foodCoop struct {
	*nodetest.House
	b      *testing.B
	random *rand.Rand
	teller *flood.Pen
	pens   []*flood.Pen
	batch  []*record.Record
	last   *record.Record
	lines  int       // of a basket
	order  record.ID // the one that the teller opened first, if any
}

// enrolHouseholds has the teller execute some commands, stops its node, and adds the households.
func enrolHouseholds(b *testing.B, first ...command.Command) *foodCoop {
	return enrol(b, households, first...)
}

func enrol(b *testing.B, households int, first ...command.Command) *foodCoop {
	c := &foodCoop{House: nodetest.Found(b, nodetest.NewStreet(), "Ana", "euro"), b: b,
		random: rand.New(rand.NewPCG(1, 1)), lines: basketLines}
	nodetest.Decide([]string{"bylaw:credit-limit/euro=1000000"}, c.House)
	for _, cmd := range first {
		c.Does(cmd)
	}
	c.order = webtest.LatestOrder(c.House).ID
	people := c.See().State.People
	err := c.Node.Close()
	if err == nil {
		c.last, err = c.Store.Record(c.Store.Count() - 1)
	}
	if err != nil {
		b.Fatal(err)
	}
	c.teller = &flood.Pen{Key: c.DataDir.Device(), Last: c.last}
	c.pens = flood.Enrol(people, c.teller.Key, 1, households+1,
		func(kind string, body []byte) { c.write(c.teller, kind, body) })
	c.write(c.teller, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: c.last.ID, Option: proposal.Yes}))
	return c
}

// newFoodCoop returns a running node with the given number of settled orders, and the ID of one more that is open.
func newFoodCoop(b *testing.B, settled int) (*nodetest.House, string) {
	c := enrolHouseholds(b)
	for range settled {
		c.settleOrder()
	}
	id, _ := c.fillOrder(6)
	c.Reopen()
	if s := c.See().State; s.Problems().Len() > 0 || webtest.LatestOrder(c.House).Baskets != households {
		b.Fatalf("%d records were rejected, and the last order is %+v", s.Problems().Len(), webtest.LatestOrder(c.House))
	}
	return c.House, id.String()
}

func (c *foodCoop) settleOrder() {
	id, total := c.fillOrder(1)
	c.write(c.teller, order.KindClose, record.MarshalFields(order.NameBody{Order: id}))
	c.write(c.teller, order.KindDeliver, record.MarshalFields(order.DeliverBody{Order: id}))
	c.write(c.teller, order.KindSettle, record.MarshalFields(order.SettleBody{Order: id, Charged: total, Gross: total}))
}

func (c *foodCoop) write(p *flood.Pen, kind string, body []byte) record.ID {
	c.last = p.Write(kind, body, c.last)
	c.batch = append(c.batch, c.last)
	return c.last.ID
}

// fillOrder opens an order of 700 articles and fills every household's basket, which the teller acknowledges. It
// returns the value of all counts.
func (c *foodCoop) fillOrder(perCase int64) (id record.ID, total int64) {
	const parts, net = 4, 125
	for part := range uint32(parts) {
		var articles []order.Article
		for i := range order.MaxArticles / parts {
			n := int(part)*order.MaxArticles/parts + i
			articles = append(articles, order.Article{Code: fmt.Sprint(100_000 + n),
				Name:    fmt.Sprint("Organic wholemeal article ", n),
				Measure: "500 g", Category: fmt.Sprint("Shelf ", n%20), Note: "DE", Net: net, Per: 1, Case: perCase,
				Step: 1})
		}
		if part == 0 {
			body := order.OpenBody{Title: "Weekly", Unit: "euro", Parts: parts - 1, Articles: articles}
			id = c.write(c.teller, order.KindOpen, record.MarshalFields(body))
		} else {
			c.write(c.teller, order.KindArticles, record.MarshalFields(order.ArticlesBody{Order: id, Part: part,
				Articles: articles}))
		}
	}
	for _, p := range c.pens {
		body := order.BasketBody{Order: id}
		for _, n := range slices.Sorted(slices.Values(c.random.Perm(order.MaxArticles)[:c.lines])) {
			l := order.Line{Article: uint32(n), Count: 1 + c.random.Int64N(4), Tolerance: c.random.Int64N(3),
				MaxPrice: net}
			body.Lines, total = append(body.Lines, l), total+l.Count*net
		}
		c.write(p, order.KindBasket, record.MarshalFields(body))
		c.write(c.teller, coop.KindAck, nil)
	}
	if err := c.Store.Append(c.batch); err != nil {
		c.b.Fatal(err)
	}
	c.batch = nil
	return id, total
}

// BenchmarkTargetOrder measures the ordering page (target 50 ms) and closing (target 200 ms) on a real node. Closing
// includes the synced write and the allocation of all goods.
func BenchmarkTargetOrder(b *testing.B) {
	for range b.N {
		house, id := newFoodCoop(b, 0)
		ana := webtest.OpenAsMember(b, house)
		var page string
		webtest.WithinMilliseconds(b, "page", 50, 21, func() { page = ana.Get("/orders/" + id) })
		if !strings.Contains(page, "Save basket") {
			b.Fatal(webtest.MainText(page))
		}
		b.ReportMetric(float64(len(page))/1000, "page-kB")
		webtest.WithinMilliseconds(b, "close", 200, 1, func() {
			house.Does(orders.CloseOrder{Order: id})
			house.See().State.Orders.Allocate(webtest.LatestOrder(house))
		})
		house.Does(orders.DeliverOrder{Order: id})
		webtest.ReportMilliseconds(b, "settle", 1, func() { house.Does(orders.SettleOrder{Order: id}) })
	}
}

// BenchmarkTargetImportIntoOrder measures importing new prices for 20,000 articles while an order with 300 baskets is
// open (target 5 s and 200 MB).
func BenchmarkTargetImportIntoOrder(b *testing.B) {
	priced := func(price string) orders.ImportCatalogue {
		list := []byte("supplier,code,name,category,price,unit,case\n")
		for i := range order.MaxLargeCatalogue {
			list = fmt.Appendf(list, "Wholesale,%d,Organic article %[1]d,Shelf %d,%s,500 g,6\n", 100_000+i, i%40, price)
		}
		return orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(string(list))}
	}
	for range b.N {
		c := enrolHouseholds(b, priced("1.25"), orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Wholesale"}})
		for _, p := range c.pens {
			body := order.LinesBody{Order: c.order}
			for _, n := range c.random.Perm(order.MaxLargeCatalogue)[:basketLines] {
				body.Lines = append(body.Lines, order.SavedLine{Code: fmt.Sprint(100_000 + n), Count: 1, Estimate: 125,
					Pack: order.Pack{Per: 1, Measure: "500 g"}})
			}
			c.write(p, order.KindLines, record.MarshalFields(body))
			c.write(c.teller, coop.KindAck, nil)
		}
		if err := c.Store.Append(c.batch); err != nil {
			b.Fatal(err)
		}
		c.Reopen()
		cheaper := priced("1.20")
		target.AtMost(b, webtest.PeakMegabytes(func() {
			webtest.WithinMilliseconds(b, "import", 5000, 1, func() { c.Does(cheaper) })
		}), "peak-MB", 200)
		o := webtest.LatestOrder(c.House)
		lots := c.See().State.Orders.Demand(o).Lots
		if o.Baskets != households || slices.ContainsFunc(lots, func(l order.Lot) bool { return l.Net != 120 }) {
			b.Fatalf("the order has %d baskets, or an old price", o.Baskets)
		}
	}
}

// storedBytes returns the size of all records that a node holds.
func storedBytes(h *nodetest.House) int {
	return nodetest.Ask(h, func(v *view.View) (size int) {
		for ref := range history.Ref(v.Coop.History().Len()) {
			size += len(v.Load(ref).Encode())
		}
		return size
	})
}

// BenchmarkTargetCatalogueOrder measures the ordering page and searches for an order that offers 20,000 articles. The
// target for each is 50 ms. It also measures the records that opening the order adds (target 100 kB).
func BenchmarkTargetCatalogueOrder(b *testing.B) {
	var list strings.Builder
	list.WriteString("supplier,code,name,category,price,unit,case,tax,origin\n")
	goods := []string{"Dinkelmehl", "Äpfel Topaz", "Bergkäse", "Haferflocken fein", "Olivenöl nativ", "Tomatenmark",
		"Linsen rot", "Joghurt natur", "Vollkornbrot"}
	for i := range order.MaxLargeCatalogue {
		fmt.Fprintf(&list, "Wholesale,%d,Bio %s Sorte %d,Regal %d,1.25,500 g,6,7,DE\n", 100_000+i, goods[i%len(goods)],
			i*7919%10_000, i%40)
	}
	for range b.N {
		house := nodetest.Found(b, nodetest.NewStreet(), "Ana", "euro")
		house.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(list.String())})
		before := storedBytes(house)
		house.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Wholesale"}})
		target.AtMost(b, float64(storedBytes(house)-before)/1000, "open-kB", 100)
		basket := orders.FillBasket{Order: webtest.LatestOrder(house).ID.String()}
		for i := range basketLines {
			basket.Lines = append(basket.Lines, orders.BasketLine{Code: fmt.Sprint(100_000 + 600*i), Count: "1"})
		}
		house.Does(basket)
		ana, at := webtest.OpenAsMember(b, house), "/orders/"+basket.Order
		for _, c := range []struct{ name, path, want string }{
			{"page", at + "?go=all", "Page 1 of 500"}, {"last-page", at + "?go=found:500", "Page 500 of 500"},
			{"search", at + "?q=bergkaese", "Page 1 of 56"}, {"find", "/find?q=119999", "Sorte"},
		} {
			var page string
			webtest.WithinMilliseconds(b, c.name, 50, 21, func() { page = ana.Get(c.path) })
			if !strings.Contains(page, c.want) {
				b.Fatal(webtest.MainText(page))
			}
		}
	}
}

// BenchmarkTargetOrderYear measures a node's memory after a year of weekly orders (target 150 MB). The node has applied
// the whole year since it started, which takes more memory than starting from its caches.
func BenchmarkTargetOrderYear(b *testing.B) {
	for range b.N {
		house, id := newFoodCoop(b, 52)
		ana := webtest.OpenAsMember(b, house)
		ana.Get("/orders/" + id)
		debug.FreeOSMemory()
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		target.AtMost(b, float64(stats.HeapAlloc)/1e6, "heap-MB", 150)
		b.ReportMetric(float64(stats.NextGC)/1e6, "heap-goal-MB")
		if memory, err := resident.Of(os.Getpid()); err == nil {
			target.AtMost(b, memory.Anonymous/1e6, "resident-MB", 150)
		}
		runtime.KeepAlive(ana)
	}
}
