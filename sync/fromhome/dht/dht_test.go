package dht

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"coop/internal/lab/dhttest"
	"coop/sync/fromhome/dht/bencode"
	"coop/sync/fromhome/reach"
)

var (
	self  = netip.MustParseAddrPort("11.0.0.1:4001")
	first = nodeAt(0)
)

func nodeAt(i int) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{12, 0, byte(i >> 8), byte(i)}), 6881)
}

func newDHT(size int) *dhttest.DHT {
	addrs := make([]netip.AddrPort, size)
	for i := range addrs {
		addrs[i] = nodeAt(i)
	}
	return dhttest.New(addrs)
}

// clientOf returns a client whose packets are answered by handle.
func clientOf(handle func(packet []byte, from, to netip.AddrPort) []byte) (c *Client) {
	send := func(packet []byte, to netip.AddrPort) { c.Deliver(handle(packet, self, to), to) }
	firstNodes := func(context.Context) []netip.AddrPort { return []netip.AddrPort{first} }
	c = NewClient(Config{Send: send, SendLookup: send, FirstNodes: firstNodes})
	return c
}

func read(t *testing.T, it *Item) (values string) {
	t.Helper()
	got, err := it.Read(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return string(bytes.Join(got.Values, []byte(",")))
}

func write(t *testing.T, it *Item, value string) {
	t.Helper()
	read(t, it)
	if err := it.Write(t.Context(), []byte(value)); err != nil {
		t.Fatal(err)
	}
}

// TestSignatureIsThatOfBEP44 checks the first test vector of the specification.
func TestSignatureIsThatOfBEP44(t *testing.T) {
	key, _ := hex.DecodeString("77ff84905a91936367c01360803104f92432fcd904a43511876df5cdf3e7e548")
	sig, _ := hex.DecodeString("305ac8aeb6c9c151fa120f120ea2cfb923564e11552d06a5d856091e5e853cff" +
		"1260d3f39e4999684aa92eb73ffd136e6f4f3ecbfda0ce53a1608ecd7ae21f01")
	r := reply{seq: 1, value: "Hello World!", sig: string(sig)}
	if !r.isSignedBy(ed25519.PublicKey(key)) {
		t.Error("the signature is refused")
	}
}

func TestReaderGetsWhatAnotherWroteInALargeDHT(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(5000)
		longest := strings.Repeat("x", maxValueLen)
		write(t, clientOf(d.Handle).Item([32]byte{1}), longest)
		reader := clientOf(d.Handle).Item([32]byte{1})
		if read(t, reader) != longest {
			t.Error("the value is not found")
		}
		got, err := reader.Poll(t.Context())
		if err != nil || got.Values != nil || !slices.Equal(got.SeenAs, []netip.AddrPort{self, self}) {
			t.Errorf("a poll without news: %+v, %v", got, err)
		}
	})
}

func TestOnlyLookupsGoToAddressesThatNeverAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(64)
		d.SetFaults(func(i int) dhttest.Fault { return []dhttest.Fault{dhttest.Honest, dhttest.Silent}[i%2] })
		answered := map[netip.AddrPort]bool{}
		c := clientOf(func(packet []byte, from, to netip.AddrPort) []byte {
			answer := d.Handle(packet, from, to)
			answered[to] = answer != nil
			return answer
		})
		c.cfg.Send = func(packet []byte, to netip.AddrPort) {
			if !answered[to] {
				t.Errorf("%v got a query from the main port", to)
			}
			c.cfg.SendLookup(packet, to)
		}
		write(t, c.Item([32]byte{1}), "note")
	})
}

func TestLookupThatBeginsOfflineFindsTheNearestNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(64)
		var onlineAt time.Time
		c := clientOf(func(packet []byte, from, to netip.AddrPort) []byte {
			if time.Now().Before(onlineAt) {
				return nil
			}
			return d.Handle(packet, from, to)
		})
		nearest := func() []netip.AddrPort {
			return c.place(t.Context(), ID{1}, placement{}, new(atomic.Int64)).nearest
		}
		want := nearest()
		for silentRounds := 1; silentRounds <= 3; silentRounds++ {
			onlineAt = time.Now().Add(time.Duration(silentRounds) * replyTimeout)
			if got := nearest(); !slices.Equal(got, want) {
				t.Errorf("after %d silent rounds: got %v, want %v", silentRounds, got, want)
			}
		}
	})
}

