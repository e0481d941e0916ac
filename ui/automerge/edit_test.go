//go:build cgo

package automerge

import (
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/automerge/automerge-go"

	"coop/crdt/document"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/node/live"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/automerge/engine"
)

var barn = decide.DraftProposal{Title: "Barn", Text: "We 🌾 buy the old barn for 12 euro a month. Keys are at the shop."}

// barnWith returns the text of barn after replacements.
func barnWith(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(barn.Text) }

func TestEditIsSignedOnTheVersionThatTheAppSaw(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r, bo, id := newRig(t, ana).serve(), rest[0], ana.Does(barn)
	a, watcher := r.open(drafts, id), r.open(drafts, id)
	a.replace("old", "red")
	awaitDraft(t, bo, id, barnWith("old", "red"))

	a.disconnect()
	a.replace("12", "15")
	rewrite(bo, id, "12", "18")
	watcher.await("18 euro")
	a.connect()
	a.await(`"value":"15"`, `"value":"18"`, `"problems":[]`)
	eventually(t, func() any { return ask(bo, decideapi.DraftRoute, id).Text }, " / ")
	merged := mergedText(ana, id)
	a.await(textIs(merged))
	watcher.await(textIs(merged))

	a.replace(regexp.MustCompile(`for \d+`).FindString(merged), "for 60")
	a.await(`"conflicts":[]`)
	awaitDraft(t, bo, id, barnWith("old", "red", "12", "60"))
}

// Automerge puts Bo's words before the app's, and Coop puts them behind.
func TestBackspaceCountsWhereTheCopyHasAnotherOrder(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r, bo := newRig(t, ana).serve(), rest[0]
	id := ana.Does(decide.DraftProposal{Title: "Barn", Text: "Notes\nWe buy "})
	a, watcher := r.open(drafts, id), r.open(drafts, id)
	a.disconnect()
	awaitDraft(t, bo, id, "Notes\nWe buy ")
	rewrite(bo, id, "Notes", "All the minutes")
	watcher.await("All the minutes")
	rewrite(bo, id, "buy ", "buy something longer ")
	watcher.await("longer")
	watcher.disconnect()

	a.splice(len("Notes\nWe buy "), 0, "xqz ")
	must(a.doc.Merge(watcher.doc))
	a.replace("xqz", "xz")
	rewrite(bo, id, "We", "Now We")
	watcher.connect()
	watcher.await("Now")
	a.connect()
	awaitDraft(t, bo, id, "All the minutes\nNow We buy xz something longer ")
}

func TestKeysAreSignedAsTheyWereTyped(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	id := r.Does(decide.DraftProposal{Title: "Beans", Text: "🌾 banana banana"})
	a := r.open(drafts, id)
	a.splice(4, 0, "na") // which a comparison of strings would put later, and into a whole word
	awaitDraft(t, r.House, id, "🌾 bananana banana")
	ops := nodetest.Ask(r.House, func(v *view.View) []document.Op {
		return must(document.DecodeEdit(v.Load(v.Coop.Library().History(id)[1]).Body)).Ops
	})
	if want := []document.Op{document.Splice("text", 4, 0, "na")}; !slices.Equal(ops, want) {
		t.Errorf("the record has %+v, want %+v", ops, want)
	}
}

func TestAppAndTabShareUnsignedTyping(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	r.step.Store(0)
	id := r.Does(decide.DraftProposal{Title: "Notes", Text: "ab"})
	a, tab := r.open(drafts, id), live.NewClient()
	must(tab.Open(t.Context(), r.Node.Writing, id))
	synced := func() any { must(tab.Sync(t.Context(), r.Node.Writing)); return tab.Text() }
	a.splice(1, 0, "x")
	eventually(t, synced, "axb")
	check(tab.Type(live.Splice{At: 3, Text: "y"}))
	synced()
	a.await(textIs("axby"))
	r.bridge.Close()
	awaitDraft(t, r.House, id, "axby")
}

func TestTwoAppsOnOneDeviceKeepBothWordings(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	id := r.Does(barn)
	a, b := r.open(drafts, id), r.open(drafts, id)
	b.disconnect()
	a.replace("12", "15")
	b.replace("12", "18")
	awaitDraft(t, r.House, id, barnWith("12", "15"))
	b.connect()
	a.await(textIs(barnWith("12", "15 / 18")), codeOverlap)
	b.await(textIs(barnWith("12", "15 / 18")))
}

