package main_test

import (
	"compress/gzip"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/andybalholm/brotli"

	"coop/cmd/phone/site"
	"coop/internal/target"
	"coop/node/wish"
	"coop/ui/api"
)

var (
	weeks  = flag.Int("weeks", 3*52, "the age of the benchmarks' food co-op")
	starts = flag.Int("starts", 15, "how often the benchmark beside release 0.7 starts each app")
	quick  = flag.Bool("quick", false, "let the benchmark beside release 0.7 use the builds that compile fastest")
)

// Release 0.7 is the baseline for the phone's start.
const (
	baselineCommit = "1453f42a"
	baselineRules  = 6
)

// maxDownloadMB is the target for the whole app, compressed with Brotli.
const maxDownloadMB = 10.4

// lookTime is how long a member looks at a page. A browser stores compiled code meanwhile.
const lookTime = 5 * time.Second

// BenchmarkTargetPhoneStart compares the app with that of release 0.7, on two phones in the same food co-op. Only one
// browser runs at a time, and they take turns. Metrics that end in -x are ratios to that release.
func BenchmarkTargetPhoneStart(b *testing.B) {
	b.ReportMetric(0, "ns/op")
	shop := newShopWithRules(b, baselineRules)
	effort := site.Smallest
	maxDownload := maxDownloadMB
	if *quick {
		maxDownload = target.None // such a build has no Brotli
		effort = site.Fastest
	}
	program, err := appProgram()
	check(b, err)
	files, err := site.Assemble(moduleRoot, "test", program, effort)
	check(b, err)
	oldFiles := releasedApp(b, baselineCommit, effort)
	download, oldDownload := float64(files.DownloadBytes(true)), float64(oldFiles.DownloadBytes(true))
	target.AtMost(b, download/1e6, "download-MB", maxDownload)
	b.ReportMetric(float64(files.DownloadBytes(false))/1e6, "download-gzip-MB")
	target.AtMost(b, (download-editorBytes(b, effort))/oldDownload, "download-without-editor-x", 1.05)

	open, _ := addWeeklyOrders(shop, *weeks)
	old, oldJoining := joinAndClose(b, shop, oldFiles, "Cy")
	bo, joining := joinAndClose(b, shop, files, "Bo")
	b.ReportMetric(oldJoining.seconds, "old-join-s")
	b.ReportMetric(joining.seconds, "join-s")
	target.AtMost(b, joining.seconds/oldJoining.seconds, "join-x", 1.05)
	b.ReportMetric(joining.cpuSeconds/oldJoining.cpuSeconds, "join-cpu-x")
	target.AtMost(b, joining.megabytes, "join-MB", maxMemoryMB)
	b.ReportMetric(joining.megabytes/oldJoining.megabytes, "join-memory-x")

	var oldStarts, newStarts []startSample
	for range *starts {
		oldStarts = append(oldStarts, observeStart(old))
		newStarts = append(newStarts, observeStart(bo))
	}
	b.Logf("the starts of the baseline: %+v\nthose of the app: %+v", oldStarts, newStarts)
	before, now := medianStart(oldStarts), medianStart(newStarts)
	b.ReportMetric(before.seconds, "old-page-s")
	b.ReportMetric(now.usefulSeconds, "useful-s")
	target.AtMost(b, now.usefulSeconds/before.seconds, "useful-x", 0.3)
	b.ReportMetric(now.seconds, "page-s")
	target.AtMost(b, now.seconds/before.seconds, "page-x", 0.85)
	b.ReportMetric(now.cpuSeconds/before.cpuSeconds, "page-cpu-x")
	target.AtMost(b, now.megabytes, "page-MB", maxMemoryMB)
	b.ReportMetric(now.megabytes/before.megabytes, "page-memory-x")

	bo.setWiFi(false)
	bo.setInternet(false)
	bo.start()
	medians(b, "save", *starts, func(i int) sample {
		bo.restart()
		bo.visit("/orders/" + open.String() + "?view=all")
		bo.fill(`[name^="n:"]`, fmt.Sprint(1+i))
		s := observe(bo, func() { bo.press("Save basket") })
		if !strings.Contains(bo.text(), "saved on this phone") {
			b.Fatalf("the basket was not saved during the node's check:\n%s", bo.text())
		}
		return s
	})
}

// joinAndClose joins with a version of the app, and gives the newcomer money for a basket. It returns the cost of
// joining, and the phone after one more start.
func joinAndClose(b *testing.B, shop *shop, files site.Files, name string) (*phone, sample) {
	host := newAppHostWith(b, files)
	host.change(func() { host.intercept = declareEncoding })
	p := newPhone(b, host)
	p.launch(shop.invite(api.InviteQ{Uses: 1}))
	p.fill("[name=as]", name)
	joining := observe(p, func() {
		p.tap("Ask to join")
		p.awaitTrue("the navigation", `!!page.querySelector('#nav')`)
	})
	gift := shop.do(wish.Pay{Who: name, Amount: "100 euro"})
	p.awaitSame(shop)
	_, err := p.client().Do(b.Context(), wish.Accept{Payment: gift.ID.String()})
	check(b, err)
	p.awaitSame(shop)
	time.Sleep(lookTime)
	observeStart(p)
	return p, joining
}

// A startSample is the cost of a start until the first working page.
type startSample struct {
	sample
	usefulSeconds float64 // until the copy of Home or that page is on the screen
}

// observeStart starts the browser, opens the app, and closes the browser again.
func observeStart(p *phone) (s startSample) {
	p.kill()
	p.start()
	s.sample = observe(p, func() {
		const working = `(document.body.dataset.state === 'running' && !!page.querySelector('#nav'))`
		began := time.Now()
		p.open(p.appURL)
		p.awaitTrue("something useful", `!!`+preview+` || `+working)
		s.usefulSeconds = time.Since(began).Seconds()
		p.awaitTrue("the first page", working)
	})
	time.Sleep(lookTime)
	p.kill()
	return s
}

func medianStart(all []startSample) (m startSample) {
	median := func(of func(startSample) float64) float64 {
		var values []float64
		for _, s := range all {
			values = append(values, of(s))
		}
		slices.Sort(values)
		return values[len(values)/2]
	}
	m.usefulSeconds = median(func(s startSample) float64 { return s.usefulSeconds })
	m.seconds = median(func(s startSample) float64 { return s.seconds })
	m.cpuSeconds = median(func(s startSample) float64 { return s.cpuSeconds })
	m.megabytes = median(func(s startSample) float64 { return s.megabytes })
	return m
}

// editorBytes returns the compressed size of the editor's scripts, which release 0.7 did not have.
func editorBytes(b *testing.B, effort site.Effort) float64 {
	var compressed strings.Builder
	var w io.WriteCloser = brotli.NewWriterLevel(&compressed, brotli.BestCompression)
	if effort == site.Fastest {
		w, _ = gzip.NewWriterLevel(&compressed, gzip.BestSpeed) // the level is valid
	}
	for _, pattern := range []string{"codemirror.*", "editor/*"} {
		names, _ := filepath.Glob(filepath.Join(moduleRoot, "ui/web/internal/kit/static", pattern))
		if len(names) == 0 {
			b.Fatalf("no file of the editor matches %s", pattern)
		}
		for _, name := range names {
			content, err := os.ReadFile(name)
			check(b, err)
			_, err = w.Write(content)
			check(b, err)
		}
	}
	check(b, w.Close())
	return float64(compressed.Len())
}
