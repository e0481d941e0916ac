package live_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/live"
)

// writeAtOnce has two people make a splice each, sign it and then exchange their records.
func writeAtOnce(t *testing.T, text string, a, b live.Splice) (w *world, ana, bo *tab) {
	w = newWorld(t, 2, text)
	ana = w.devices[0].open().splice(a.At, a.Del, a.Text).sync()
	bo = w.devices[1].open().splice(b.At, b.Del, b.Text).sync()
	w.wait(5 * time.Second)
	w.sync()
	w.wait(10 * time.Second)
	return w, ana.sync(), bo.sync()
}

func changeFeeAtOnce(t *testing.T) (w *world, ana, bo *tab) {
	return writeAtOnce(t, "Pay 12 euro.", live.Splice{At: 5, Del: 1, Text: "5"}, live.Splice{At: 5, Del: 1, Text: "8"})
}

func (b *tab) choose(wording string) {
	b.w.t.Helper()
	u := b.sync().last
	choice := live.Choice{Rev: u.Rev, From: u.Clashes[0].From, To: u.Clashes[0].To, Text: wording}
	check(b.w.t, b.hub.Choose(b.w.t.Context(), b.client.Writer, choice))
}

func (b *tab) checkClashes(want ...string) {
	b.w.t.Helper()
	if got := b.clashes(); !slices.Equal(got, want) {
		b.w.t.Fatalf("the wordings in %q are %q, want %q", string(b.text), got, want)
	}
}

func TestClashIsMarkedUntilSomeoneChooses(t *testing.T) {
	w, ana, bo := changeFeeAtOnce(t)
	bo.checkClashes("15 (Ana)", "18 (Bo)")
	_, err := ana.hub.Settle(t.Context(), w.doc, nil)
	checkRefused(t, err, "writing/clash")

	ana.splice(0, 0, "🙂 ").choose("18")
	w.sync()
	bo.checkText("🙂 Pay 18 euro.")
	bo.checkClashes()
	if got := bo.read(); got != "🙂 Pay 18 euro." {
		t.Errorf("readers see %q", got)
	}
}

func TestTwoChoicesAtOnceClashAgain(t *testing.T) {
	w, ana, bo := changeFeeAtOnce(t)
	ana.choose("18")
	bo.choose("15")
	w.sync()
	ana.checkClashes("15 (Bo)", "18 (Ana)")
}

func TestSameCorrectionTwiceIsOfferedOnce(t *testing.T) {
	missing := live.Splice{At: 11, Text: "l"}
	_, ana, _ := writeAtOnce(t, "Ask the mil now.", missing, missing)
	ana.checkText("Ask the milll now.")
	ana.checkClashes("mill")
	ana.choose("mill")
	ana.checkText("Ask the mill now.")
	ana.checkClashes()
}

func TestRecordWaitsWhileItsLineHasUnsignedWords(t *testing.T) {
	w := newWorld(t, 2, "Pay 12 euro.\nRoof.\n")
	ana, bo := w.devices[0].open(), w.devices[1].open()
	ana.splice(18, 0, " Now.").sync()
	w.wait(5 * time.Second)
	bo.splice(5, 1, "8").sync()
	w.sync()
	bo.checkText("Pay 18 euro.\nRoof. Now.\n")
	if by := bo.last.Changes[0].By[0].Name; by != "Ana" {
		t.Errorf("the other line is credited to %q", by)
	}

	ana.splice(5, 1, "5").sync()
	_, err := ana.hub.Flush(t.Context(), w.doc)
	check(t, err)
	w.sync()
	bo.checkText("Pay 18 euro.\nRoof. Now.\n")
	w.wait(5 * time.Second) // Bo's digit is signed, and he may go on
	bo.splice(6, 0, "0").sync()
	w.wait(11 * time.Second)
	bo.checkClashes("15 (Ana)", "180 (Bo)")
}

func TestSettleAcceptsHarmlessMarks(t *testing.T) {
	w, ana, bo := writeAtOnce(t, "Buy flour.", live.Splice{At: 4, Text: "2 "}, live.Splice{At: 4, Text: "rye "})
	ana.checkClashes()
	shown, seen := string(ana.text), ana.last.Version
	if ana.read() == shown {
		t.Fatalf("readers see no mark in %q", shown)
	}
	bo.attested = true
	for name, version := range map[string][]record.ID{"signed": seen, "outdated": {w.doc}} {
		got, err := bo.hub.Settle(t.Context(), w.doc, version)
		if err != nil || !slices.Equal(got, version) || bo.read() == shown {
			t.Errorf("the %s version was settled: %v", name, err)
		}
	}
	version, err := ana.hub.Settle(t.Context(), w.doc, seen)
	check(t, err)
	w.sync()
	if bo.read() != shown || bo.merged() != shown || !slices.Equal(version, bo.library.Version(w.doc)) {
		t.Errorf("readers see %q and editors %q, want %q", bo.read(), bo.merged(), shown)
	}
}

