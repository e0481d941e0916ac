package web_test

import (
	"runtime"
	"runtime/metrics"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/internal/sim/flood"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// busyCoop returns a running node whose 1,000 members have made 100,000 confirmed payments in one period. Every tenth
// goes to the treasury.
func busyCoop(b *testing.B, unit string) *nodetest.House {
	const members, payments = 1000, 100_000
	c := &foodCoop{House: nodetest.Found(b, nodetest.NewStreet(), "Ana", unit), b: b}
	nodetest.Decide([]string{"bylaw:credit-limit/" + unit + "=1000000"}, c.House)
	people := c.See().State.People
	err := c.Node.Close()
	if err == nil {
		c.last, err = c.Store.Record(c.Store.Count() - 1)
	}
	if err != nil {
		b.Fatal(err)
	}
	c.teller = &flood.Pen{Key: c.DataDir.Device(), Last: c.last}
	c.pens = flood.Enrol(people, c.teller.Key, 1, members,
		func(kind string, body []byte) { c.write(c.teller, kind, body) })
	c.write(c.teller, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: c.last.ID, Option: proposal.Yes}))
	for i := range payments {
		payee := (i + 1 + i/len(c.pens)) % len(c.pens)
		body := ledger.TransferBody{To: people.Coop, Unit: unit, Amount: int64(1 + i%977), Note: "Bread and eggs"}
		if i%10 != 0 {
			body.To = member.MemberID(people.Coop, flood.Key("root", 1+payee).Public())
		}
		id := c.write(c.pens[i%len(c.pens)], ledger.KindTransfer, record.Marshal(body))
		if i%10 != 0 {
			c.write(c.pens[payee], ledger.KindAccept, record.Marshal(ledger.AnswerBody{ID: id}))
		}
		if i%100 == 99 {
			c.write(c.teller, coop.KindAck, nil)
		}
	}
	if err := c.Store.Append(c.batch); err != nil {
		b.Fatal(err)
	}
	c.Reopen()
	if entries := c.See().State.Committed.Ledger.Entries.Len(); entries != 2*payments {
		b.Fatalf("%d payments are confirmed", entries/2)
	}
	return c.House
}

// BenchmarkTargetReports measures the exports of 100,000 payments (targets: 3 s and 150 MB) and the report pages
// (target: 100 ms). The heap includes the node.
func BenchmarkTargetReports(b *testing.B) {
	house := busyCoop(b, "euro")
	house.Reopen() // from the cache, as after any restart
	client := api.Direct(allapi.New(house.Node, words.English, api.Process{}))
	for _, format := range []string{"hledger", "csv"} {
		b.Run("accounts-"+format, benchmarkDownload(client, booksapi.AccountsFileRoute, booksapi.AccountsFileRequest{Format: format}))
	}
	for _, format := range []string{"hledger", "beancount"} {
		b.Run(format, benchmarkDownload(client, booksapi.LedgerFileRoute, booksapi.LedgerFileRequest{Format: format}))
	}
	b.Run("year", func(b *testing.B) {
		ana := webtest.OpenAsMember(b, house)
		webtest.WantText(b, ana.Get("/books/report"), "Other payments received")
		for b.Loop() {
			ana.Get("/books/report")
		}
		target.MeanTime(b, b.N, 100*time.Millisecond)
	})
	b.Run("page", func(b *testing.B) {
		ana := webtest.OpenAsMember(b, house)
		webtest.WantText(b, ana.Get("/books"), "Number of payments100,000")
		for b.Loop() {
			ana.Get("/books")
		}
		target.MeanTime(b, b.N, 100*time.Millisecond)
	})
}

// BenchmarkTargetOverview measures the first page under Manage with 100,000 payments in the year. The target in
// euros is 100 ms. Hours have none, because a time bank has a hundredth of those payments.
func BenchmarkTargetOverview(b *testing.B) {
	for _, unit := range []string{"euro", "hour"} {
		b.Run(unit, func(b *testing.B) {
			house := busyCoop(b, unit)
			house.Reopen()
			ana := webtest.OpenAsMember(b, house)
			webtest.WantText(b, ana.Get("/manage"), "As a table")
			for b.Loop() {
				ana.Get("/manage")
			}
			if unit == "euro" {
				target.MeanTime(b, b.N, 100*time.Millisecond)
			}
		})
	}
}

func benchmarkDownload[Q any](client *api.Client, route api.Download[Q], q Q) func(*testing.B) {
	return func(b *testing.B) {
		heap := &heapWatcher{}
		runtime.GC()
		for b.Loop() {
			if _, err := api.Fetch(b.Context(), client, route, q, heap); err != nil {
				b.Fatal(err)
			}
		}
		target.MeanTime(b, b.N, 3*time.Second)
		target.AtMost(b, float64(heap.peak)/1e6, "peak-heap-MB", 150)
	}
}

// heapWatcher discards what is written to it, and notes the largest heap that it sees meanwhile.
type heapWatcher struct{ peak uint64 }

func (h *heapWatcher) Write(p []byte) (int, error) {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	h.peak = max(h.peak, sample[0].Value.Uint64())
	return len(p), nil
}
