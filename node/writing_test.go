package node_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/keys"
	"coop/node/live"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
)

// An editor is a client of a house's live session.
type editor struct {
	*live.Client
	t   *testing.T
	h   *nodetest.House
	doc record.ID
}

func openEditor(t *testing.T, h *nodetest.House, doc record.ID) editor {
	e := editor{live.NewClient(), t, h, doc}
	e.Watch = true
	e.reopen()
	return e
}

func (e editor) reopen() {
	e.t.Helper()
	if _, err := e.Open(e.t.Context(), e.h.Writing, e.doc); err != nil {
		e.t.Fatal(err)
	}
}

func (e editor) try(splices ...live.Splice) (live.Update, error) {
	if err := e.Type(splices...); err != nil {
		e.t.Fatal(err)
	}
	return e.Sync(e.t.Context(), e.h.Writing)
}

func (e editor) types(splices ...live.Splice) live.Update {
	e.t.Helper()
	u, err := e.try(splices...)
	if err != nil {
		e.t.Fatal(err)
	}
	return u
}

func (e editor) await(what string, is func(live.Update) bool) {
	e.t.Helper()
	for deadline := time.Now().Add(time.Minute); !is(e.types()); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			e.t.Fatalf("%s never came: the text is %q", what, e.Text())
		}
	}
}

func wantSigned(t *testing.T, h *nodetest.House, draft record.ID, want string) {
	t.Helper()
	got := nodetest.Ask(h, func(v *view.View) string {
		text, _ := v.State.Texts.Get(draft)
		return text.Text
	})
	if got != want {
		t.Fatalf("%s has signed %q, want %q", h.Name, got, want)
	}
}

func TestTypingIsSignedByItselfAndSaysWhomItReached(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	draft := ana.Does(decide.DraftProposal{Title: "Flour", Text: "Buy flour."})
	nodetest.AwaitSame(ana, others[0])
	here, there := openEditor(t, ana, draft), openEditor(t, others[0], draft)
	if u := here.types(live.Splice{At: 4, Text: "rye "}); !u.Status.Unsigned && !here.Saved() {
		t.Error("unsaved typing is not shown as such")
	}
	there.await("Ana's word", func(u live.Update) bool {
		return len(u.Changes) > 0 && u.Changes[0].By[0].Name == "Ana" && there.Text() == "Buy rye flour."
	})
	here.await("the delivery", func(u live.Update) bool {
		reached := u.Status.Reached
		return here.Saved() && u.Status.Delivery == "reached" && len(reached) == 1 && reached[0].Name == "Bo"
	})
}

func TestFormSavedDuringTypingMisplacesNothing(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	draft := ana.Does(decide.DraftProposal{Title: "Fee", Text: "The fee is 12 euro."})
	e := openEditor(t, ana, draft)
	e.types(live.Splice{At: 12, Del: 1, Text: "5"})
	ana.Does(decide.EditText{Draft: draft.String(), Text: "New: The fee is 12 euro.", Base: []record.ID{draft}})
	wantSigned(t, ana, draft, "New: The fee is 15 euro.")
	e.types(live.Splice{At: 13, Text: "0"})
	ana.Reopen()
	wantSigned(t, ana, draft, "New: The fee is 150 euro.")
}

func TestTypingIsRecoveredOnceAfterARestart(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	draft := ana.Does(decide.DraftProposal{Title: "Flour", Text: "Buy ."})
	e := openEditor(t, ana, draft)
	e.types(live.Splice{At: 4, Text: "flo"})
	ana.Reopen() // the editor never hears that this was signed
	if err := e.Type(live.Splice{At: 7, Text: "ur"}); err != nil {
		t.Fatal(err)
	}
	again := *e.Client
	e.reopen()
	wantSigned(t, ana, draft, "Buy flour.")

	ana.Reopen()
	editor{&again, t, ana, draft}.reopen() // as if the first answer had been lost too
	wantSigned(t, ana, draft, "Buy flour.")
}

