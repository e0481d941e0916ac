// Package timing is the benchmark of everything that only reads: pages, queries of the API and commands.
//
// [Run] builds lived-in co-ops at their usual size, and at ten times that in years, in members and in content. Its
// callers find what there is to read in the lists of routes and commands, so a new read is timed without a change here.
package timing

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/internal/lab/usage"
)

var skipped = flag.String("skip-reads", "", "a pattern for the names of the reads that BenchmarkTargetReads leaves out")

// The targets.
const (
	maxTime   = 50 * time.Millisecond // of a page or a query at the usual size, and of an everyday page at any
	maxGrowth = 12                    // of any read's time, at ten times the size

	// minBaseline is the least time from which growth is counted. A shorter one is mostly noise.
	minBaseline = 2 * time.Millisecond
)

// wholeHistory matches the reports and downloads that read the whole history. They are exempt from maxTime. A
// meeting's minutes are among them, because they give the hash of an audit file.
var wholeHistory = regexp.MustCompile(
	`^(query (ledger-file|accounts-file|bundle|evidence|meeting-evidence|meeting-minutes)\b|` +
		`page (/audit-file\?save|/books/bank\?all|/meetings/{id}/(minutes|proof)))`)

// everyday matches the pages that an ordinary member opens every week.
var everyday = regexp.MustCompile(`^page /(|news|offers|orders|orders/{id}|shop|shifts|decisions|money|` +
	`money/statement|money/pay|payments/{id}|people|messages|hours|find\?q)$`)

// A Clock times the reads in one co-op.
type Clock struct {
	b       *testing.B
	skipped *regexp.Regexp // or nil
	times   map[string]measured
	isUsual bool                // whether the co-op has the usual size
	usual   map[string]measured // the times at that size, if they are known
}

// measured has processor times of the whole process.
type measured struct{ first, least time.Duration }

// Page times a request for a page. It reports whether read succeeded; otherwise the time does not count. Of several
// reads with one name, the slowest counts.
func (c *Clock) Page(name string, read func() bool) bool { return c.time("page "+name, read) }

// Command is like [Clock.Page] for a command. Most print whole lists, so only their growth has a target.
func (c *Clock) Command(name string, read func() bool) bool { return c.time("coop "+name, read) }

func (c *Clock) time(name string, read func() bool) bool {
	const (
		minRuns  = 2 // the first may fill a cache
		maxRuns  = 3
		maxSpent = 500 * time.Millisecond // after which no third run starts
	)
	if c.skipped != nil && c.skipped.MatchString(name) {
		return false
	}
	var runs []time.Duration
	var spent time.Duration
	for len(runs) < minRuns || (len(runs) < maxRuns && spent < maxSpent) {
		before := usage.CPU()
		if !read() {
			return false
		}
		took := usage.CPU() - before
		runs = append(runs, took)
		spent += took
		missed := c.check(name, took) != nil
		if !c.isUsual && !missed { // only a baseline has to be exact
			break
		}
		if missed && len(runs) == 1 {
			runtime.GC() // a collection that earlier reads began would count towards every run
		}
	}
	known := c.times[name]
	c.times[name] = measured{max(known.first, runs[0]), max(known.least, slices.Min(runs))}
	return true
}

// Run calls timeAll with the treasurer's node in each co-op, and fails the benchmark for each read that misses a
// target. With -v, it prints all times.
func Run(b *testing.B, timeAll func(*testing.B, *nodetest.House, *Clock)) {
	for _, kind := range kinds {
		var usual map[string]measured
		for _, scale := range scales {
			b.Run(kind.name+"-"+scale.name, func(b *testing.B) {
				house := open(b, kind, scale)
				c := &Clock{b: b, times: map[string]measured{}, isUsual: scale.isUsual(), usual: usual}
				if *skipped != "" {
					c.skipped = regexp.MustCompile(*skipped)
				}
				runtime.GC()
				for b.Loop() {
					timeAll(b, house, c)
				}
				if scale.isUsual() {
					usual = c.times
				}
				c.report()
			})
		}
	}
}

func (c *Clock) report() {
	slowestFirst := slices.SortedFunc(maps.Keys(c.times), func(a, b string) int {
		return cmp.Compare(c.times[b].least, c.times[a].least)
	})
	var misses []string
	for _, name := range slowestFirst {
		took := c.times[name]
		if testing.Verbose() {
			fmt.Printf("%8.1f ms, at first %8.1f ms  %s\n", milliseconds(took.least), milliseconds(took.first), name)
		}
		if err := c.check(name, took.least); err != nil {
			misses = append(misses, err.Error())
		}
	}
	c.b.ReportMetric(float64(len(c.times)), "reads")
	if len(misses) > 0 {
		fmt.Println(strings.Join(misses, "\n")) // a benchmark's own log is cut after ten lines
	}
	target.AtMost(c.b, float64(len(misses)), "misses", 0)
}

// check compares the time of a read with its targets.
func (c *Clock) check(name string, took time.Duration) error {
	mustBeQuick := !strings.HasPrefix(name, "coop ") && !wholeHistory.MatchString(name)
	if (c.isUsual && mustBeQuick) || everyday.MatchString(name) {
		if err := target.Check("the time in ms of "+name, milliseconds(took), 0, milliseconds(maxTime)); err != nil {
			return err
		}
	}
	usual := c.usual[name].least
	if usual == 0 {
		return nil
	}
	return target.Check("the growth of "+name, float64(took)/float64(max(usual, minBaseline)), 0, maxGrowth)
}

func milliseconds(d time.Duration) float64 { return 1000 * d.Seconds() }
