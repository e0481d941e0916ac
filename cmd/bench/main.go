// Command bench measures Coop end to end, with real nodes and real stores that talk over libp2p on loopback.
//
// It prints one JSON line per measurement, with the median of several runs. Where possible the line also gives a
// baseline ("raw") from the same run: the bare stream, gossip or fsync without a co-op on top. Machines differ, so
// compare the ratio of the two. Use -only to run one workload, and -small to check quickly that all of them run.
// It fails at the end if a measurement has missed its target.
//
// Measurements that need a fresh process, such as start-up time and peak memory, run this program again as a child.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"log/slog"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/usage"
	"coop/internal/sim/flood"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/words"
)

// result is one line of output.
type result struct {
	Work  string  `json:"work"`
	N     int     `json:"n,omitempty"`
	Held  int     `json:"held,omitempty"` // records stored beforehand, for workloads run at several sizes
	Value float64 `json:"value"`
	Unit  string  `json:"unit"`
	Raw   float64 `json:"raw,omitempty"` // the baseline, in the same unit
	Ratio float64 `json:"ratio,omitempty"`
	Slow  bool    `json:"slow_disk,omitempty"`
	Runs  int     `json:"runs"`

	Target float64 `json:"target,omitempty"` // see targets
	Worst  float64 `json:"worst_ratio,omitempty"`
	Missed bool    `json:"missed,omitempty"`
}

// bench holds the settings and the results of a benchmark run.
type bench struct {
	ctx     context.Context
	dir     string
	runs    int
	small   bool
	nth     int
	held    int // see result.Held
	results []result
	printed []string // names of the lines that the current workload has printed
}

// work is a workload, with the names of the lines that it must print.
type work struct {
	name  string
	run   func(*bench)
	lines []string
}

var starting = work{"W5", (*bench).start, []string{"W5", "W5 memory"}}

var works = []work{
	{"W1", func(b *bench) { b.catchUp(b.size(10000)) }, caughtUpLines("W1")},
	{"append", (*bench).appends, []string{"own write", "append at 10k against 1k"}},
	{"proposals", (*bench).proposals, append([]string{"proposal and vote"}, caughtUpLines("W1 proposals")...)},
	{"W2", (*bench).live, []string{"W2 p50", "W2 p99"}},
	{"W2 with pauses", (*bench).liveWithPauses, []string{"W2 with pauses"}},
	{"W3", (*bench).burst, []string{"W3", "W3 against writers who wait", "W3 by 64 writers"}},
	{"W4", (*bench).difference, []string{"W4", "W4 wire"}},
	starting,
	{"W6", (*bench).fanOut, []string{"W6 p50", "W6 p99", "W6 burst", "W6 wire an item"}},
	{"minuted", (*bench).committed, []string{"act to minuted p50, 4 tellers", "act to minuted p99, 4 tellers"}},
	{"page", (*bench).page, []string{"list of all listings", "search"}},
	searching,
	{"answers", (*bench).answers, append([]string{
		"answer status", "answer proposals", "answer listings", "answer payments", "answer status after a record",
	}, pageLines()...)},
	{"idle", (*bench).idle, []string{"idle", "idle memory", "idle memory that is no file's", "idle disk"}},
	{"crowd", (*bench).crowd, []string{"crowd: all have joined", "crowd: all have an item"}},
	{"terms", (*bench).terms, []string{"change of tellers, the last against the first",
		"start after changes of tellers", "start after changes of tellers memory"}},
	towns(1e3, 1e4, 1e5, 1e6),
	liars("floods", megabytes(1)),
}

// large lists the workloads that take too long to run by default.
var large = []work{
	{"W5 of a million", holding(starting, 1e6).run, starting.lines},
	liars("floods 10 MB", megabytes(10)),
	liars("tiny acts", flood.Size{Records: 100000, Bytes: math.MaxInt}, tinyActs...),
}

// caughtUpLines returns the names of the lines that newcomers prints.
func caughtUpLines(name string) []string {
	return []string{name, name + " first", name + " wire a record", name + " peak memory",
		name + " most memory that is no file's", name + " disk", name + " syncs of the newcomer"}
}

// maxSmallDuration limits each workload under -small. It allows for a slow, busy machine.
const maxSmallDuration = 2 * time.Minute

