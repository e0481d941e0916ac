package dht

import (
	"context"
	"encoding/hex"
	"errors"
	"net/netip"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"coop/internal/lab/dhttest"
	"coop/sync/fromhome/dht/bencode"
)

// harsh is a DHT in which one named node in five stores items.
var harsh = dhttest.Population{Dead: 0.6, NoItems: 0.5, NoAddress: 0.75}

// distantClientOf returns a client whose queries take 50 to 300 ms.
func distantClientOf(d *dhttest.DHT, known ...netip.AddrPort) (c *Client) {
	send := func(packet []byte, to netip.AddrPort) {
		answer := d.Handle(packet, self, to)
		roundTrip := time.Duration(50+int(to.Addr().As4()[3])) * time.Millisecond
		time.AfterFunc(roundTrip, func() { c.Deliver(answer, to) })
	}
	firstNodes := func(context.Context) []netip.AddrPort {
		return []netip.AddrPort{netip.MustParseAddrPort(d.FirstNodes()[0])}
	}
	c = NewClient(Config{Send: send, SendLookup: send, FirstNodes: firstNodes, Known: known})
	return c
}

// receivers returns the nodes that were sent a put.
func receivers(d *dhttest.DHT) (nodes []netip.AddrPort) {
	for _, q := range d.Queries() {
		if q.Method == "put" && !slices.Contains(nodes, q.To) {
			nodes = append(nodes, q.To)
		}
	}
	return nodes
}

func isAccomplice(node netip.AddrPort) bool { return node.Addr().As4()[0] == 13 }

// TestIDsFitAsInBEP42 checks the test vectors of the specification.
func TestIDsFitAsInBEP42(t *testing.T) {
	for ip, text := range map[string]string{
		"124.31.75.21": "5fbfbff10c5d6a4ec8a88e4c6ab4c28b95eee401",
		"21.75.31.124": "5a3ce9c14e7a08645677bbd1cfe7d8f956d53256",
		"65.23.51.170": "a5d43220bc8f112a3d426c84764f8c2a1150e616",
		"84.124.73.14": "1b0321dd1bb1fe518101ceef99462b947a01ff41",
		"43.213.53.83": "e56f6cbf5b7c4be0237986d5243b87aa6d51305a",
	} {
		id, _ := hex.DecodeString(text)
		c := contact{ID(id), netip.MustParseAddrPort(ip + ":6881")}
		c.id[2] ^= 0x04 // the first free bit
		if !c.fits() {
			t.Errorf("the ID of %s does not fit", ip)
		}
		c.id[2] ^= 0x08
		if c.fits() {
			t.Errorf("the ID of %s fits with its 21st bit changed", ip)
		}
	}
}

func TestItemLandsOnItsNearestNodes(t *testing.T) {
	const items = 20
	for name, change := range map[string]func(*dhttest.Population){
		"dead and old nodes":      func(*dhttest.Population) {},
		"few IDs fit":             func(p *dhttest.Population) { p.Unfit = 0.9 },
		"no ID fits":              func(p *dhttest.Population) { p.Unfit = 1 },
		"liars beside the target": func(p *dhttest.Population) { p.Liars, p.LiarBytes, p.Unfit = 0.03, 12, 0.9 },
		"liars at a distance":     func(p *dhttest.Population) { p.Liars, p.LiarBytes = 0.03, 3 },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var nearest, found int
				for seed := range uint64(items) {
					p := harsh
					p.Seed = seed
					change(&p)
					d := dhttest.NewLarge(p)
					it := distantClientOf(d).Item([32]byte{byte(seed)})
					write(t, it, "note")
					nearest += 3 - len(without(d.Nearest(it.target, 3), receivers(d)))
					reader := distantClientOf(d).Item([32]byte{byte(seed)})
					if read(t, reader) == "note" {
						found++
					}
				}
				if found < items || nearest < 3*items*85/100 {
					t.Errorf("%d items, %d found, on %d of their 3 nearest nodes", items, found, nearest)
				}
			})
		})
	}
}

// The nodes name only the eight nearest places, which hold one or two storing nodes.
func TestLookupFindsNodesThatNoReplyForItsTargetNames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const items = 30
		found := 0
		for seed := range uint64(items) {
			p := harsh
			p.Seed = seed
			d := dhttest.NewLarge(p)
			it := distantClientOf(d).Item([32]byte{byte(seed)})
			read(t, it)
			found += replicas - len(without(d.Nearest(it.target, replicas), it.placement.nearest))
		}
		if found < replicas*items*85/100 {
			t.Errorf("it found %d of the %d nearest nodes", found, replicas*items)
		}
	})
}

// Release 0.8 takes the nearest nodes, whatever their IDs.
func TestNearestNodesAreUsedAlthoughTheirIDsDoNotFit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := dhttest.NewLarge(dhttest.Population{Unfit: 0.7})
		it := distantClientOf(d).Item([32]byte{1})
		write(t, it, "note")
		if missed := without(d.Nearest(it.target, replicas), receivers(d)); len(missed) > 0 {
			t.Errorf("%v did not get the item", missed)
		}
	})
}