func TestSlowerOfTwoWritersIsTold(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(20)
		a, b := clientOf(d.Handle).Item([32]byte{1}), clientOf(d.Handle).Item([32]byte{1})
		read(t, b)
		write(t, a, "first")
		if err := b.Write(t.Context(), []byte("second")); !errors.Is(err, ErrOutdated) {
			t.Errorf("got %v", err)
		}
		if got := read(t, b); got != "first" {
			t.Errorf("the loser reads %q", got)
		}
	})
}

func TestForgedItemIsIgnored(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(20)
		write(t, clientOf(d.Handle).Item([32]byte{1}), "the real value")
		d.SetFault(dhttest.Forging)
		it := clientOf(d.Handle).Item([32]byte{1})
		if got := read(t, it); got != "" || it.NextSeq() != 1 {
			t.Errorf("it read %q, and would write number %d", got, it.NextSeq())
		}
	})
}

func TestNoNodeIsAskedOftenEnoughForABan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(8)
		c := clientOf(d.Handle)
		var writers sync.WaitGroup
		for i := range 20 {
			writers.Go(func() { _, _ = c.Item([32]byte{byte(i)}).Read(t.Context()) })
		}
		writers.Wait()
		asked := slices.DeleteFunc(d.Queries(), func(q dhttest.Query) bool { return q.To != first })
		const most = 25 // in ten seconds; libtorrent allows 50
		if len(asked) <= most {
			t.Fatalf("only %d queries", len(asked))
		}
		for i := most; i < len(asked); i++ {
			if span := asked[i].Time.Sub(asked[i-most].Time); span < 10*time.Second {
				t.Fatalf("%d queries in %v", most+1, span)
			}
		}
	})
}

func compactNode(id byte, addr string) string {
	a := netip.MustParseAddrPort(addr)
	return strings.Repeat(string([]byte{id}), idLen) + string(append(a.Addr().AsSlice(), byte(a.Port()>>8), byte(a.Port())))
}

func response(query []byte, body bencode.Dict) []byte {
	m, _ := bencode.Parse(query)
	body["id"] = strings.Repeat("\xff", idLen)
	return bencode.Append(nil, bencode.Dict{"t": m.Text("t"), "y": "r", "r": body})
}

func TestLyingNodesCannotAimManyPackets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		victim := netip.MustParseAddr("11.200.0.1")
		sent, toVictim := 0, 0
		c := clientOf(func(query []byte, _, to netip.AddrPort) []byte {
			sent++
			if !reach.IsPublicIP(to.Addr()) || to.Port() < minPort {
				t.Errorf("a query went to %v", to)
			}
			if to.Addr() == victim {
				toVictim++
				return nil
			}
			nodes := compactNode(1, "192.168.1.1:6881") + compactNode(2, "127.0.0.1:6881") +
				compactNode(3, "11.200.0.2:53") + compactNode(4, "239.1.1.1:6881")
			for i := range 6 { // ever more nodes, and the victim on ever more ports
				nodes += compactNode(byte(sent+i), nodeAt(sent*6+i).String())
				nodes += compactNode(byte(sent-i), netip.AddrPortFrom(victim, uint16(2000+sent*6+i)).String())
			}
			return response(query, bencode.Dict{"nodes": nodes, "token": "t"})
		})
		c.place(t.Context(), ID{}, placement{}, &c.bytes)
		if toVictim == 0 || toVictim > 2 || sent > 2*maxWalkQueries+2 {
			t.Errorf("%d queries, of which %d to the victim", sent, toVictim)
		}
	})
}

func TestOnlyTheAskedNodeCanAnswerAndNobodyIsAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, sent := newDHT(20), 0
		var c *Client
		c = clientOf(func(query []byte, from, to netip.AddrPort) []byte {
			sent++
			c.Deliver(d.Handle(query, from, to), nodeAt(999))
			c.Deliver(query, to)
			return nil
		})
		if _, err := c.Item([32]byte{}).Read(t.Context()); !errors.Is(err, ErrSilent) || sent != 2 {
			t.Errorf("got %v after %d packets", err, sent)
		}
	})
}

