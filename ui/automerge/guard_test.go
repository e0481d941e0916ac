//go:build cgo

package automerge

import (
	"io"
	"math"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/coder/websocket"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/ui/api/marketapi"
)

func TestForbiddenEditIsUndoneAndExplained(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	bo := rest[0]
	own, others, draft := ana.Does(offer("Eggs")), bo.Does(offer("Honey")), bo.Does(barn)
	paid := ana.Does(payments.Pay{Who: "Bo", Amount: "1 hour"})
	poll := ana.Does(decide.OpenProposal{Title: "Flour", Text: "Buy it."})
	r := newRig(t, ana).serve()
	watcher := r.open(proposals, poll)
	bo.Votes(poll, proposal.Yes)
	watcher.await(`"option":"yes"`, `"cast":1`, `"confirmed":true,"id"`)
	nodetest.AwaitSame(ana, bo)
	for _, test := range []struct {
		section string
		name    any
		path    []any
		value   any
		code    string
	}{
		{proposals, poll, []any{"votes", 0, "option"}, "never", "automerge/read-only"},
		{proposals, poll, []any{"text"}, "Sell it.", "automerge/voted-text"},
		{months, monthOf(ana.Now().UnixMilli()), []any{"payments", paid.String(), "amount"}, "99", "automerge/read-only"},
		{listings, others, []any{"title"}, "Vinegar", "field/of-another"},
		{drafts, draft, []any{"title"}, "Shed", "field/of-another"},
		{drafts, draft, []any{"text"}, true, "field/other-type"},
		{listings, own, []any{"owner", "name"}, "Eve", "automerge/read-only"},
		{listings, own, []any{"colour"}, "blue", "automerge/read-only"},
		{listings, own, []any{"title"}, " ", "field/wrong"},
		{listings, own, []any{"text"}, strings.Repeat("x", 10_001), "field/wrong"},
		{listings, own, []any{"status"}, "sold", "field/neither"},
		{listings, own, []any{"expires"}, 12345, "listing/ended"},
		{listings, own, []any{"tags"}, "one", "field/other-type"},
	} {
		a, field := r.open(test.section, test.name), test.path[0].(string)
		was := jsonOf(a.fields()[field])
		a.set(test.value, test.path...)
		eventually(t, func() any {
			all := a.fields()["problems"].([]any)
			return all[max(0, len(all)-1):]
		}, test.code, jsonOf(test.value), jsonOf(field))
		if is := jsonOf(a.fields()[field]); is != was {
			t.Errorf("%s %v is %s, want %s", test.section, test.path, is, was)
		}
		a.disconnect()
	}
	if n := countEdits(ana, own) + countEdits(ana, others) + countEdits(ana, draft); n != 0 {
		t.Errorf("%d edits were signed", n)
	}

	a := r.open(listings, own) // one wrong field does not take the others with it
	a.disconnect()
	a.set(math.Inf(1), "place")
	a.set("closed", "status")
	a.set("2,5 euro", "price")
	a.connect()
	eventually(t, func() any { return ask(bo, marketapi.ListingRoute, own) }, `"status":"closed"`, `"price":"2.5`)
}

func TestOnlyLocalAppsWithTheTokenConnect(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	bare := r.at.Socket[:strings.LastIndex(r.at.Socket, "/")]
	if !strings.HasPrefix(bare, "ws://127.0.0.1:") {
		t.Fatalf("the bridge listens on %s", bare)
	}
	for _, test := range []struct{ url, host, origin, want string }{
		{r.at.Socket, "", "http://localhost:8000", ""},
		{bare, "", "", "token"},
		{r.at.Socket + "A", "", "", "token"},
		{r.at.Socket, "", "https://site.example", "this computer"},
		{r.at.Socket, "", "http://localhost.example", "this computer"},
		{r.at.Socket, "", "null", "this computer"},
		{r.at.Socket, "site.example", "", "this computer"},
	} {
		options := &websocket.DialOptions{Host: test.host, HTTPHeader: http.Header{"Origin": {test.origin}}}
		conn, response, err := websocket.Dial(t.Context(), test.url, options)
		if err == nil {
			conn.CloseNow()
		}
		if (err == nil) != (test.want == "") ||
			err != nil && !strings.Contains(string(must(io.ReadAll(response.Body))), test.want) {
			t.Errorf("%+v: %v", test, err)
		}
	}
	nodetest.Refuse(t, r.bridge.Serve(t.Context(), nil), "automerge/running")

	before := r.at
	if r.restart(func() {}); r.at != before {
		t.Errorf("a restart changes %v to %v", before, r.at)
	}
	r.restart(func() { // the port is free while the bridge is off
		squatter := must(net.Listen("tcp", strings.TrimPrefix(bare, "ws://")))
		t.Cleanup(func() { squatter.Close() })
	})
	if strings.HasSuffix(r.at.Socket, before.Socket[len(bare):]) {
		t.Error("the token stays although another program had the port")
	}
}