func TestLiarsAreNeitherBelievedNorRemembered(t *testing.T) {
	for _, copied := range []int{3, 12} {
		synctest.Test(t, func(t *testing.T) {
			d := dhttest.NewLarge(dhttest.Population{Liars: 0.1, LiarBytes: copied})
			var remembered []netip.AddrPort // by a run that they had captured
			for i := range byte(maxKnownNodes) {
				remembered = append(remembered, netip.AddrPortFrom(netip.AddrFrom4([4]byte{13, 0, i, 1}), 6881))
			}
			c := distantClientOf(d, remembered...)
			it := c.Item([32]byte{1})
			write(t, it, "note")
			if slices.ContainsFunc(c.GoodNodes(), isAccomplice) {
				t.Errorf("with %d bytes copied, it remembers %v", copied, c.GoodNodes())
			}
			if copied >= implausibleBytes && slices.ContainsFunc(receivers(d), isAccomplice) {
				t.Error("an implausibly near node got the item")
			}
			got, err := distantClientOf(d, remembered...).Item([32]byte{1}).Read(t.Context())
			lies := without(got.SeenAs, []netip.AddrPort{self})
			if err != nil || len(got.Values) != 1 || 2*len(lies) >= len(got.SeenAs) {
				t.Errorf("with %d bytes copied, a reader gets %+v, %v", copied, got, err)
			}
		})
	}
}

func TestNodesThatStoreNothingAreReplaced(t *testing.T) {
	for _, fault := range []dhttest.Fault{dhttest.Forgetful, dhttest.Refusing} {
		synctest.Test(t, func(t *testing.T) {
			d := newDHT(200)
			c := clientOf(d.Handle)
			it := c.Item([32]byte{1})
			read(t, it)
			useless := it.placement.nodes()
			d.SetFaults(func(i int) dhttest.Fault {
				if slices.Contains(useless, nodeAt(i)) {
					return fault
				}
				return dhttest.Honest
			})
			if err := it.Write(t.Context(), []byte("lost")); !errors.Is(err, ErrSilent) {
				t.Errorf("the first write: %v", err)
			}
			write(t, it, "note")
			used := slices.Concat(it.placement.nodes(), c.GoodNodes())
			if len(without(useless, used)) < len(useless) {
				t.Errorf("it still uses some of %v", useless)
			}
		})
	}
}

func TestCASGoesOnlyToNodesThatHoldAVersion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(20)
		it := clientOf(d.Handle).Item([32]byte{1})
		write(t, it, "first")
		write(t, it, "second")
		for _, q := range d.Queries() {
			if q.Method == "put" && q.HasCAS != (q.Value == "second") {
				t.Errorf("the put of %q has cas: %v", q.Value, q.HasCAS)
			}
		}
	})
}

// Two first writers whose nodes barely overlap may both succeed. They use the same number, which no poll asks for.
func TestWriterLearnsOfARivalOnAMinorityOfNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDHT(20)
		it, rival := clientOf(d.Handle).Item([32]byte{1}), clientOf(d.Handle).Item([32]byte{1})
		read(t, it)
		read(t, rival)
		for _, node := range rival.placement.nodes()[1:] {
			delete(rival.leases, node)
		}
		_ = rival.Write(t.Context(), []byte("rival"))
		if err := it.Write(t.Context(), []byte("own")); err != nil {
			t.Fatal(err)
		}
		if got, err := it.Poll(t.Context()); err != nil || len(got.Values) != 1 || string(got.Values[0]) != "rival" {
			t.Errorf("the next poll gets %q, %v", got.Values, err)
		}
	})
}

func TestAddressComesFromPingsIfGetLacksIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		it := distantClientOf(dhttest.NewLarge(dhttest.Population{NoAddress: 1})).Item([32]byte{1})
		if got, err := it.Read(t.Context()); err != nil || got.SeenAs != nil {
			t.Fatalf("got %+v, %v", got, err)
		}
		claims := it.AskAddress(t.Context(), MinClaims)
		if len(claims) < MinClaims || len(without(claims, []netip.AddrPort{self})) > 0 {
			t.Errorf("got %v", claims)
		}
	})
}

func TestLookupThatNeverConvergesHasNoResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		named := 0
		idOf := func(i int) string { return string([]byte{1, byte(^i >> 8), byte(^i)}) + string(make([]byte, idLen-3)) }
		c := clientOf(func(query []byte, _, to netip.AddrPort) []byte {
			var nodes string
			for range replicas { // ever nearer, and never near
				named++
				nodes += idOf(named) + compactNode(0, nodeAt(named).String())[idLen:]
			}
			m, _ := bencode.Parse(query)
			ip := to.Addr().As4()
			body := bencode.Dict{"id": idOf(int(ip[2])<<8 | int(ip[3])), "nodes": nodes, "token": "t"}
			return bencode.Append(nil, bencode.Dict{"t": m.Text("t"), "y": "r", "r": body})
		})
		if found := c.place(t.Context(), ID{}, placement{}, &c.bytes); found.isUsable() {
			t.Errorf("it settles for %v", found.nodes())
		}
	})
}
