package live_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/target"
	"coop/node/live"
)

const motion = "The deposit is 500 euros.\nPets are allowed.\nThe board meets monthly."

func TestPasteChangesOnlyWhatDiffers(t *testing.T) {
	revised := live.Splice{Del: len(motion), Text: strings.Replace(motion, "monthly", "weekly", 1)}
	_, ana, _ := writeAtOnce(t, motion, revised, live.Splice{At: 15, Del: 3, Text: "750"})
	ana.checkText("The deposit is 750 euros.\nPets are allowed.\nThe board meets weekly.")
	ana.checkClashes()
}

func TestPasteThatWaitedClashesWithWhatItHadNotSeen(t *testing.T) {
	w := newWorld(t, 2, motion)
	ana := w.devices[0].open().splice(0, len(motion), strings.Replace(motion, "500", "600", 1))
	w.devices[1].open().splice(26, 4, "Cats").splice(15, 3, "750").sync()
	w.wait(5 * time.Second)
	w.sync()
	ana.client.Close(ana.hub)
	ana.checkClashes("600 (Ana)", "750 (Bo)")
	if !strings.HasSuffix(string(ana.text), " euros.\nCats are allowed.\nThe board meets monthly.") {
		t.Errorf("the editor shows %q", string(ana.text))
	}
}

func TestPasteThatWaitedIsNotJoinedToAnotherTabsWord(t *testing.T) {
	w := newWorld(t, 1, motion)
	first := w.devices[0].open().splice(0, len(motion), strings.Replace(motion, "500", "600", 1))
	w.devices[0].open().splice(15, 3, "750").sync()
	first.client.Close(first.hub)
	first.checkText(strings.Replace(motion, "500", "750 600", 1))
}

func TestPasteOfTheSameTextSignsNothing(t *testing.T) {
	w := newWorld(t, 1, motion)
	ana := w.devices[0].open().splice(0, len(motion), motion).sync()
	w.wait(10 * time.Second)
	if !ana.sync().client.Saved() || len(ana.signedAt) > 0 {
		t.Errorf("saved is %v after %d records", ana.client.Saved(), len(ana.signedAt))
	}
}

// scattered returns n splices that each insert a letter at a place of its own.
func scattered(n int) (all []live.Splice) {
	for i := range n {
		all = append(all, live.Splice{At: 2 * i, Text: "x"})
	}
	return all
}

// oversized returns pushes that fit a text of 200,000 characters, but would take long to apply.
func oversized() map[string][]live.Splice {
	paragraph := strings.Repeat("x", 4000)
	return map[string][]live.Splice{
		"13,000 splices":       scattered(13_000),
		"7 MB of splices":      slices.Repeat([]live.Splice{{Del: 1, Text: "x"}}, 250_000),
		"7 MB that is deleted": append(slices.Repeat([]live.Splice{{Text: paragraph}}, 1750), live.Splice{Del: 7_000_000}),
	}
}

func TestPushWithTooManySplicesIsRefused(t *testing.T) {
	text := strings.Repeat("a", 200_000)
	w := newWorld(t, 1, "")
	d := w.devices[0]
	d.open().splice(0, 0, text).sync().client.Close(d.hub)
	for name, splices := range oversized() {
		writer, u, err := d.hub.Open(t.Context(), w.doc, name, nil)
		check(t, err)
		err = d.hub.Push(t.Context(), writer, live.Push{Rev: u.Rev, Seq: 1, Splices: splices})
		checkRefused(t, err, "writing/too-many-changes")

		var keys []live.Step
		for i := range splices {
			keys = append(keys, live.Step{Seq: i + 1, Splices: splices[i : i+1]})
		}
		for _, steps := range [][]live.Step{{{Seq: 1, Splices: splices}}, keys} {
			_, _, err = d.hub.Open(t.Context(), w.doc, name, &live.Kept{Text: text, Version: u.Version, Steps: steps})
			checkRefused(t, err, "writing/too-many-changes")
		}
	}
	d.open().checkText(text)
}

func TestClientSplitsManySplicesIntoSeveralPushes(t *testing.T) {
	const n = 5000
	w := newWorld(t, 1, strings.Repeat("a", n))
	d := w.devices[0]
	app := live.NewClient()
	_, err := app.Open(t.Context(), d.hub, w.doc)
	check(t, err)
	check(t, app.Type(scattered(n)...))
	_, err = app.Sync(t.Context(), d.hub)
	check(t, err)
	w.wait(10 * time.Second)
	if d.merged() != strings.Repeat("xa", n) {
		t.Errorf("the text has %d of the %d letters", strings.Count(d.merged(), "x"), n)
	}
}

// BenchmarkTargetLargePush measures for how long one push occupies the event loop in a text of 200,000 characters: the
// slowest that is refused, and the largest that is not. The target is 1 s for both.
func BenchmarkTargetLargePush(b *testing.B) {
	for b.Loop() {
		w := newWorld(b, 1, "")
		ana := w.devices[0].open().splice(0, 0, strings.Repeat("a", 200_000)).sync()
		w.wait(10 * time.Second)
		push := func(splices []live.Splice) (time.Duration, error) {
			p := live.Push{Rev: ana.sync().last.Rev, Seq: 2, Splices: splices}
			began := time.Now()
			err := ana.hub.Push(b.Context(), ana.client.Writer, p)
			return time.Since(began), err
		}
		var refusing time.Duration
		for _, splices := range oversized() {
			took, err := push(splices)
			checkRefused(b, err, "writing/too-many-changes")
			refusing = max(refusing, took)
		}
		accepting, err := push(scattered(2048))
		check(b, err)
		target.AtMost(b, refusing.Seconds(), "s-refused", 1)
		target.AtMost(b, accepting.Seconds(), "s-accepted", 1)
	}
}