func TestAppSeesNoMoreThanThePages(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, false, "Bo", "Cleo", "Guest")
	bo, cleo, guest := rest[0], rest[1], rest[2]
	nodetest.Decide([]string{"members:Bo,Cleo"}, ana)
	ana.Does(payments.Pay{Who: "Cleo", Amount: "1 hour", Note: "between others"})
	ana.Does(payments.Pay{Who: "Bo", Amount: "1 hour", Note: "for Bo", Message: "sealed words"})
	ana.Does(payments.Pay{Who: "Guest", Amount: "1 hour", Note: "for the guest"})
	nodetest.AwaitSame(ana, bo, cleo, guest)
	month := monthOf(ana.Now().UnixMilli())
	expect := func(a *app, shown string, hidden ...string) {
		t.Helper()
		a.await(shown)
		for _, text := range hidden {
			if strings.Contains(jsonOf(a.fields()), text) || a.rig.filesWith(text) > 0 {
				t.Errorf("%s's app can read %q", a.rig.Name, text)
			}
		}
	}
	expect(newRig(t, guest).serve().open(months, month), "for the guest", "between others", "for Bo")
	r := newRig(t, bo).serve()
	before := r.open(months, month)
	expect(before, "between others", "sealed words")
	nodetest.Decide([]string{"bylaw:privacy=trades"}, ana, bo, cleo)
	before.await("automerge/closed")
	expect(r.open(months, month), "for Bo", "between others", "sealed words")
}

func TestErasedOrHiddenListingLeavesNoCopy(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	index := r.openURL(r.at.Index)
	for name, remove := range map[string]func(id string){
		"erased":      func(id string) { r.Does(market.Erase{ID: id}) },
		"moderated":   func(id string) { r.Does(market.Hide{ID: id, Why: "spam"}) },
		"hidden here": func(id string) { check(r.Hide(t.Context(), id, true)) },
	} {
		id := r.Does(offer("Regretted"))
		a := r.open(listings, id)
		remove(id.String())
		a.await("automerge/closed")
		index.await(`"listings":{}`)
		if r.filesWith("Regretted", id.String()+".") > 0 || r.openURL(a.id).fields()["title"] != nil {
			t.Errorf("a listing that is %s has a copy", name)
		}
	}

	id := r.Does(offer("Regretted"))
	r.open(listings, id)
	r.bridge.Close()
	if r.create(); r.filesWith(id.String()+logSuffix) == 0 {
		t.Fatal("there is no copy to delete")
	}
	r.Does(market.Erase{ID: id.String()}) // while the bridge is off
	eventually(t, func() any { return r.filesWith("Regretted", id.String()+".") == 0 }, "true")
}

func TestRemovingTheCoopRemovesTheCopies(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	dir := r.dir()
	r.open(drafts, r.Does(barn))
	r.bridge.Close()
	r.DataDir.RemoveOnClose()
	r.Close()
	if _, err := os.Stat(dir); err == nil {
		t.Error("the folder remains")
	}
}

func TestBadMessageEndsOnlyItsConnection(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t)).serve()
	id := r.Does(barn)
	a := r.open(drafts, id)
	sync := func(doc, data string) []byte {
		return message{Type: "sync", Sender: "test", Document: doc, Data: []byte(data)}.encode()
	}
	for _, test := range []struct {
		sent []byte
		want string
	}{
		{[]byte("hello"), "protocol"},
		{make([]byte, MaxInputBytes+1), "8 MiB"},
		{sync(a.id, "\x42\xff"), "cannot read"},
		{sync(a.id, "\x42\x00\x00\x00\x01\x03abc"), "cannot read"},
		{sync("unrelated", "\x42"), "doc-unavailable"},
		// A Bloom filter of no bits, on which the library aborts only when it writes its answer.
		{sync(a.id, "\x42\x00\x00\x01\x00\x03\x01\x00\x07\x00"), "crashed"},
	} {
		conn := r.join()
		check(conn.Write(t.Context(), websocket.MessageBinary, test.sent))
		if m, err := nextMessage(conn); !strings.Contains(m.Type+m.Error, test.want) {
			t.Errorf("%.60q gets %s %q, %v; want %s", test.sent, m.Type, m.Error, err, test.want)
		}
		conn.CloseNow()
	}
	a.replace("old", "red")
	awaitDraft(t, r.House, id, barnWith("old", "red"))
	rewrite(r.House, id, "12", "15")
	a.await(textIs(barnWith("old", "red", "12", "15")))
}

func TestStartedBridgeComesBackUntilItIsStopped(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t))
	id := r.Does(barn)
	r.at = must(r.bridge.Start())
	if again := must(r.bridge.Start()); again != r.at {
		t.Errorf("a second start changes %v to %v", r.at, again)
	}
	a := r.open(drafts, id)
	restart := func() {
		r.bridge.Close()
		r.create()
		r.bridge.Resume()
	}
	restart()
	r.at = must(r.bridge.keeper.await(r.bridge))
	a.replace("old", "red")
	a.connect()
	awaitDraft(t, r.House, id, barnWith("old", "red"))

	if !must(r.bridge.Stop()) || must(r.bridge.Stop()) {
		t.Error("only the first stop should find the bridge on")
	}
	restart()
	if r.bridge.keeper != nil {
		t.Error("the bridge comes back after it was stopped")
	}
	_, err := r.serve().bridge.Stop()
	nodetest.Refuse(t, err, "automerge/foreground")
}