func main() {
	log.SetOutput(io.Discard)
	runs := flag.Int("runs", 3, "number of runs; the median is reported")
	only := flag.String("only", "", "run only this workload, such as W2")
	withLarge := flag.Bool("large", false, "also run the workloads that take minutes each")
	small := flag.Bool("small", false, "run every workload with a few items, as a smoke test")
	plotTo := flag.String("plot", "", "write an SVG chart of cost against co-op size to this file")
	flag.StringVar(&profiles, "profiles", "", "write CPU, allocation and blocking profiles to this directory")
	flag.DurationVar(&disk.slower, "sync", 0, "extra delay for each fsync of records, to simulate a slow disk")
	flag.Parse()
	var missed error
	defer func() { check(missed) }() // exits after the other deferred calls
	defer profile(cmp.Or(flag.Arg(0), "bench"))()
	if flag.NArg() > 0 {
		check(child(flag.Args()))
		return
	}
	dir, err := os.MkdirTemp("", "bench")
	check(err)
	defer os.RemoveAll(dir)
	check(os.Setenv("XDG_RUNTIME_DIR", dir)) // so that the nodes' runtime files are removed too
	b := &bench{ctx: context.Background(), dir: dir, runs: *runs, small: *small}
	all := works
	for _, w := range works {
		if slices.Contains([]string{"W1", "append", "W2", "W3", "W4", "W6", "minuted"}, w.name) {
			all = append(all, onSlowDisk(w))
		}
	}
	for _, held := range []int{1e3, 1e4, 1e5} {
		for _, w := range works {
			if slices.Contains([]string{"W1", "W2", "W3", "W4", "W5", "W6"}, w.name) {
				all = append(all, holding(w, held))
			}
		}
	}
	if *withLarge || *only != "" || *small {
		all = append(all, large...)
	}
	ran := false
	for _, w := range all {
		if *only == "" || *only == w.name {
			b.measure(w)
			ran = true
		}
	}
	if !ran {
		check(fmt.Errorf("there is no work %q", *only))
	}
	if *plotTo != "" {
		check(plot(*plotTo, b.results))
	}
	missed = missedTargets(b.results)
}

// measure runs a workload. It exits if the workload prints unexpected lines, or takes too long under -small, so that
// a missing measurement cannot go unnoticed.
func (b *bench) measure(w work) {
	if b.small {
		late := time.AfterFunc(maxSmallDuration, func() {
			check(fmt.Errorf("%s took more than %s", w.name, maxSmallDuration))
		})
		defer late.Stop()
	}
	b.printed = nil
	w.run(b)
	if !slices.Equal(b.printed, w.lines) {
		check(fmt.Errorf("%s printed %q, not %q", w.name, b.printed, w.lines))
	}
}

// size returns the number of items for a workload of nominal size n. It is smaller under -small and on a slow disk.
func (b *bench) size(n int) int {
	if b.small {
		return max(n/500, 4)
	}
	if disk.slower > 0 {
		return max(n/20, 10)
	}
	return n
}

// check prints err and exits, unless err is nil.
func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// home returns the path for a new data directory.
func (b *bench) home() string {
	b.nth++
	return filepath.Join(b.dir, strconv.Itoa(b.nth))
}

// print prints the median of values. If raw has a positive median, it adds that baseline and the ratio.
func (b *bench) print(work string, n int, unit string, values, raw []float64) {
	r := result{Work: work, N: n, Held: b.held, Unit: unit, Value: round(median(values)), Runs: len(values),
		Slow: disk.slower > 0}
	if b.held > 0 && !strings.HasPrefix(work, "town") {
		r.Work = grownLine(work)
	}
	if m := median(raw); m > 0 {
		r.Raw, r.Ratio = round(m), round(median(values)/m)
	}
	if !b.small && !r.Slow && b.held == 0 {
		r.judge(values, raw)
	}
	check(json.NewEncoder(os.Stdout).Encode(r))
	b.printed, b.results = append(b.printed, work), append(b.results, r)
}

func median(values []float64) float64 { return quantile(values, 0.5) }

func quantile(values []float64, q float64) float64 {
	if len(values) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(values))
	return sorted[int(q*float64(len(sorted)-1)+0.5)]
}

// round rounds v to three significant digits.
func round(v float64) float64 {
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', 3, 64), 64)
	return v
}

func seconds(since time.Time) float64 { return time.Since(since).Seconds() }
func millis(since time.Time) float64  { return 1000 * seconds(since) }