// TestNoIDLinksTwoItems checks that whoever has seen the queries for one item cannot recognize those for another.
func TestNoIDLinksTwoItems(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(64)
		var ids []string
		c := clientOf(func(query []byte, from, to netip.AddrPort) []byte {
			m, _ := bencode.Parse(query)
			ids = append(ids, m.Dict("a").Text("id"))
			return d.Handle(query, from, to)
		})
		write(t, c.Item([32]byte{1}), "yesterday's")
		write(t, c.Item([32]byte{2}), "today's")
		// Some nodes accept a token only with the ID that it was given to.
		if used := slices.Compact(ids); len(used) != 2 {
			t.Errorf("the queries for two items had %d IDs in turn, want one for each", len(used))
		}
	})
}

func TestPublicNodeCannotPlaceTheClientInAHome(t *testing.T) {
	for _, c := range []struct {
		node, claim string
		believed    bool
	}{
		{"12.0.0.1:6881", "11.0.0.1:4001", true},
		{"12.0.0.1:6881", "11.0.0.1:500", true},
		{"12.0.0.1:6881", "192.168.1.5:4001", false},
		{"12.0.0.1:6881", "127.0.0.1:4001", false},
		{"192.168.1.2:6881", "192.168.1.5:4001", true},
		{"127.0.0.1:6881", "127.0.0.1:4001", true},
	} {
		body := bencode.Dict{"id": strings.Repeat("n", idLen)}
		packet := bencode.Append(nil, bencode.Dict{"y": "r", "r": body, "ip": compactNode(0, c.claim)[idLen:]})
		r, _ := parseReply(packet, netip.MustParseAddrPort(c.node))
		if r.seenAs.IsValid() != c.believed {
			t.Errorf("%s claims %s: got %v", c.node, c.claim, r.seenAs)
		}
	}
}

func TestNoTestGetsTheBuiltInNodes(t *testing.T) {
	if names := FirstNames(nil, self.Addr()); names != nil {
		t.Errorf("a test got %q", names)
	}
	if os.Getenv(noPublicEnv) == "" {
		t.Error("a program that a test starts would use them")
	}
	for local, want := range map[string]bool{"192.168.1.5": true, "127.0.0.1": false, "0.0.0.0": false} {
		if got := mayUseBuiltIn(netip.MustParseAddr(local)); got != want {
			t.Errorf("from %s: got %v, want %v", local, got, want)
		}
	}
}

func FuzzReply(f *testing.F) {
	query := []byte("d1:t4:abcde")
	f.Add(response(query, bencode.Dict{"nodes": compactNode(1, "12.0.0.1:6881"), "token": "t"}))
	f.Add(response(query, bencode.Dict{"seq": int64(3), "v": "value", "sig": strings.Repeat("s", 64)}))
	for _, s := range []string{
		"d1:eli301e3:cas" + "e1:t4:abcd1:y1:ee", "d1:ele1:y1:ee", "d1:t-1:e", "d1:t99999999999999999999:e", "d1:ti1",
		"d1:a" + strings.Repeat("l", 1400), "d2:ip6:\x00\x00\x00\x00\x00\x001:rd2:id0:e1:y1:re", "",
	} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, packet []byte) {
		if m, err := bencode.Parse(packet); err == nil {
			encoded := bencode.Append(nil, m)
			again, err := bencode.Parse(encoded)
			if err != nil || !bytes.Equal(bencode.Append(nil, again), encoded) {
				t.Errorf("%q does not survive being written again: %v", encoded, err)
			}
		}
		r, _ := parseReply(packet, first)
		if len(r.nodes) > maxNamedNodes || len(r.token) > maxTokenLen {
			t.Errorf("%d nodes, and a token of %d bytes", len(r.nodes), len(r.token))
		}
		for _, node := range r.nodes {
			if !reach.IsPublicIP(node.addr.Addr()) {
				t.Errorf("it names %v", node.addr)
			}
		}
		if got := clientOf(nil).Item([32]byte{}).verify([]reply{r}); got.Values != nil {
			t.Errorf("an unsigned value is believed: %q", got.Values)
		}
	})
}
