//go:build cgo

package automerge

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/resident"
	"coop/internal/lab/target"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/ui/automerge/engine"
)

// sized returns n, or a tenth of it with -short.
func sized(n int) int {
	if testing.Short() {
		return n / 10
	}
	return n
}

// BenchmarkTargetLatency times edits from one member's stock client to another's. The targets are 0.5 s for the first
// and 9 s for a key in a word that never ends, which waits longest.
func BenchmarkTargetLatency(b *testing.B) {
	_, ana, rest := nodetest.Willow(b, true, "Bo")
	id, here, there := ana.Does(barn), newRig(b, ana), newRig(b, rest[0])
	here.realTime, there.realTime = true, true
	writer, reader := here.serve().stockClient(), there.serve().stockClient()
	from, to := here.urlOf(drafts, id), there.urlOf(drafts, id)
	writer.await(from, "barn")
	reader.await(to, "barn")
	began := time.Now()
	writer.do("replace", from, "barn", "barn door")
	reader.await(to, "barn door")
	target.AtMost(b, time.Since(began).Seconds(), "first-s", 0.5)

	writer.do("click", from, "")
	began = time.Now()
	for !strings.Contains(reader.do("get", to, "text").(string), "shop.x") && time.Since(began) < time.Minute {
		writer.do("type", "x")
		time.Sleep(100 * time.Millisecond)
	}
	target.AtMost(b, time.Since(began).Seconds(), "later-s", 9)
}

// BenchmarkTargetTyping types for an hour of the node's clock, two keys a second. The target is 1,000 records.
func BenchmarkTargetTyping(b *testing.B) {
	r := newRig(b, alone(b)).serve()
	r.step.Store(0)
	id := r.Does(decide.DraftProposal{Title: "Minutes", Text: "."})
	a, k, typed := r.open(drafts, id), keyOf(drafts, id.String()), ""
	hasArrived := func() bool {
		r.bridge.mu.Lock()
		defer r.bridge.mu.Unlock()
		w := r.bridge.copies[k].journal.Writer
		return w != nil && w.Text() == typed+"."
	}
	for i := range sized(7200) {
		letter := string("we buy flour\n"[i%13])
		typed += letter
		a.replace(".", letter+".")
		for end := time.Now().Add(time.Second); !hasArrived() && time.Now().Before(end); {
			time.Sleep(100 * time.Microsecond)
		}
		r.now.Add(int64(time.Second / 2))
		r.Sleep(time.Second / 2)
	}
	r.bridge.Close()
	awaitDraft(b, r.House, id, typed+".")
	target.AtMost(b, float64(countEdits(r.House, id)), "records", 1000)
}

// manyOffers is a command that creates listings.
type manyOffers int

func (n manyOffers) Records(a *command.Author) (all []command.Unsigned, err error) {
	for i := range int(n) {
		all = append(all, must(offer(fmt.Sprint("Bread ", i)).Records(a))...)
	}
	return all, nil
}

// BenchmarkTargetIndex has the stock client open the index of 10,000 listings for the first time. The targets are 2 s
// and 200 MB.
func BenchmarkTargetIndex(b *testing.B) {
	r := newRig(b, alone(b))
	for range 10 {
		r.Does(manyOffers(sized(1000)))
	}
	r.restart(func() { r.Close(); r.Reopen() })
	js := r.stockClient()
	debug.FreeOSMemory()
	before := must(resident.Of(os.Getpid())).Now
	began := time.Now()
	if n := len(js.do("read", r.at.Index).(engine.Fields)[listings].(engine.Fields)); n != sized(10_000) {
		b.Fatalf("the index has %d listings", n)
	}
	target.AtMost(b, time.Since(began).Seconds(), "open-s", 2)
	target.AtMost(b, (must(resident.Of(os.Getpid())).Now-before)/1e6, "node-growth-MB", 200)
	for _, list := range must(filepath.Glob("/proc/self/task/*/children")) {
		for pid := range strings.FieldsSeq(string(must(os.ReadFile(list)))) {
			unit := "client-MB"
			if strings.HasSuffix(string(must(os.ReadFile("/proc/"+pid+"/cmdline"))), "engine\x00") {
				unit = "engine-MB"
			}
			child := must(resident.Of(must(strconv.Atoi(pid))))
			b.ReportMetric(child.Peak/1e6, unit)
		}
	}
}
