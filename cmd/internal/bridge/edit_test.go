//go:build cgo

package bridge

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"coop/cmd/internal/bridge/engine"
	"coop/internal/tier"
	"coop/node/keys"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
)

var barn = wish.DraftProposal{Title: "Barn", Text: "We 🌾 buy the old barn for 12 euro a month. Keys are at the shop."}

// barnWith returns the text of barn after replacements.
func barnWith(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(barn.Text) }

func TestEditIsSignedOnTheVersionThatTheAppSaw(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r, bo, id := newRig(t, ana).serve(), rest[0], ana.Does(barn)
	a := r.open(drafts, id)
	r.step.Store(0)
	a.replace("old", "red")
	awaitDraft(t, ana, id, barnWith("old", "red"))
	nodetest.AwaitSame(ana, bo)

	a.replace("12", "15")
	r.awaitUnsettled(keyOf(drafts, id.String()))
	rewrite(bo, id, "12", "18")
	a.await(`"name":"Bo"`)
	a.replace("shop", "mill") // on a later version, but signed together with the number
	r.step.Store(int64(signInterval))
	a.await(`"value":"15"`, `"value":"18"`, `"problems":[]`)
	eventually(t, func() any { return ask(bo, api.DraftR, id) }, "mill")
	text := ask(bo, api.DraftR, id).Text
	a.await(textIs(text))

	conflict := text[strings.Index(text, "1"):][:len("15 / 18")]
	a.replace(conflict, "16")
	a.await(`"conflicts":[]`)
	awaitDraft(t, bo, id, barnWith("old", "red", "12", "16", "shop", "mill"))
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

func TestTypingIsSignedAtOnceAndThenInBatches(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r, id := newRig(t, ana).serve(), ana.Does(barn)
	r.step.Store(0)
	a := r.open(drafts, id)
	a.replace("shop", "shopf")
	awaitDraft(t, ana, id, barnWith("shop", "shopf"))
	nodetest.AwaitSame(ana, rest[0])
	a.replace("shopf", "shopfr")
	rewrite(rest[0], id, "old", "red")
	a.await("red barn")
	a.replace("shopfr", "shopfront")
	r.open(drafts, id).await("shopfront")
	if n := countEdits(ana, id); n != 2 {
		t.Errorf("there are %d edits before the interval has passed, want 2", n)
	}
	r.bridge.Close()
	awaitDraft(t, ana, id, barnWith("shop", "shopfront", "old", "red"))
	if n := countEdits(ana, id); n != 3 {
		t.Errorf("there are %d edits, want 3", n)
	}
}

// Two apps and a member each type on a line of their own, letter by letter, so the result is known.
func TestRandomTypingIsNeitherLostNorDoubled(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	lines, random := []string{"First: a", "Second: b", "Third: c"}, rand.New(rand.NewPCG(1, 2))
	whole := func() string { return strings.Join(lines, ".\n") + "." }
	r, id := newRig(t, ana).serve(), ana.Does(wish.DraftProposal{Title: "Notes", Text: whole()})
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
	for name, last := range map[string]func(*Bridge, *docCopy){
		"after receiving": func(*Bridge, *docCopy) {},
		"while writing": func(b *Bridge, c *docCopy) {
			name := string(c.key) + logSuffix
			check(b.store.writeFile(name, append(must(b.store.readFile(name)), encodeFrame([]byte("torn"), false)[:10]...)))
		},
		"before signing": func(b *Bridge, c *docCopy) {
			runs := must(b.call(c, engine.Request{Op: engine.Runs})).Runs
			var p plan
			check(b.read(func(v *api.View) error { p = makePlan(v, c.key, runs); return nil }))
			p.latest = nil // which stops it after it has stored the intent
			_, _ = b.execute(c.journal, p)
		},
		"after signing": func(b *Bridge, c *docCopy) {
			must(b.sign(c.journal, func(q engine.Request) (engine.Reply, error) { return b.call(c, q) }, nil))
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t, alone(t)).serve()
			r.step.Store(0)
			id := r.Does(barn)
			a, k := r.open(drafts, id), keyOf(drafts, id.String())
			a.replace("old", "red")
			awaitDraft(t, r.House, id, barnWith("old", "red"))
			a.await(ask(r.House, api.DraftR, id).Version[0].String())
			a.replace("Keys", "Two keys")
			r.awaitUnsettled(k)
			a.disconnect()
			from, to, want := "12", "15", barnWith("old", "red", "Keys", "Two keys", "12", "15")
			if name == "after signing" { // a repeat would bring the word back
				from, to, want = "Two", "Ten", barnWith("old", "red", "Keys", "Ten keys")
			}
			r.crash(func(b *Bridge) {
				last(b, b.copies[k])
				rewrite(r.House, id, from, to)
			})
			awaitDraft(t, r.House, id, want)
			a.connect()
			if a.await(textIs(want), `"problems":[]`); countEdits(r.House, id) != 3 {
				t.Errorf("there are %d edits, want 3", countEdits(r.House, id))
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
	check(r.Latch.Protect(keys.GuardPassphrase, passphrase, ""))
	check(r.Latch.Lock())
	a.replace("old", "red")
	a.await(keys.Locked, "red barn")
	awaitDraft(t, r.House, id, barn.Text)
	check(r.Latch.Unlock(passphrase))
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