// draft returns a listing whose record is about 400 bytes long.
func draft(i int) market.ListingFields {
	kind := "offer"
	title := fmt.Sprintf("Brown bread number %d", i)
	category := "Bakery"
	price := "2.20 hour"
	place := "House 3"
	text := "Sourdough of wheat and rye, baked on Fridays in the oven of the house. " +
		"Tell me until Thursday how many you want, and fetch them from the kitchen."
	return market.ListingFields{
		Kind: &kind, Title: &title, Category: &category, Text: &text, Price: &price, Place: &place,
	}
}

// write creates count listings, one command each, with the given number of concurrent writers. It returns the first
// writer's latencies in milliseconds.
func write(p *peer, count, writers int) (took []float64) {
	var all sync.WaitGroup
	for w := range writers {
		all.Go(func() {
			for i := w; i < count; i += writers {
				began := time.Now()
				p.does(market.AddListing{ListingFields: draft(i)})
				if w == 0 {
					took = append(took, millis(began))
				}
			}
		})
	}
	all.Wait()
	return took
}

// catchUp measures W1, the initial sync: a newcomer receives the listings that one member wrote.
func (b *bench) catchUp(n int) {
	a := b.found()
	defer a.close()
	if b.held == 0 {
		write(a, n, 1)
	}
	n = cmp.Or(b.held, n)
	b.newcomers("W1", n, a, n)
}

// appends measures the latency of a local write, and whether it grows with the number of records stored.
func (b *bench) appends() {
	n := b.size(10000)
	a := b.found()
	defer a.close()
	took := write(a, n, 1)
	s, err := openStore(b.home(), false)
	check(err)
	defer s.Close()
	own, raw := a.inTurns(b.size(1000), func(int) float64 { return write(a, 1, 1)[0] },
		func(r *record.Record) bool { check(s.Append([]*record.Record{r})); return true })
	b.print("own write", n, "ms", own, raw)
	b.print("append at 10k against 1k", n, "ms", took[n-n/10:], took[n/20:n/20+n/10])
}

// newcomers starts empty nodes as child processes, has each join a and sync the given number of listings, and prints
// the costs.
func (b *bench) newcomers(work string, n int, a *peer, listings int) {
	var all, first, wire, peak, own, files, syncs, raw []float64
	for i := range b.runs {
		raw = append(raw, a.rawCatchUp(b.home(), math.MaxInt))
		dir := b.home()
		code := a.invite()
		var got caughtUp
		b.child(&got, "join", dir, code, fmt.Sprint("Bo ", i), strconv.Itoa(listings))
		records := float64(a.view().State.Records)
		all, first = append(all, got.All), append(first, got.First)
		wire, peak = append(wire, float64(got.Bytes)/records), append(peak, got.Peak)
		own = append(own, got.Own)
		files, syncs = append(files, diskUse(dir)), append(syncs, float64(got.Syncs))
	}
	b.print(work, n, "s", all, raw)
	b.print(work+" first", n, "s", first, nil)
	b.print(work+" wire a record", n, "B", wire, nil)
	b.print(work+" peak memory", n, "MB", peak, nil)
	b.print(work+" most memory that is no file's", n, "MB", own, nil)
	b.print(work+" disk", n, "MB", files, nil)
	b.print(work+" syncs of the newcomer", n, "syncs", syncs, nil)
}

// proposals measures W1 with ordered operations: proposals with a text, and one vote on each.
func (b *bench) proposals() {
	n := b.size(1000)
	a := b.found()
	defer a.close()
	began := time.Now()
	for i := range n {
		id := a.does(decide.OpenProposal{Title: fmt.Sprint("Proposal ", i), Text: "Shall we buy flour together?"})
		a.does(decide.Vote{Proposal: id.String(), Option: "yes", Reason: "It is cheaper"})
	}
	b.print("proposal and vote", n, "ms", []float64{millis(began) / float64(n)}, nil)
	b.newcomers("W1 proposals", n, a, 0)
}

// live measures W2, the latency from a write on one node until another node shows it.
func (b *bench) live() {
	n := b.size(500)
	var p50, p99, raw50, raw99 []float64
	for range b.runs {
		peers := b.group(2)
		took, raw := spreads(peers, n)
		closeAll(peers)
		p50, p99 = append(p50, quantile(took, .5)), append(p99, quantile(took, .99))
		raw50, raw99 = append(raw50, quantile(raw, .5)), append(raw99, quantile(raw, .99))
	}
	b.print("W2 p50", n, "ms", p50, raw50)
	b.print("W2 p99", n, "ms", p99, raw99)
}