func TestTypingIsSignedInBatches(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	r.step.Store(0)
	id, began := r.Does(barn), time.Now()
	a, watcher := r.open(drafts, id), r.open(drafts, id)
	typed := "shop"
	for _, key := range "front" {
		a.replace(typed, typed+string(key))
		typed += string(key)
		watcher.await(typed)
	}
	r.bridge.Close()
	awaitDraft(t, r.House, id, barnWith("shop", "shopfront"))
	if n, most := countEdits(r.House, id), 1+int(time.Since(began)/signInterval); n > most {
		t.Errorf("there are %d edits, want at most %d", n, most)
	}
}

func TestFieldsAreSignedAtOnceAndThenInBatches(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	r.step.Store(0)
	id := r.Does(barn)
	a, watcher := r.open(drafts, id), r.open(drafts, id)
	title := func() any { return ask(r.House, decideapi.DraftRoute, id).Title }
	a.set("S", "title")
	eventually(t, title, `"S"`)
	for _, typed := range []string{"Sh", "She", "Shed"} {
		a.set(typed, "title")
		watcher.await(jsonOf(typed))
	}
	r.bridge.Close()
	if n := countEdits(r.House, id); n != 2 || title() != "Shed" {
		t.Errorf("%d edits give %q, want 2 and Shed", n, title())
	}
}

func TestAssigningAWholeTextKeepsWhatOthersWrote(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	id := r.Does(barn)
	a := r.open(drafts, id)
	for _, step := range []struct {
		assigned            any
		from, to, afterBoth string
	}{
		{automerge.NewText(barnWith("old", "red")), "12", "15", barnWith("old", "red", "12", "15")},
		{barnWith("old", "new", "12", "15"), "shop", "mill", barnWith("old", "new", "12", "15", "shop", "mill")},
	} {
		a.disconnect()
		a.set(step.assigned, "text")
		rewrite(r.House, id, step.from, step.to)
		a.connect()
		awaitDraft(t, r.House, id, step.afterBoth)
		a.await(textIs(step.afterBoth), ask(r.House, decideapi.DraftRoute, id).Version[0].String(), `"problems":[]`)
	}
}

func TestTextThatIsTooLongIsUndoneAndExplained(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	id := r.Does(barn)
	a := r.open(drafts, id)
	a.set(strings.Repeat("x", proposal.MaxTextLen+1), "text")
	a.await(textIs(barn.Text), "field/too-long")
	a.replace("old", "red")
	awaitDraft(t, r.House, id, barnWith("old", "red"))
}

// Two apps and a member each type on a line of their own, letter by letter, so the result is known.
func TestRandomTypingIsNeitherLostNorDoubled(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	lines, random := []string{"First: a", "Second: b", "Third: c"}, rand.New(rand.NewPCG(1, 2))
	whole := func() string { return strings.Join(lines, ".\n") + "." }
	r, id := newRig(t, ana).serve(), ana.Does(decide.DraftProposal{Title: "Notes", Text: whole()})
	nodetest.AwaitSame(ana, rest[0])
	r.step.Store(int64(signInterval / 6))
	apps := []*app{r.open(drafts, id), r.open(drafts, id)}
	for range 120 {
		i := random.IntN(len(lines))
		was := lines[i]
		if lines[i] += []string{"x", "y", " z", " 🐝", "é", " 7"}[random.IntN(6)]; i == len(apps) {
			rewrite(rest[0], id, was, lines[i])
			continue
		}
		apps[i].replace(was, lines[i])
		if n := random.IntN(10); n == 0 {
			apps[i].disconnect()
		} else if n < 3 {
			apps[i].connect()
		}
		time.Sleep(5 * time.Millisecond)
	}
	apps[0].connect()
	apps[1].connect()
	awaitDraft(t, rest[0], id, whole())
	for _, a := range apps {
		a.await(textIs(whole()), `"problems":[]`, `"conflicts":[]`)
	}
}

