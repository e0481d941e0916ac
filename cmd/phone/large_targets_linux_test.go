package main_test

import (
	"flag"
	"os"
	"path/filepath"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/internal/lab/couriers"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/internal/sim/flood"
	"coop/node/start"
	"coop/ui/api/allapi"
	"coop/ui/api/peopleapi"
)

var keptCoops = flag.String("coops", "", "keep the large co-ops in this `directory`, and use them again")

// maxLargeMemoryMB is the target for the app's peak memory in a large co-op.
const maxLargeMemoryMB = 450

// maxLargeJoinTime is how long a benchmark waits for a phone to join a large co-op.
const maxLargeJoinTime = 40 * time.Minute

// BenchmarkTargetPhoneLargeFoodCoop adds the buyer's phone to a food co-op of 160,000 records.
func BenchmarkTargetPhoneLargeFoodCoop(b *testing.B) {
	const weeks = 1540
	shop := openLargeShop(b, "food", func(dir string) {
		foundIn(b, dir, start.FoundAs{Name: "Willow", As: "Ana", Units: []string{"euro"}})
		s := openShop(b, dir)
		addWeeklyOrders(s, weeks)
		s.stop()
	})
	measureLargeCoop(b, shop, "/orders", "/money")
}

// BenchmarkTargetPhoneLargeJobs adds the treasurer's phone to a courier co-op with five years of 40 jobs a day.
// Its tellers have not acknowledged each act by itself, as they would in daily use. Those records are added at the end,
// until there are 500,000.
func BenchmarkTargetPhoneLargeJobs(b *testing.B) {
	shop := openLargeShop(b, "jobs", func(dir string) {
		foundIn(b, dir, couriers.Founding)
		street := nodetest.NewStreet()
		ana := nodetest.Found(b, street, "Ana")
		ana.At(dir)
		ana.Reopen()
		couriers.AddJobs(b, street, ana, 5*365)
		ana.Close()
	})
	shop.appendRecords(func(teller *flood.Pen, stored int) (acks []*record.Record) {
		for range 500_000 - stored {
			acks = append(acks, teller.Write(coop.KindAck, nil))
		}
		return acks
	})
	measureLargeCoop(b, shop, "/jobs", "/invoices")
}

// openLargeShop starts a node in a data directory that fill has filled, in this run or in an earlier one.
func openLargeShop(b *testing.B, name string, fill func(dir string)) *shop {
	needNetwork(b)
	parent := *keptCoops
	if parent == "" {
		parent = shortTempDir(b)
	}
	dir := filepath.Join(parent, name)
	if _, err := os.Stat(dir); err != nil {
		fill(dir)
	}
	return openShop(b, dir)
}

// measureLargeCoop adds a phone for Ana, restarts it, and opens some pages.
func measureLargeCoop(b *testing.B, shop *shop, pages ...string) {
	b.ReportMetric(0, "ns/op")
	usual := *patience
	*patience = max(usual, maxLargeJoinTime)
	defer func() { *patience = usual }()
	p := newPhone(b, newAppHost(b))
	step := func(name string, do func()) {
		s := observe(p, do)
		b.Logf("%s: %+v", name, s)
		b.ReportMetric(s.seconds, name+"-s")
		b.ReportMetric(s.cpuSeconds, name+"-cpu-s")
		target.AtMost(b, s.megabytes, name+"-MB", maxLargeMemoryMB)
	}

	p.launch(shop.invite(peopleapi.InviteRequest{Device: true}))
	step("join", func() {
		p.tap("Add this phone")
		p.awaitTrue("the navigation", `!!page.querySelector('#nav')`)
		time.Sleep(lookTime)
	})
	b.ReportMetric(float64(ask(b, p.client(), allapi.StatusRoute, allapi.StatusRequest{}).Records), "records")
	p.kill()
	p.start()
	step("start", func() {
		p.launch("")
		p.awaitTrue("the first page", `!!page.querySelector('#nav')`)
	})
	step("pages", func() {
		for _, path := range pages {
			p.visit(path)
			p.awaitTrue("the navigation", `!!page.querySelector('#nav')`)
		}
		time.Sleep(lookTime)
	})
	step("digest", func() { p.awaitSame(shop) })
}