// liveWithPauses is like live for writes that are as far apart as those in peers/compare.js.
func (b *bench) liveWithPauses() {
	const pause = 150 * time.Millisecond
	peers := b.group(2)
	defer closeAll(peers)
	var took []float64
	for i := range b.size(40) {
		time.Sleep(pause)
		took = append(took, spread(peers, i))
	}
	b.print("W2 with pauses", len(took), "ms", took, nil)
}

// spreads calls spread for n listings, alternating with the baseline.
func spreads(peers []*peer, n int) (took, raw []float64) {
	limit, end := peers[0].rawGossip(len(peers) - 1)
	defer end()
	return peers[0].inTurns(n, func(i int) float64 { return spread(peers, i) }, limit)
}

// spread writes a listing on the first peer and returns the milliseconds until all other peers show it.
func spread(peers []*peer, i int) float64 {
	began := time.Now()
	id := peers[0].does(market.AddListing{ListingFields: draft(i)})
	for _, p := range peers[1:] {
		p.await(func(v view.View) bool { return v.State.Listings.Has(id) })
	}
	return millis(began)
}

// burst measures W3: four writers write as fast as they can, until the other node has everything. Each writer waits
// for its fsync, which the raw stream does not. For a fair comparison, burst also reports a baseline that waits, and
// a run with 64 writers, who share most fsyncs.
func (b *bench) burst() {
	n := b.size(2000)
	var few, many, raw, waiting []float64
	for range b.runs {
		peers := b.group(2)
		by := func(writers int) float64 {
			had, began := peers[1].view().State.Listings.Len(), time.Now()
			write(peers[0], n, writers)
			peers[1].await(func(v view.View) bool { return v.State.Listings.Len() == had+n })
			return seconds(began)
		}
		few, raw = append(few, by(4)), append(raw, peers[0].rawCatchUp(b.home(), n))
		many, waiting = append(many, by(64)), append(waiting, peers[0].rawBurst(b.home(), n, 4))
		closeAll(peers)
	}
	b.print("W3", n, "s", few, raw)
	b.print("W3 against writers who wait", n, "s", few, waiting)
	b.print("W3 by 64 writers", n, "s", many, raw)
}

// difference measures W4: two nodes that share 10,000 listings each write ten more while offline, and then reconnect.
func (b *bench) difference() {
	const each = 10
	n := cmp.Or(b.held, b.size(10000))
	peers := b.group(2)
	defer closeAll(peers)
	b.fill(peers[0], n-b.held)
	awaitSame(peers)
	var took, kilobytes, raw []float64
	for range 3 * b.runs { // cheap, so repeat more often
		for _, p := range peers {
			p.net.Stop()
			write(p, each, 1)
		}
		peers[0].online()
		peers[1].plug()
		began := time.Now()
		peers[1].start()
		check(peers[1].net.Connect(b.ctx, peers[0].net.Addrs()[0]))
		raw = append(raw, millis(began)) // the baseline is the time to connect
		awaitSame(peers)
		took = append(took, millis(began))
		kilobytes = append(kilobytes, float64(peers[1].net.Sent.Load()+peers[1].net.Received.Load())/1000)
	}
	b.print("W4", n, "ms", took, raw)
	b.print("W4 wire", n, "kB", kilobytes, nil)
}

// fill creates n listings with few commands.
func (b *bench) fill(p *peer, n int) {
	const together = 1000
	for from := 0; from < n; from += together {
		p.does(drafts{from, min(n, from+together)})
	}
}

// drafts is a command that creates the listings numbered from to to-1.
type drafts struct{ from, to int }

func (d drafts) Records(a *command.Author) (all []command.Unsigned, err error) {
	for i := d.from; i < d.to; i++ {
		one, err := market.AddListing{ListingFields: draft(i)}.Records(a)
		if err != nil {
			return nil, err
		}
		all = append(all, one...)
	}
	return all, nil
}

// start measures W5, the time from process start to the first page of listings.
func (b *bench) start() {
	n := cmp.Or(b.held, b.size(10000))
	a := b.found()
	b.fill(a, n-b.held)
	a.close()
	b.starts("W5", n, a.dir)
}

func (b *bench) starts(work string, n int, dir string) {
	var took, memory, raw []float64
	for range 3 * b.runs { // cheap, so repeat more often
		began := time.Now()
		var peak float64
		b.child(&peak, "read", dir)
		took, memory = append(took, millis(began)), append(memory, peak)
		began = time.Now()
		b.child(&peak, "open", dir)
		raw = append(raw, millis(began))
	}
	b.print(work, n, "ms", took, raw)
	b.print(work+" memory", n, "MB", memory, nil)
}