// Whatever concurrent edits leave, choosing at each clash and settling gives readers the editor's text.
func TestEveryMergeCanBeSettled(t *testing.T) {
	for seed := range uint64(300) {
		rng := rand.New(rand.NewPCG(seed, 2))
		w := newWorld(t, 3, "Pay 12 or 34 euro.\nAsk the mill.\n")
		for range 1 + rng.IntN(3) {
			for _, d := range w.devices {
				b := d.open()
				at := rng.IntN(len(b.text) + 1)
				words := []string{"5", "7 ", " old", "x", "\n", ".", "oat "}[rng.IntN(7)]
				b.splice(at, rng.IntN(min(4, len(b.text)-at)+1), words).sync().client.Close(d.hub)
			}
			w.sync()
		}
		ana := w.devices[0].open()
		var err error
		for range 20 {
			if clashes := ana.sync().last.Clashes; len(clashes) > 0 {
				ana.choose(clashes[0].Wordings[0].Text)
			} else if _, err = ana.hub.Settle(t.Context(), w.doc, nil); err == nil {
				break
			}
		}
		if shown := string(ana.sync().text); err != nil || ana.read() != shown {
			t.Errorf("seed %d: readers see %q, the editor %q: %v", seed, ana.read(), shown, err)
		}
	}
}

func TestStaleRepeatedAndLatePushesChangeNothing(t *testing.T) {
	w := newWorld(t, 1, "ab")
	d := w.devices[0]
	writer, u, err := d.hub.Open(t.Context(), w.doc, "first tab", nil)
	check(t, err)
	push := live.Push{Rev: u.Rev, Seq: 1, Splices: []live.Splice{{At: 1, Text: "x"}}}
	check(t, d.hub.Push(t.Context(), writer, push))
	check(t, d.hub.Push(t.Context(), writer, push))
	push.Seq = 2
	checkRefused(t, d.hub.Push(t.Context(), writer, push), live.Stale)
	push.Rev++
	for _, bad := range []live.Splice{{At: -1}, {At: 4, Text: "y"}, {At: 2, Del: 2}, {Del: -1}, {Text: "\xff"}} {
		p := live.Push{Rev: push.Rev, Seq: 2, Splices: []live.Splice{{Text: ""}, bad}}
		checkRefused(t, d.hub.Push(t.Context(), writer, p), "writing/bad-splice")
	}
	_, _, err = d.hub.Open(t.Context(), w.doc, "first tab", nil)
	check(t, err)
	checkRefused(t, d.hub.Push(t.Context(), writer, push), live.Closed)
	d.open().checkText("axb")
}

func TestTypingThatWasSignedJustBeforeACrashIsNotRepeated(t *testing.T) {
	w := newWorld(t, 1, "Buy .")
	ana := w.devices[0].open().splice(4, 0, "flo").sync()
	w.wait(5 * time.Second)
	ana.kill()
	ana.splice(7, 0, "ur").reload()
	ana.checkText("Buy flour.")
	if got := ana.merged(); got != "Buy flour." || !ana.client.Saved() {
		t.Errorf("signed: %q", got)
	}
}

func TestRecoveredTypingClashesWithWhatItHadNotSeen(t *testing.T) {
	w := newWorld(t, 2, "Pay 12 euro.")
	ana := w.devices[0].open().splice(5, 1, "5").sync()
	ana.kill()
	w.devices[1].open().splice(5, 1, "8").sync()
	w.wait(5 * time.Second)
	w.sync()
	ana.checkClashes("15 (Ana)", "18 (Bo)")
}

func TestRefusedTypingStaysWithTheClient(t *testing.T) {
	w := newLimitedWorld(t, 1, "12345678", 10)
	ana := w.devices[0].open()
	checkRefused(t, ana.splice(0, 0, strings.Repeat("x", 500)).try(), "writing/paste-too-long")
	ana.show(live.Update{Changes: []live.Change{{Splices: ana.client.Discard()}}})
	checkRefused(t, ana.splice(0, 0, "ab").splice(0, 0, "c").try(), "writing/full")
	ana.show(live.Update{Changes: []live.Change{{Splices: ana.client.Discard()}}})

	ana.refusal = reason.New("keys/locked")
	checkRefused(t, ana.splice(0, 3, "").try(), "keys/locked")
	ana.refusal = nil
	ana.failure = reason.New("store/full")
	ana.sync()
	w.wait(10 * time.Second)
	if status := ana.sync().last.Status; !status.Unsigned || status.Problem == nil || ana.client.Saved() {
		t.Fatalf("the status after a failed write is %+v", status)
	}
	ana.failure = nil
	w.wait(5 * time.Second)
	if status := ana.sync().last.Status; ana.merged() != "2345678" || status.Unsigned || status.Problem != nil {
		t.Errorf("signed %q, with the status %+v", ana.merged(), status)
	}
}

