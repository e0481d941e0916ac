package compat

import (
	"context"
	"html"
	"log/slog"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/live"
	"coop/internal/tier"
	"coop/node"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/p2p"
)

// releaseWithoutEditor is release 0.7, whose only editor is a form.
const releaseWithoutEditor = "1453f42"

// goOnline gives a node in this process a real network on loopback.
func goOnline(t testing.TB, n *node.Node, home *keys.Home) *p2p.Net {
	secrets := home.Secrets()
	network, err := p2p.New(context.Background(), p2p.Config{
		Seed: secrets.Transport, Secret: secrets.Network, Handler: n, Listen: []string{"127.0.0.1:0"},
		Log: slog.New(slog.DiscardHandler), Addrs: n.KnownAddrs,
	})
	check(t, err)
	t.Cleanup(network.Stop)
	check(t, n.Attach(network))
	check(t, network.Start())
	return network
}

// openHere runs the current code on a data folder of the lab, in this process.
func (l *lab) openHere(name string) (*node.Node, *p2p.Net) {
	home, err := keys.Open(l.path(name))
	check(l.t, err)
	s, err := store.Open(home.StoreDir())
	check(l.t, err)
	cfg := node.Config{Home: home, Store: s, Now: time.Now, Log: slog.New(slog.DiscardHandler)}
	copy(cfg.Seed[:], name)
	n, err := node.Open(cfg)
	check(l.t, err)
	l.t.Cleanup(func() {
		check(l.t, n.Close())
		check(l.t, s.Close())
		check(l.t, home.Close())
	})
	return n, goOnline(l.t, n, home)
}

// A liveEditor has a draft open on a node in this process.
type liveEditor struct {
	*live.Client
	t testing.TB
	n *node.Node
}

func openLive(t testing.TB, n *node.Node, draft record.ID) liveEditor {
	e := liveEditor{live.NewClient(), t, n}
	e.Watch = true
	_, err := e.Open(t.Context(), n.Writing, draft)
	check(t, err)
	return e
}

func (e liveEditor) types(splices ...live.Splice) live.Update {
	check(e.t, e.Type(splices...))
	u, err := e.Sync(e.t.Context(), e.n.Writing)
	check(e.t, err)
	return u
}

// seen returns the editor's text with the others' unsigned words.
func (e liveEditor) seen() string {
	people := e.types().People
	text := []rune(e.Text())
	for _, p := range people {
		for _, words := range slices.Backward(p.Words) {
			text = slices.Insert(text, words.At, []rune(words.Text)...)
		}
	}
	return string(text)
}

// editForm returns the fields of a draft's form, as a browser would send them.
func editForm(t testing.TB, page string) url.Values {
	form := regexp.MustCompile(`(?s)<form method="post">(.*?)<textarea[^>]* name="text"[^>]*>(.*?)</textarea>`)
	found := form.FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("no form in %s", page)
	}
	fields := url.Values{"text": {html.UnescapeString(found[2])}}
	hidden := regexp.MustCompile(`<input type="hidden" name="([^"]*)" value="([^"]*)"`)
	for _, field := range hidden.FindAllStringSubmatch(found[1][strings.LastIndex(found[1], "<form")+1:], -1) {
		fields.Set(field[1], html.UnescapeString(field[2]))
	}
	return fields
}

func TestReleaseWithoutEditorSharesALiveText(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	l := newLab(t, only(releasedProgram(t, releaseWithoutEditor)))
	l.do("bo", "found", "--name", "Willow Street", "--as", "Bo")
	l.up("bo")
	for _, name := range []string{"Ana", "Cleo"} {
		l.join(strings.ToLower(name), l.do("bo", "invite", "--quiet"), name)
	}
	draft, err := record.ParseID(l.field("id", "bo", "proposal", "draft", "--title", "Jobs", "--text", "Roof.\nBins."))
	check(t, err)
	l.settle()
	l.down("ana", "cleo")
	anaNode, anaNet := l.openHere("ana")
	cleoNode, cleoNet := l.openHere("cleo")
	for _, addr := range []string{anaNet.Addrs()[0], cleoNet.Addrs()[0]} {
		l.do("bo", "sync", addr)
	}
	check(t, anaNet.Dial(t.Context(), cleoNet.Addrs()[0]))
	sessionsOfAna := func() (all []uint64) {
		check(t, anaNode.Read(t.Context(), func(d *desk.Desk) {
			for _, p := range d.Peers {
				if p.Live && p.Agent != "" { // only Bo's program names itself
					all = append(all, uint64(p.Session))
				}
			}
		}))
		return all
	}
	l.await("Ana meets Bo", func() bool { return len(sessionsOfAna()) == 1 })
	before := sessionsOfAna()

	ana, cleo := openLive(t, anaNode, draft), openLive(t, cleoNode, draft)
	l.await("Cleo sees Ana", func() bool {
		people := cleo.types().People
		return len(people) == 1 && people[0].Person.Name == "Ana"
	})
	browser, origin := l.browser("bo")
	address := origin + "/drafts/" + draft.String()
	_, page := l.get(browser, address)
	form := editForm(t, page)

	ana.types(live.Splice{At: 5, Text: " Ask Zoë 🙂 "})
	cleo.types(live.Splice{At: 11, Text: " On Friday "})
	form.Set("text", "Jobs:\r\n"+form.Get("text"))
	saved, err := browser.PostForm(address, form)
	check(t, err)
	check(t, saved.Body.Close())

	const want = "Jobs:\nRoof. Ask Zoë 🙂 \nBins. On Friday "
	l.await("everyone has the same text", func() bool {
		_, page := l.get(browser, address)
		return ana.seen() == want && cleo.seen() == want && editForm(t, page).Get("text") == want
	})
	if now := sessionsOfAna(); !slices.Equal(now, before) {
		t.Errorf("the sessions with the release changed from %v to %v", before, now)
	}
	if problems := l.do("bo", "trouble"); problems != "" {
		t.Error(problems)
	}
}