// fanOut measures W6, the time until a write has reached all of eight nodes.
func (b *bench) fanOut() {
	const nodes = 8
	n := b.size(200)
	var p50, p99, burst, wire, raw50, raw99 []float64
	for range b.runs {
		peers := b.group(nodes)
		took, raw := spreads(peers, n)
		sent := loopback()
		for i := range n {
			spread(peers, i)
		}
		wire = append(wire, (loopback()-sent)/1000/float64(n))
		began := time.Now()
		write(peers[0], n, 4)
		for _, p := range peers[1:] {
			p.await(func(v view.View) bool { return v.State.Listings.Len() == b.held+3*n })
		}
		burst = append(burst, seconds(began))
		closeAll(peers)
		p50, p99 = append(p50, quantile(took, .5)), append(p99, quantile(took, .99))
		raw50, raw99 = append(raw50, quantile(raw, .5)), append(raw99, quantile(raw, .99))
	}
	b.print("W6 p50", n, "ms", p50, raw50)
	b.print("W6 p99", n, "ms", p99, raw99)
	b.print("W6 burst", n, "s", burst, nil)
	b.print("W6 wire an item", n, "kB", wire, nil)
}

// committed measures the commit latency of an operation with four tellers (validators).
func (b *bench) committed() {
	const tellers = 4
	n := b.size(100)
	peers := b.group(tellers)
	defer closeAll(peers)
	b.seat(peers)
	hop, end := peers[0].rawGossip(1)
	defer end()
	took, raw := peers[0].inTurns(n, func(i int) float64 {
		began := time.Now()
		id := peers[i%tellers].does(decide.OpenProposal{Title: fmt.Sprint("Proposal ", i)})
		peers[0].await(func(v view.View) bool { _, ok := v.State.Committed.Proposals.Proposals.Get(id); return ok })
		return millis(began)
	}, hop)
	b.print("act to minuted p50, 4 tellers", n, "ms", took, []float64{5 * median(raw)}) // five hops
	b.print("act to minuted p99, 4 tellers", n, "ms", []float64{quantile(took, .99)}, nil)
}

// page measures listing and searching all listings through the local API, including JSON encoding.
func (b *bench) page() {
	n := b.size(10000)
	a := b.found()
	defer a.close()
	b.fill(a, n)
	client := api.Direct(allapi.New(a.node, words.English, api.Process{}))
	var all, one []float64
	for i := range 20 {
		all = append(all, b.list(client, ""))
		one = append(one, b.list(client, strconv.Itoa((777+i)%n)))
	}
	b.print("list of all listings", n, "ms", all, nil)
	b.print("search", n, "ms", one, nil)
}

// list fetches all listings that match search, page by page as the CLI does, and returns the milliseconds taken.
func (b *bench) list(client *api.Client, search string) float64 {
	began := time.Now()
	for q := (marketapi.ListingsRequest{Search: search, Page: api.Page{Limit: api.MaxPageSize}}); ; {
		out, err := api.Call(b.ctx, client, marketapi.ListingsRoute, q)
		check(err)
		if len(out.Listings) == 0 {
			check(fmt.Errorf("nothing found"))
		}
		if q.After = out.Next; q.After == "" {
			return millis(began)
		}
	}
}

// answers measures the first page of each main query in a large co-op, through the local API and including JSON.
func (b *bench) answers() {
	proposals := b.size(1000)
	listings := b.size(10000)
	list := b.size(100000)
	a := b.found()
	defer a.close()
	limit := a.does(decide.OpenProposal{Title: "Credit", Effects: []string{"credit-limit:Ana,100000 hour"}})
	a.does(decide.Vote{Proposal: limit.String(), Option: "yes"})
	b.fill(a, listings)
	writers(list, func(int) { a.does(payments.Pay{Who: "treasury", Amount: "0.01"}) })
	writers(proposals, func(i int) { a.does(decide.OpenProposal{Title: fmt.Sprint("Proposal ", i)}) })
	client := api.Direct(allapi.New(a.node, words.English, api.Process{}))
	answers(b, client, "status", list, allapi.StatusRoute, allapi.StatusRequest{})
	answers(b, client, "proposals", proposals, decideapi.ProposalsRoute, decideapi.ProposalsRequest{})
	answers(b, client, "listings", listings, marketapi.ListingsRoute, marketapi.ListingsRequest{})
	answers(b, client, "payments", list, booksapi.PaymentsRoute, booksapi.PaymentsRequest{})
	b.print("answer status after a record", list, "ms",
		timeQuery(b, client, allapi.StatusRoute, allapi.StatusRequest{}, func() {
			a.does(payments.Pay{Who: "treasury", Amount: "0.01"})
		}), nil)
	b.window(a, list)
}

