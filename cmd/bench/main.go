// Command bench measures a node as its members meet it: real nodes with real
// stores, over libp2p on loopback. It prints one JSON line a measurement, the
// median of some runs, and beside it what the same machine can do at most in
// the same run: the raw stream, gossip or fsync without a co-op on top. The
// ratio of the two says more than either, because machines differ.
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
	"syscall"
	"time"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/sync/flood"
	"coop/ui/api"
	"coop/ui/words"
)

// result is one line.
type result struct {
	Work  string  `json:"work"`
	N     int     `json:"n,omitempty"`
	Held  int     `json:"held,omitempty"` // records that were there before, where a work is done at several such sizes
	Value float64 `json:"value"`
	Unit  string  `json:"unit"`
	Raw   float64 `json:"raw,omitempty"` // what is possible at most, in the same unit
	Ratio float64 `json:"ratio,omitempty"`
	Slow  bool    `json:"slow_disk,omitempty"`
	Runs  int     `json:"runs"`
}

// bench is where homes are, and how often and how much to measure.
type bench struct {
	ctx     context.Context
	dir     string
	runs    int
	small   bool
	nth     int
	held    int // see result
	results []result
	printed []string // the names of the lines of the work that is on
}

// work is something a node does that is measured, and the lines that come of it.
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
	{"W3", (*bench).burst, []string{"W3", "W3 against writers who wait", "W3 by 64 writers"}},
	{"W4", (*bench).difference, []string{"W4", "W4 wire"}},
	starting,
	{"W6", (*bench).fanOut, []string{"W6 p50", "W6 p99", "W6 burst", "W6 wire an item"}},
	{"minuted", (*bench).minuted, []string{"act to minuted p50, 4 tellers", "act to minuted p99, 4 tellers"}},
	{"page", (*bench).page, []string{"list of all listings", "search"}},
	{"answers", (*bench).answers, append([]string{
		"answer status", "answer proposals", "answer listings", "answer payments", "answer status after a record",
	}, pageLines()...)},
	{"idle", (*bench).idle, []string{"idle", "idle memory", "idle memory that is no file's",
		"idle disk", "idle wire a minute"}},
	{"crowd", (*bench).crowd, []string{"crowd: all have joined", "crowd: all have an item"}},
	{"terms", (*bench).terms, []string{"change of tellers, the last against the first",
		"start after changes of tellers", "start after changes of tellers memory"}},
	towns(1e3, 1e4, 1e5, 1e6),
	liars("floods", megabytes(1)),
}

// large are works too long to be in every run.
var large = []work{
	{"W5 of a million", holding(starting, 1e6).run, starting.lines},
	liars("floods 10 MB", megabytes(10)),
	liars("tiny acts", flood.Size{Records: 100000, Bytes: math.MaxInt}, tinyActs...),
}

// caughtUpLines are the lines that newcomers prints.
func caughtUpLines(name string) []string {
	return []string{name, name + " first", name + " wire a record", name + " peak memory",
		name + " most memory that is no file's", name + " disk", name + " syncs of the newcomer"}
}

// workMost is how long a work may take in small, on a slow and busy machine.
const workMost = 2 * time.Minute

func main() {
	log.SetOutput(io.Discard)
	runs := flag.Int("runs", 3, "of which the median counts")
	only := flag.String("only", "", "one work, such as W2")
	withLarge := flag.Bool("large", false, "also the works that take minutes each")
	small := flag.Bool("small", false, "every work with a few items: shows that it runs, measures nothing")
	plotTo := flag.String("plot", "", "a file for an SVG of how costs grow")
	flag.StringVar(&profiles, "profiles", "", "a folder for profiles of the processor, of allocations and of blocking")
	flag.DurationVar(&disk.slower, "sync", 0, "how much longer each sync of records takes")
	flag.Parse()
	defer profile(cmp.Or(flag.Arg(0), "bench"))()
	if flag.NArg() > 0 {
		check(child(flag.Args()))
		return
	}
	dir, err := os.MkdirTemp("", "bench")
	check(err)
	defer os.RemoveAll(dir)
	check(os.Setenv("XDG_RUNTIME_DIR", dir)) // what homes keep in memory goes too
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
}

