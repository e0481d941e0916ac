package live_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"coop/node/live"
)

// await lets a little time pass until the tab shows what is wanted.
func (b *tab) await(what string, is func(people []live.Presence) bool) {
	b.w.t.Helper()
	for deadline := time.Now().Add(30 * time.Second); !is(b.sync().last.People); {
		if time.Now().After(deadline) {
			b.w.t.Fatalf("%s never came: %+v", what, b.last.People)
		}
		b.w.wait(time.Millisecond)
		time.Sleep(time.Millisecond)
	}
}

func (b *tab) awaitWords(caret int, words ...live.Splice) {
	b.w.t.Helper()
	b.await("the preview", func(people []live.Presence) bool {
		return len(people) == 1 && people[0].Caret == caret && slices.Equal(people[0].Words, words)
	})
}

func (b *tab) pushCaret() {
	check(b.w.t, b.hub.Push(b.w.t.Context(), b.client.Writer, live.Push{Rev: b.sync().last.Rev, Caret: &b.caret}))
}

func TestWordsArePreviewedUntilTheyAreText(t *testing.T) {
	w := newWorld(t, 3, "Roof.\nBins.\n")
	ana, bo, chiara := w.devices[0].open(), w.devices[1].open(), w.devices[2]
	bo.splice(0, 0, "1. ").sync()
	ana.splice(11, 0, "\n").splice(12, 0, "Cellar").pushCaret()
	w.linked = true
	w.wait(time.Second)
	bo.awaitWords(14, live.Splice{At: 14, Text: "\nCellar"})
	if name := bo.last.People[0].Person.Name; name != "Ana" {
		t.Errorf("the caret is named %q", name)
	}
	bo.checkText("1. Roof.\nBins.\n")

	w.wait(5 * time.Second) // Ana has signed, but her record is slower than her next preview
	bo.awaitWords(14, live.Splice{At: 14, Text: "\nCellar"})
	w.sync()
	bo.awaitWords(21)
	bo.checkText("1. Roof.\nBins.\nCellar\n")

	bo.await("both greetings to Chiara", func([]live.Presence) (greeted bool) {
		chiara.pass(func() { greeted = len(chiara.received) >= 2 })
		return greeted
	})
	chiara.pass(func() {
		if bytes.Contains(bytes.Join(chiara.received, nil), []byte("Cellar")) {
			t.Errorf("a device that does not have the draft open got %q, want only greetings", chiara.received)
		}
	})
	ana.client.Close(ana.hub)
	bo.await("the goodbye", func(people []live.Presence) bool { return len(people) == 0 })
}

func TestRecordThatIsHeldBackStaysAPreview(t *testing.T) {
	w := newWorld(t, 2, "Buy flour.\n")
	w.linked = true
	ana, bo := w.devices[0].open(), w.devices[1].open()
	bo.splice(10, 0, " Soon").sync()
	ana.splice(4, 0, "rye ").sync()
	_, err := ana.hub.Flush(t.Context(), w.doc)
	check(t, err)
	w.sync()
	w.wait(200 * time.Millisecond)
	bo.awaitWords(-1, live.Splice{At: 4, Text: "rye "})
	bo.checkText("Buy flour. Soon\n")
}

func FuzzPreviewChangesNoText(f *testing.F) {
	const text = "Buy flour.\n"
	w := newWorld(f, 2, text)
	w.linked = true
	ana, bo := w.devices[0].open(), w.devices[1].open()
	ana.splice(4, 5, "rye").pushCaret()
	bo.awaitWords(4, live.Splice{At: 4, Del: 5, Text: "rye"})
	bo.pass(func() {
		for _, preview := range bo.received {
			f.Add(preview)
		}
	})
	f.Fuzz(func(t *testing.T, preview []byte) {
		w := newWorld(t, 2, text)
		bo := w.devices[1].open()
		bo.pass(func() { w.linked = true })
		_, _ = bo.hub.Receive(t.Context(), 0, preview)
		bo.checkText(text)
		for _, p := range bo.last.People {
			for _, words := range append(p.Words, live.Splice{At: max(p.Caret, 0)}) {
				if words.At < 0 || words.Del < 0 || words.At+words.Del > len(text) {
					t.Errorf("%+v is outside the text", words)
				}
			}
		}
	})
}