// writers calls do count times, concurrently enough that many writes share each fsync.
func writers(count int, do func(int)) {
	const writers = 64
	var all sync.WaitGroup
	for w := range writers {
		all.Go(func() {
			for i := w; i < count; i += writers {
				do(i)
			}
		})
	}
	all.Wait()
}

// answers prints the median latency of a query.
func answers[Q, A any](b *bench, client *api.Client, name string, n int, r api.Route[Q, A], q Q) {
	b.print("answer "+name, n, "ms", timeQuery(b, client, r, q, func() {}), nil)
}

// timeQuery runs a query 20 times, calling before ahead of each, and returns the latencies in milliseconds.
func timeQuery[Q, A any](b *bench, client *api.Client, r api.Route[Q, A], q Q, before func()) (took []float64) {
	for range 20 {
		before()
		began := time.Now()
		_, err := api.Call(b.ctx, client, r, q)
		check(err)
		took = append(took, millis(began))
	}
	return took
}

// child runs this program as a child process for one measurement and decodes its JSON output into out.
func (b *bench) child(out any, args ...string) {
	program, err := os.Executable()
	check(err)
	args = append([]string{"-profiles", profiles, "-sync", disk.slower.String()}, args...)
	c := exec.CommandContext(b.ctx, program, args...)
	c.Stderr = os.Stderr
	answer, err := c.Output()
	check(err)
	check(json.Unmarshal(answer, out))
}

// caughtUp is the report of a newcomer's process.
type caughtUp struct {
	First, All   float64 // seconds
	Bytes, Syncs int64
	Peak, Own    float64 // megabytes of memory
}

// child is the entry point of a child process, which is measured as a whole.
func child(args []string) error {
	ctx := context.Background()
	switch args[0] {
	case "open":
		if err := rawOpen(args[1]); err != nil {
			return err
		}
		return json.NewEncoder(os.Stdout).Encode(peakMemory())
	case "read":
		p, err := openPeer(args[1])
		if err != nil {
			return err
		}
		p.online()
		client := api.Direct(allapi.New(p.node, words.English, api.Process{}))
		if page, err := api.Call(ctx, client, marketapi.ListingsRoute,
			marketapi.ListingsRequest{}); len(page.Listings) == 0 {
			return fmt.Errorf("there are no listings: %w", err)
		}
		p.close()
		return json.NewEncoder(os.Stdout).Encode(peakMemory())
	case "idle":
		return json.NewEncoder(os.Stdout).Encode(rest(args[1], args[2], args[3]))
	case "town":
		return json.NewEncoder(os.Stdout).Encode(visit(ctx, args[1]))
	case "join":
		return joinAndTell(ctx, args[1], args[2], args[3], args[4])
	}
	return fmt.Errorf("unknown work %q", args[0])
}

func joinAndTell(ctx context.Context, dir, code, name, count string) error {
	want, err := strconv.Atoi(count)
	if err != nil {
		return err
	}
	p := joiner(dir, code, name)
	began, most := time.Now(), watchOwnMemory()
	p.online()
	var out caughtUp
	p.await(func(v view.View) bool {
		if out.First == 0 && v.State != nil && v.State.Records > 1 {
			out.First = seconds(began)
		}
		return v.Joined && v.Me.ID != (record.ID{}) && v.State.Listings.Len() >= want
	})
	out.All, out.Bytes = seconds(began), p.net.Received.Load()
	p.close()
	out.Peak, out.Own, out.Syncs = peakMemory(), most(), disk.syncs.Load()
	return json.NewEncoder(os.Stdout).Encode(out)
}

// peakMemory returns this process's peak resident memory in megabytes, or 0 if the system does not report it. The
// figure from wait4 would be wrong, because it starts at the parent's size.
func peakMemory() float64 { return counter("/proc/self/status", "VmHWM:") / 1024 }

func quietLog() *slog.Logger { return slog.New(slog.NewTextHandler(io.Discard, nil)) }

// diskUse returns the disk space that the files under dir occupy, in megabytes.
func diskUse(dir string) float64 {
	var used int64
	check(filepath.Walk(dir, func(_ string, info os.FileInfo, err error) error {
		if err == nil {
			used += usage.Disk(info)
		}
		return err
	}))
	return float64(used) / 1e6
}
