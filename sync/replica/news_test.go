package replica_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/sync/replica"
	"coop/sync/wire"
)

// partedPair returns a sole teller and a member who are in sync and not connected.
func partedPair(t *testing.T) (w *world, teller, payer *node) {
	w = newWorld(t, "Ana")
	teller = w.nodes[0]
	payer = w.join(teller, "Bo")
	w.pass(5 * time.Second)
	w.links[0].close()
	return w, teller, payer
}

// dialSlowly is like dial on a link where each flight takes a second.
func (w *world) dialSlowly(a, b *node) *link {
	l := w.open(a, b)
	for busy := true; busy; busy = w.flight() {
		w.now = w.now.Add(time.Second)
	}
	return l
}

func hasNews(ms []wire.Message) bool { return strings.Contains(kinds(ms), "news") }

// greetSlowly proves the network secret a second after connecting.
func (p *peer) greetSlowly() *peer {
	p.to.w.now = p.to.w.now.Add(time.Second)
	return p.greet()
}

func TestPendingActIsConfirmedOneFlightAfterTheWelcome(t *testing.T) {
	const flights = 5 // hello, proof, show, welcome and the acknowledgement
	for _, payerOpens := range []bool{true, false} {
		w, teller, payer := partedPair(t)
		act := payer.writeAny("note", nil)
		ends := [2]*node{teller, payer}
		if payerOpens {
			slices.Reverse(ends[:])
		}
		l := w.open(ends[0], ends[1])
		for range flights {
			w.now = w.now.Add(time.Second)
			w.flight()
		}
		if payer.coop.Provisional() != 0 {
			t.Errorf("still pending after %q and %q", kinds(l.sentMessages[0]), kinds(l.sentMessages[1]))
		}
		w.run()
		wantSame(t, teller, payer)
		for _, m := range l.sentMessages[slices.Index(ends[:], payer)] {
			rs, _ := m.(wire.Records)
			if slices.ContainsFunc(rs.Records, func(r *record.Record) bool { return r.ID == act.ID }) {
				t.Error("the act was pulled as well")
			}
		}
	}
}

func TestAcknowledgementsAreNewsOnlyUntilTheFirstPullEnds(t *testing.T) {
	w, teller, payer := partedPair(t)
	payer.writeAny("note", nil)
	l := w.dialSlowly(teller, payer)
	before := len(l.sentMessages[0])
	payer.writeAny("note", nil)
	w.pass(5 * time.Second)
	if later := l.sentMessages[0][before:]; hasNews(later) || payer.coop.Provisional() != 0 {
		t.Errorf("the teller sent %q, and %d acts are pending", kinds(later), payer.coop.Provisional())
	}
}

func TestOtherBacklogsAreOnlyPulled(t *testing.T) {
	for name, c := range map[string]struct {
		kind  string
		body  []byte
		count int
		dial  func(w *world, a, b *node) *link
	}{
		"on a fast link":   {"note", nil, 1, (*world).dial},
		"nothing pending":  {document.KindCreate, offer(), 1, (*world).dialSlowly},
		"too many records": {"note", nil, wire.MaxGossip + 1, (*world).dialSlowly},
		"too many bytes":   {"note", bytes.Repeat([]byte{1}, 1000), 2, (*world).dialSlowly},
	} {
		t.Run(name, func(t *testing.T) {
			w, teller, payer := partedPair(t)
			for range c.count {
				payer.writeAny(c.kind, c.body)
			}
			l := c.dial(w, payer, teller)
			w.pass(5 * time.Second)
			if hasNews(l.sentMessages[0]) {
				t.Errorf("sent %q", kinds(l.sentMessages[0]))
			}
			wantSame(t, teller, payer)
		})
	}
}

// TestNonceAnnouncesNews checks the marker without which release 0.10 refuses news.
func TestNonceAnnouncesNews(t *testing.T) {
	w, teller, _ := partedPair(t)
	nonce := w.call(teller, "Bo", true).theirs
	if !bytes.HasSuffix(nonce[:], []byte("news")) {
		t.Errorf("the nonce is %q", nonce)
	}
}

func TestNewsGoesOnlyToAnAcceptedPeer(t *testing.T) {
	for name, c := range map[string]struct{ device, want string }{
		"a member's device": {"device Ana", "news welcome"},
		"an unknown device": {"device Mal", "ask"},
	} {
		w, _, payer := partedPair(t)
		payer.writeAny("note", nil)
		p := w.call(payer, name, true).greetSlowly()
		if hasNews(p.received) {
			t.Errorf("%s got news before its show", name)
		}
		if got := kinds(p.say(p.showMessage(keyOf(c.device)))); got != c.want {
			t.Errorf("%s got %q, want %q", name, got, c.want)
		}
	}
}

func TestNewsFromAPeerThatIsNotWelcomedIsIgnoredOnce(t *testing.T) {
	w, teller, payer := partedPair(t)
	news := wire.News{Records: []*record.Record{payer.writeAny("note", nil)}}

	early := w.call(teller, "early", true).greetSlowly()
	early.say(news)
	if !early.closed {
		t.Error("news before the show is tolerated")
	}

	p := w.call(teller, "Mal", true).greetSlowly()
	p.say(p.showMessage(keyOf("device Mal")))
	p.say(news)
	if p.closed {
		t.Errorf("news that crossed the ask ended the session: %s", p.reason())
	}
	p.say(news)
	if !p.closed {
		t.Error("a second message of news is tolerated")
	}
	if teller.holds(news.Records[0]) {
		t.Error("the record was accepted")
	}
}

func TestPeersHearOfNewsAtOnce(t *testing.T) {
	w := newWorld(t, "Ana", "Bo", "Chi")
	ana, bo, chi := w.nodes[0], w.nodes[1], w.nodes[2]
	w.dial(ana, chi)
	p := w.call(ana, "Bo", true).greetSlowly()
	p.say(p.showMessage(bo.key))
	listing := bo.writeAny(document.KindCreate, offer())
	p.say(wire.News{Records: []*record.Record{listing}})
	w.run()
	if !chi.holds(listing) {
		t.Error("Chi waits for the next scheduled hint")
	}
}

func TestNewsLetsNoRolledBackTellerEquivocate(t *testing.T) {
	w, teller, payer := partedPair(t)
	payer.writeAny("note", nil)
	payer.receiveRecords(teller.chain().next(document.KindCreate, offer())) // the teller has lost it
	acks := teller.count(coop.KindAck)
	w.dialSlowly(payer, teller)
	if teller.count(coop.KindAck) != acks || len(teller.eventReasons(replica.EventCopied)) != 1 {
		t.Errorf("the teller signed %d records, and reported %v", teller.count(coop.KindAck)-acks, teller.events)
	}
}