func TestTwoPeopleMayFillTheLastRoomAtOnce(t *testing.T) {
	w := newLimitedWorld(t, 2, "a\n\n\nb", 8)
	ana := w.devices[0].open().splice(0, 0, "123").sync()
	w.wait(3 * time.Second)
	bo := w.devices[1].open().splice(5, 0, "456").sync()
	w.wait(2 * time.Second)
	w.sync()
	w.wait(5 * time.Second)
	w.sync()
	ana.checkText("123a\n\n\nb456")
	bo.sync().splice(0, 1, "").checkText("23a\n\n\nb456")
}

func TestDeviceIsWarnedBeforeItsLimit(t *testing.T) {
	w := newWorld(t, 1, "")
	ana := w.devices[0].open()
	const pasteLen = document.MaxChars / 21 // added and deleted ten times, it leaves a twentieth
	for i := range 20 {
		if warning := ana.last.Status.Warning; (warning != nil) != (i == 19) {
			t.Fatalf("after %d edits the warning is %v", i, warning)
		}
		ana.splice(0, len(ana.text), strings.Repeat("x", pasteLen-len(ana.text))).sync()
		w.wait(5 * time.Second)
		ana.sync()
	}
	checkRefused(t, ana.splice(0, 0, strings.Repeat("x", 2*pasteLen)).try(), "writing/device-limit")
}

func TestHourOfTypingIsSignedBetweenWords(t *testing.T) {
	tier.Long(t)
	w := newWorld(t, 1, "\n")
	ana := w.devices[0].open()
	rng := rand.New(rand.NewPCG(1, 3))
	for end := w.now.Add(time.Hour); w.now.Before(end); {
		for _, key := range "abcdefgh"[:1+rng.IntN(8)] + " " {
			ana.splice(ana.caret, 0, string(key)).sync()
			w.wait(time.Duration(100+rng.IntN(200)) * time.Millisecond)
			if signed := ana.merged(); signed != "\n" && !strings.HasSuffix(signed, " \n") {
				t.Fatalf("a word was torn at %q", signed[max(0, len(signed)-20):])
			}
		}
	}
	for i := 1; i < len(ana.signedAt); i++ {
		if gap := ana.signedAt[i].Sub(ana.signedAt[i-1]); gap < 4*time.Second || gap > 8300*time.Millisecond {
			t.Fatalf("records %d and %d are %v apart", i-1, i, gap)
		}
	}
	t.Logf("%d records", len(ana.signedAt))
	if n := len(ana.signedAt); n < 400 || n > 1000 {
		t.Errorf("an hour made %d records", n)
	}
}

func TestWriterThatStopsCallingIsClosed(t *testing.T) {
	w := newWorld(t, 1, "")
	ana := w.devices[0].open().splice(0, 0, "x").sync()
	w.wait(62 * time.Second)
	if !ana.hub.Idle() || ana.merged() != "x" {
		t.Errorf("the session remains, or lost the typing: %q", ana.merged())
	}
	ana.checkText("x")
}

func TestWordingsNeverContainAnOlderConflict(t *testing.T) {
	w := newWorld(t, 3, "We pay 12 euro each week.")
	write := func(device, at, del int, text string) {
		d := w.devices[device]
		d.open().splice(at, del, text).sync().client.Close(d.hub)
	}
	write(0, 7, 2, "15")
	write(1, 7, 2, "18")
	write(2, 0, 25, "")
	w.devices[0].pull(w.devices[1])
	write(0, 22, 4, "month")
	w.sync()
	w.devices[2].open().checkClashes(
		" (Chiara)", "We pay 15 euro each month. (Ana)", "We pay 18 euro each month. (Ana) (Bo)")
}

// The browser's editor lets people write on beside a clash, as long as they attach nothing to its words.
func TestClashSurvivesWritingBesideIt(t *testing.T) {
	const from, to = 4, 10
	for _, beside := range []live.Splice{
		{At: to, Text: " more"}, {At: to, Text: "."}, {At: to, Text: ", or"}, {At: to, Text: "\n"}, {At: to, Text: "🙂"},
		{At: to, Del: 5}, {At: to + 1, Del: 4, Text: "hours"},
		{At: from, Text: "about "}, {At: from, Text: "("}, {At: from, Text: "\n"}, {Del: from},
	} {
		w, ana, _ := writeAtOnce(t, "Pay 500 euro.",
			live.Splice{At: from, Del: 3, Text: "600"}, live.Splice{At: from, Del: 3, Text: "750"})
		ana.splice(beside.At, beside.Del, beside.Text).sync()
		w.wait(10 * time.Second)
		if got := ana.clashes(); len(got) != 2 {
			t.Errorf("%q has the wordings %q", string(ana.text), got)
		}
	}
}