// measure does a work. One that prints other lines than it should, or in small takes
// too long, ends the program: a measurement that is missing must not go unseen.
func (b *bench) measure(w work) {
	if b.small {
		late := time.AfterFunc(workMost, func() { check(fmt.Errorf("%s took more than %s", w.name, workMost)) })
		defer late.Stop()
	}
	b.printed = nil
	w.run(b)
	if !slices.Equal(b.printed, w.lines) {
		check(fmt.Errorf("%s printed %q, not %q", w.name, b.printed, w.lines))
	}
}

// size is how many items a work has that measures n.
func (b *bench) size(n int) int {
	if b.small {
		return max(n/500, 4)
	}
	if disk.slower > 0 {
		return max(n/20, 10)
	}
	return n
}

// check ends the program: there is nothing to go on with.
func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// home returns a new folder.
func (b *bench) home() string {
	b.nth++
	return filepath.Join(b.dir, strconv.Itoa(b.nth))
}

// print prints the medians of what was measured. Without raw, or without a
// measure of it, there is no ratio.
func (b *bench) print(work string, n int, unit string, values, raw []float64) {
	r := result{Work: work, N: n, Held: b.held, Unit: unit, Value: round(median(values)), Runs: len(values),
		Slow: disk.slower > 0}
	if b.held > 0 && !strings.HasPrefix(work, "town") {
		r.Work = grownLine(work)
	}
	if m := median(raw); m > 0 {
		r.Raw, r.Ratio = round(m), round(median(values)/m)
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

// round keeps three digits.
func round(v float64) float64 {
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', 3, 64), 64)
	return v
}

func seconds(since time.Time) float64 { return time.Since(since).Seconds() }
func millis(since time.Time) float64  { return 1000 * seconds(since) }

// draft is a listing of about 400 bytes as a record.
func draft(i int) wish.Listing {
	kind, title, category, price, place := "offer", fmt.Sprintf("Brown bread number %d", i), "Bakery", "2.20 hour",
		"House 3"
	text := "Sourdough of wheat and rye, baked on Fridays in the oven of the house. " +
		"Tell me until Thursday how many you want, and fetch them from the kitchen."
	return wish.Listing{Kind: &kind, Title: &title, Category: &category, Text: &text, Price: &price, Place: &place}
}

// write makes n listings, each with a write of its own, by so many writers at
// once, and returns how long each took, in milliseconds, of the first writer.
func write(p *peer, count, writers int) (took []float64) {
	var all sync.WaitGroup
	for w := range writers {
		all.Go(func() {
			for i := w; i < count; i += writers {
				began := time.Now()
				p.does(wish.AddListing{Listing: draft(i)})
				if w == 0 {
					took = append(took, millis(began))
				}
			}
		})
	}
	all.Wait()
	return took
}

// catchUp is W1: a newcomer receives what somebody wrote alone.
func (b *bench) catchUp(n int) {
	a := b.found()
	defer a.close()
	if b.held == 0 {
		write(a, n, 1)
	}
	n = cmp.Or(b.held, n)
	b.newcomers("W1", n, a, n)
}

// appends measures what one own write takes, and whether that grows with what is
// held.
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

// newcomers lets empty nodes, each a process of its own, join a node and hold so
// many listings, and prints what that took.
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

// proposals is W1 with acts: proposals with a text, and a vote on each.
func (b *bench) proposals() {
	n := b.size(1000)
	a := b.found()
	defer a.close()
	began := time.Now()
	for i := range n {
		id := a.does(wish.OpenProposal{Title: fmt.Sprint("Proposal ", i), Text: "Shall we buy flour together?"})
		a.does(wish.Vote{Proposal: id.String(), Option: "yes", Reason: "It is cheaper"})
	}
	b.print("proposal and vote", n, "ms", []float64{millis(began) / float64(n)}, nil)
	b.newcomers("W1 proposals", n, a, 0)
}

// live is W2: from the write at one node until another shows it.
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

// spreads is spread for n listings, in turns with the raw limit.
func spreads(peers []*peer, n int) (took, raw []float64) {
	limit, end := peers[0].rawGossip(len(peers) - 1)
	defer end()
	return peers[0].inTurns(n, func(i int) float64 { return spread(peers, i) }, limit)
}

// spread writes a listing at the first peer and returns after how many
// milliseconds all the others show it.
func spread(peers []*peer, i int) float64 {
	began := time.Now()
	id := peers[0].does(wish.AddListing{Listing: draft(i)})
	for _, p := range peers[1:] {
		p.await(func(v desk.Desk) bool { return v.State.Listings.Has(id) })
	}
	return millis(began)
}

// burst is W3: as fast as four people can, until the other has all. Each waits until theirs is durable, which the raw
// stream does not: so they are also held against a limit that does, and so many write that few wait for a sync.
func (b *bench) burst() {
	n := b.size(2000)
	var few, many, raw, waiting []float64
	for range b.runs {
		peers := b.group(2)
		by := func(writers int) float64 {
			had, began := peers[1].view().State.Listings.Len(), time.Now()
			write(peers[0], n, writers)
			peers[1].await(func(v desk.Desk) bool { return v.State.Listings.Len() == had+n })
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

// difference is W4: two nodes that hold 10,000 listings write ten each, apart,
// and meet.
func (b *bench) difference() {
	const each = 10
	n := cmp.Or(b.held, b.size(10000))
	peers := b.group(2)
	defer closeAll(peers)
	b.fill(peers[0], n-b.held)
	same(peers)
	var took, kilobytes, raw []float64
	for range 3 * b.runs { // each takes no time
		for _, p := range peers {
			p.net.Stop()
			write(p, each, 1)
		}
		peers[0].online()
		peers[1].plug()
		began := time.Now()
		peers[1].start()
		check(peers[1].net.Dial(b.ctx, peers[0].net.Addrs()[0]))
		raw = append(raw, millis(began)) // connected: no node can be faster
		same(peers)
		took = append(took, millis(began))
		kilobytes = append(kilobytes, float64(peers[1].net.Sent.Load()+peers[1].net.Received.Load())/1000)
	}
	b.print("W4", n, "ms", took, raw)
	b.print("W4 wire", n, "kB", kilobytes, nil)
}

// fill makes n listings with few writes.
func (b *bench) fill(p *peer, n int) {
	const together = 1000
	for from := 0; from < n; from += together {
		p.does(drafts{from, min(n, from+together)})
	}
}

// drafts is the wish for those from one number up to before another.
type drafts struct{ from, to int }

func (d drafts) Statements(a *wish.Author) (all []wish.Statement, err error) {
	for i := d.from; i < d.to; i++ {
		one, err := wish.AddListing{Listing: draft(i)}.Statements(a)
		if err != nil {
			return nil, err
		}
		all = append(all, one...)
	}
	return all, nil
}

// start is W5: from the start of a process until it shows the first page.
func (b *bench) start() {
	n := cmp.Or(b.held, b.size(10000))
	a := b.found()
	b.fill(a, n-b.held)
	a.close()
	b.starts("W5", n, a.dir)
}

func (b *bench) starts(work string, n int, dir string) {
	var took, memory, raw []float64
	for range 3 * b.runs { // each takes no time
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

// fanOut is W6: eight nodes, until all have what one writes.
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
			p.await(func(v desk.Desk) bool { return v.State.Listings.Len() == b.held+3*n })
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

// minuted measures from an act until it is in the minutes, with four tellers.
func (b *bench) minuted() {
	const tellers = 4
	n := b.size(100)
	peers := b.group(tellers)
	defer closeAll(peers)
	b.seat(peers)
	hop, end := peers[0].rawGossip(1)
	defer end()
	took, raw := peers[0].inTurns(n, func(i int) float64 {
		began := time.Now()
		id := peers[i%tellers].does(wish.OpenProposal{Title: fmt.Sprint("Proposal ", i)})
		peers[0].await(func(v desk.Desk) bool { _, ok := v.State.Minuted.Proposals.Proposals.Get(id); return ok })
		return millis(began)
	}, hop)
	b.print("act to minuted p50, 4 tellers", n, "ms", took, []float64{5 * median(raw)}) // five hops
	b.print("act to minuted p99, 4 tellers", n, "ms", []float64{quantile(took, .99)}, nil)
}

// page measures what the list of all listings and a search in it take, with the
// JSON of the local interface.
func (b *bench) page() {
	n := b.size(10000)
	a := b.found()
	defer a.close()
	b.fill(a, n)
	client := api.Direct(api.New(a.node, words.English, api.Process{}))
	var all, one []float64
	for i := range 20 {
		all = append(all, b.list(client, ""))
		one = append(one, b.list(client, strconv.Itoa((777+i)%n)))
	}
	b.print("list of all listings", n, "ms", all, nil)
	b.print("search", n, "ms", one, nil)
}

// list asks for all listings that a search finds, page by page as the terminal does, and
// returns how many milliseconds that took.
func (b *bench) list(client *api.Client, search string) float64 {
	began := time.Now()
	for q := (api.ListingsQ{Search: search, Page: api.Page{Limit: api.PageMost}}); ; {
		out, err := api.Ask(b.ctx, client, api.ListingsR, q)
		check(err)
		if len(out.Listings) == 0 {
			check(fmt.Errorf("nothing found"))
		}
		if q.After = out.Next; q.After == "" {
			return millis(began)
		}
	}
}

// answers measures what the first page of each subject takes in a co-op that holds much, with the
// JSON of the local interface.
func (b *bench) answers() {
	proposals, listings, payments := b.size(1000), b.size(10000), b.size(100000)
	a := b.found()
	defer a.close()
	limit := a.does(wish.OpenProposal{Title: "Credit", Effects: []string{"credit-limit:Ana,100000 hour"}})
	a.does(wish.Vote{Proposal: limit.String(), Option: "yes"})
	b.fill(a, listings)
	writers(payments, func(int) { a.does(wish.Pay{Who: "treasury", Amount: "0.01"}) })
	writers(proposals, func(i int) { a.does(wish.OpenProposal{Title: fmt.Sprint("Proposal ", i)}) })
	client := api.Direct(api.New(a.node, words.English, api.Process{}))
	answers(b, client, "status", payments, api.StatusR, api.StatusQ{})
	answers(b, client, "proposals", proposals, api.ProposalsR, api.ProposalsQ{})
	answers(b, client, "listings", listings, api.ListingsR, api.ListingsQ{})
	answers(b, client, "payments", payments, api.PaymentsR, api.PaymentsQ{})
	b.print("answer status after a record", payments, "ms", asked(b, client, api.StatusR, api.StatusQ{}, func() {
		a.does(wish.Pay{Who: "treasury", Amount: "0.01"})
	}), nil)
	b.window(a, payments)
}

// writers does something count times, by so many at once that a sync of the disk serves many.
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

// answers asks a question again and again.
func answers[Q, A any](b *bench, client *api.Client, name string, n int, r api.Route[Q, A], q Q) {
	b.print("answer "+name, n, "ms", asked(b, client, r, q, func() {}), nil)
}

// asked returns what a question takes, in milliseconds, each time after something else was done.
func asked[Q, A any](b *bench, client *api.Client, r api.Route[Q, A], q Q, before func()) (took []float64) {
	for range 20 {
		before()
		began := time.Now()
		_, err := api.Ask(b.ctx, client, r, q)
		check(err)
		took = append(took, millis(began))
	}
	return took
}

// child runs this program for one measurement and fills out with what it tells.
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

// caughtUp is what a newcomer's process tells.
type caughtUp struct {
	First, All   float64 // seconds
	Bytes, Syncs int64
	Peak, Own    float64 // megabytes of memory
}

// child is what a process does that is measured as a whole.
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
		client := api.Direct(api.New(p.node, words.English, api.Process{}))
		if page, err := api.Ask(ctx, client, api.ListingsR, api.ListingsQ{}); len(page.Listings) == 0 {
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
	p.await(func(v desk.Desk) bool {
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

// peakMemory returns the megabytes this process held at most, 0 where the system
// does not tell. (What wait4 tells begins with what the parent held.)
func peakMemory() float64 { return counter("/proc/self/status", "VmHWM:") / 1024 }

func quietLog() *slog.Logger { return slog.New(slog.NewTextHandler(io.Discard, nil)) }

// diskUse returns the megabytes that the files of a home take.
func diskUse(dir string) float64 {
	var blocks int64
	check(filepath.Walk(dir, func(_ string, info os.FileInfo, err error) error {
		if err == nil {
			if stat, ok := info.Sys().(*syscall.Stat_t); ok {
				blocks += stat.Blocks
			}
		}
		return err
	}))
	return float64(blocks*512) / 1e6
}