func TestLockedKeysRefuseTypingButSignWhatWasAccepted(t *testing.T) {
	const passphrase = "a long enough passphrase"
	_, ana, _ := nodetest.Willow(t, true)
	draft := ana.Does(decide.DraftProposal{Title: "Flour", Text: "."})
	if err := ana.KeyLock.Protect(keys.GuardPassphrase, passphrase, ""); err != nil {
		t.Fatal(err)
	}
	e := openEditor(t, ana, draft)
	e.types(live.Splice{Text: "Buy "})
	if err := ana.KeyLock.Lock(); err != nil {
		t.Fatal(err)
	}
	e.await("the lock", func(u live.Update) bool { return e.Saved() && nodetest.Says(u.Status.Problem, keys.Locked) })
	_, err := e.try(live.Splice{At: 4, Text: "rye"})
	nodetest.Refuse(t, err, keys.Locked)
	if err := ana.KeyLock.Unlock(passphrase); err != nil {
		t.Fatal(err)
	}
	e.types()
	if _, err := ana.Writing.Flush(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	wantSigned(t, ana, draft, "Buy rye.")
}

func TestPasteOfSeveralRecordsIsSignedWhole(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	draft := ana.Does(decide.DraftProposal{Title: "Handbook", Text: "ab"})
	e := openEditor(t, ana, draft)
	paste := strings.Repeat("Grüße 🙂\n", 30_000)
	e.types(live.Splice{At: 2, Text: "c"}, live.Splice{At: 1, Text: paste})
	_, err := e.try(live.Splice{Text: strings.Repeat("x", proposal.MaxTextLen/4)})
	nodetest.Refuse(t, err, "writing/paste-too-long")
	ana.Reopen()
	wantSigned(t, ana, draft, "a"+paste+"bc")
}

func TestOnlyItsOwnerWritesAListingUntilItIsErased(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	pears := ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Pears")}})
	nodetest.AwaitSame(ana, others[0])
	_, err := openEditor(t, others[0], pears).try(live.Splice{Text: "Rotten"})
	nodetest.Refuse(t, err, "field/of-another")

	e := openEditor(t, ana, pears)
	e.types(live.Splice{Text: "Ripe"})
	if _, err := ana.Writing.Flush(t.Context(), pears); err != nil {
		t.Fatal(err)
	}
	others[0].Await("the text", func(v *view.View) bool {
		l, _ := v.State.Listings.Get(pears)
		return l.Text == "Ripe"
	})
	ana.Does(market.Erase{ID: pears.String()})
	ana.Await("the erasure", func(v *view.View) bool { return !v.State.Listings.Has(pears) })
	_, err = e.Open(t.Context(), ana.Writing, pears)
	nodetest.Refuse(t, err, "document/unknown")
}

func TestSettledDraftIsVotedOnAsTheEditorShowsIt(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	draft := ana.Does(decide.DraftProposal{Title: "Flour", Text: "Buy flour."})
	nodetest.AwaitSame(ana, others[0])
	street.Part(ana)
	for h, word := range map[*nodetest.House]string{ana: "2 ", others[0]: "rye "} {
		openEditor(t, h, draft).types(live.Splice{At: 4, Text: word})
		h.Reopen()
	}
	street.Meet(ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	shown := openEditor(t, ana, draft).Text()
	ana.Refuses(decide.OpenProposal{Draft: draft.String()}, "draft/apart")
	version, err := ana.Writing.Settle(t.Context(), draft, nil)
	if err != nil {
		t.Fatal(err)
	}
	id := ana.Does(decide.OpenProposal{Draft: draft.String()})
	nodetest.AwaitSame(ana, others[0])
	p, _ := others[0].See().State.Proposals.Proposals.Get(id)
	voted := nodetest.Ask(others[0], func(v *view.View) string {
		text, _ := view.TextOf(v.Coop, p)
		return text
	})
	if voted != shown || !slices.Equal(p.Version, version) {
		t.Errorf("the vote is on %q, want %q", voted, shown)
	}
}