func TestCrashNeitherLosesNorRepeatsAnEdit(t *testing.T) {
	t.Parallel()
	accept := func(b *Bridge, c *docCopy) {
		must(b.sign(c.journal, func(q engine.Request) (engine.Reply, error) { return b.call(c, q) }, nil))
	}
	for name, last := range map[string]func(*Bridge, *docCopy){
		"after receiving": func(*Bridge, *docCopy) {},
		"while writing": func(b *Bridge, c *docCopy) {
			name := string(c.key) + logSuffix
			check(b.store.writeFile(name, append(must(b.store.readFile(name)), encodeFrame([]byte("torn"), false)[:10]...)))
		},
		"before signing the title": func(b *Bridge, c *docCopy) {
			runs := must(b.call(c, engine.Request{Op: engine.Runs, Settled: c.journal.Settled})).Runs
			var p plan
			check(b.read(func(pr *api.Presenter) error { p = makePlan(pr, c.key, runs); return nil }))
			p.latest = nil // which stops it after it has stored the intent
			_, _ = b.execute(c.journal, p)
		},
		"after signing the title": accept,
		"before pushing the text": func(b *Bridge, c *docCopy) {
			accept(b, c)
			j := c.journal
			j.Writer = live.NewClient()
			must(j.Writer.Open(t.Context(), b.cfg.Node.Writing, c.key.id()))
			check(j.Writer.Type(live.Splice{At: utf8.RuneCountInString(j.Writer.Text()) - 1, Text: "s"}))
			j.Untyped = nil
			check(j.save())
		},
		"after pushing the text": func(b *Bridge, c *docCopy) {
			accept(b, c)
			check(b.exchange(c))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t, alone(t)).serve()
			id := r.Does(barn)
			a, k := r.open(drafts, id), keyOf(drafts, id.String())
			r.hold(k)
			a.change(func() {
				replaceIn(a.doc, "shop", "shops")
				check(a.doc.Path("title").Set("Shed"))
			})
			r.awaitUnsettled(k)
			a.disconnect()
			title, edits := "Shed", 3
			r.crash(func(b *Bridge) {
				last(b, b.copies[k])
				if name == "after signing the title" { // a repeat would undo this
					title, edits = "Hut", 4
					r.Does(decide.CorrectTitle{Proposal: id.String(), Title: title})
				}
				rewrite(r.House, id, "12", "15")
			})
			r.step.Store(int64(minRest))
			want := barnWith("shop", "shops", "12", "15")
			awaitDraft(t, r.House, id, want)
			a.connect()
			a.await(textIs(want), `"title":`+jsonOf(title), `"problems":[]`)
			r.bridge.Close()
			if n := countEdits(r.House, id); n != edits {
				t.Errorf("there are %d edits, want %d", n, edits)
			}
		})
	}
}

func TestEditsWaitWhileTheKeysAreLocked(t *testing.T) {
	tier.Long(t)
	r := newRig(t, alone(t)).serve()
	id := r.Does(barn)
	a := r.open(drafts, id)
	const passphrase = "eleven geese cross the yard"
	check(r.KeyLock.Protect(keys.GuardPassphrase, passphrase, ""))
	check(r.KeyLock.Lock())
	a.replace("old", "red")
	a.await(keys.Locked, "red barn")
	awaitDraft(t, r.House, id, barn.Text)
	check(r.KeyLock.Unlock(passphrase))
	a.await(`"waiting":null`)
	awaitDraft(t, r.House, id, barnWith("old", "red"))
}

func TestEditsToALostCopyAreRefusedVisibly(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	id := r.Does(barn)
	base := r.bridge.store.path(string(keyOf(drafts, id.String())))
	for lost, lose := range map[string]func(older []byte){
		"the folder":      func([]byte) { check(os.RemoveAll(r.dir())) },
		"the copy":        func([]byte) { check(os.Remove(base + logSuffix)); check(os.Remove(base + journalSuffix)) },
		"the last change": func(older []byte) { check(os.WriteFile(base+logSuffix, older, 0o600)) },
	} {
		a := r.open(drafts, id)
		older := must(os.ReadFile(base + logSuffix))
		a.set("blue", "colour")
		a.await("automerge/read-only")
		r.restart(func() { lose(older) })
		a.replace("old", "red")
		a.connect()
		a.await("automerge/closed", "red barn")
		fresh := r.open(drafts, id)
		if fresh.await(textIs(barn.Text)); fresh.id == a.id || countEdits(r.House, id) != 0 {
			t.Errorf("without %s, the old URL is still in use", lost)
		}
	}
}
