package web_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/record"
	"coop/internal/lab/browse"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node/live"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// timeKeys collects in window.took, for each key, the milliseconds that the browser works until it has painted the
// character. The idle wait for the display's next frame is left out.
const timeKeys = `(window.took = []), addEventListener('keydown', key => {
	const afterTask = () => new Promise(done => {
		const {port1, port2} = new MessageChannel()
		port1.onmessage = () => done(performance.now())
		port2.postMessage(null)
	})
	const frame = new Promise(done => addEventListener('input', () => {
		const handled = afterTask()
		requestAnimationFrame(async () => {
			const began = performance.now(), painted = await afterTask()
			done(Math.min(await handled, began) - key.timeStamp + painted - began)
		})
	}, {once: true, capture: true}))
	frame.then(milliseconds => took.push(milliseconds))
}, true)`

// BenchmarkTargetKeystroke measures how soon a key shows in a text of 20,000 characters and 3,000 records (target
// one frame at 60 Hz for the median), while the editor stores, sends and has the node sign the typing.
func BenchmarkTargetKeystroke(b *testing.B) {
	const records, characters = 3000, 20_000
	h := nodetest.Found(b, nodetest.NewStreet(), "Ana")
	draft := h.Does(decide.DraftProposal{Title: "Minutes", Text: "Begin\n"})
	writeInRecords(b, h, draft, records, characters)
	ana := webtest.OpenEditor(b, webtest.Chromium(b), h, draft.String())
	ana.AwaitTrue(browse.SelectInEditor(strings.Repeat("word ", 3), ""))
	ana.Evaluate(timeKeys)
	for b.Loop() {
		for _, key := range strings.Repeat("we agreed to fix the roof ", 8) {
			ana.Do(chromedp.KeyEvent(string(key)))
			time.Sleep(100 * time.Millisecond)
		}
	}
	ana.AwaitTrue(browse.EditorSaved)
	took := webtest.Evaluate[[]float64](b, ana.Ctx, "took")
	slices.Sort(took)
	target.AtMost(b, took[len(took)/2], "median-ms", 17)
	b.ReportMetric(took[len(took)*95/100], "p95-ms")
}

// writeInRecords appends paragraphs to a draft, a few characters in each record.
func writeInRecords(b *testing.B, h *nodetest.House, draft record.ID, records, characters int) {
	text := strings.Repeat(strings.Repeat("word ", 79)+"end.\n", characters/400)
	writer := live.NewClient()
	if _, err := writer.Open(b.Context(), h.Writing, draft); err != nil {
		b.Fatal(err)
	}
	defer writer.Close(h.Writing)
	for i := range records {
		more := text[i*len(text)/records : (i+1)*len(text)/records]
		err := writer.Type(live.Splice{At: len(writer.Text()), Text: more})
		if err == nil {
			_, err = writer.Sync(b.Context(), h.Writing)
		}
		if err == nil {
			_, err = h.Writing.Flush(b.Context(), draft)
		}
		if err != nil {
			b.Fatal(err)
		}
	}
}
