//go:build !js

package pipe

import (
	"flag"
	"math/rand/v2"
	"runtime"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pion/stun/v3"
)

var floodSize = flag.Int("flood", 1000, "number of callers in each flood")

// heldBytes returns the memory that heap and stacks use.
func heldBytes() int {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc + m.StackInuse)
}

// damage returns a copy of a packet with a changed byte, or cut short.
func damage(random *rand.Rand, packet []byte) []byte {
	packet, at := slices.Clone(packet), random.IntN(len(packet))
	if random.IntN(4) == 0 {
		return packet[:at]
	}
	packet[at] ^= byte(1 + random.IntN(255))
	return packet
}

// TestNothingIsAnsweredWithoutPassword checks that nothing is answered or remembered without a valid check.
func TestNothingIsAnsweredWithoutPassword(t *testing.T) {
	hello, password, name := firstHello(), stun.NewShortTermIntegrity(ours.password), stun.NewUsername("coop:name")
	packets := [][]byte{
		nil, hello, theirs.newCheck("name"), ours.newCheck(""), ours.newCheck(string(make([]byte, maxNameLen+1))),
		stun.MustBuild(stun.BindingRequest, name).Raw,
		stun.MustBuild(stun.BindingRequest, password).Raw,
		stun.MustBuild(stun.BindingRequest, stun.NewUsername("other:name"), password).Raw,
		stun.MustBuild(stun.BindingSuccess, name, password).Raw,
		stun.MustBuild(stun.BindingRequest, name, stun.RawAttribute{Type: 0x8fff, Value: make([]byte, 1500)}, password).Raw,
	}
	random := rand.New(rand.NewPCG(1, 2))
	onLAN(t, func(t *testing.T, n *lan) {
		for i := range *floodSize {
			for _, packet := range packets {
				n.inject(address(i, 1), packet)
			}
			n.inject(address(i, 1), damage(random, theirs.newCheck("name")))
			n.inject(address(i, 1), hello)
		}
		if synctest.Wait(); n.stray != 0 || n.callers() != 0 || n.listener.checked.Len() != 0 {
			t.Errorf("%d answers, %d callers, %d addresses", n.stray, n.callers(), n.listener.checked.Len())
		}
		if _, err := n.dial(theirs, n.bind(address(1, 2))); err == nil {
			t.Error("another co-op's caller got a pipe")
		}
	})
}

// TestHandshakeFloodLocksNoMemberOut has a reader of the poster start handshakes and abandon them. A member's
// pipe survives, and another member connects while the flood continues between all of its packets.
func TestHandshakeFloodLocksNoMemberOut(t *testing.T) {
	hello := firstHello()
	for name, flood := range map[string]struct {
		source  func(i int) (host, port int)
		between int // callers before each packet of the member
	}{
		"one host":       {func(i int) (int, int) { return 1000, 1 + i%60000 }, 2 * maxUnverified},
		"forged sources": {func(i int) (int, int) { return 1000 + i, 1 }, maxUnverified / 2},
	} {
		t.Run(name, func(t *testing.T) {
			onLAN(t, func(t *testing.T, n *lan) {
				early, earlyCallee := n.connect(n.bind(address(1, 1)))
				before, sent := heldBytes(), 0
				call := func(times int) {
					for range times {
						sent++
						n.inject(address(flood.source(sent)), ours.newCheck(strconv.Itoa(sent)))
						n.inject(address(flood.source(sent)), hello)
						synctest.Wait()
					}
				}
				call(*floodSize)
				more := heldBytes() - before
				t.Logf("%d callers hold %d kB", sent, more/1000)
				if more > 16<<20 || n.callers() != maxUnverified+1 || len(n.listener.accepted) > 0 {
					t.Errorf("%d bytes, %d callers, %d accepted", more, n.callers(), len(n.listener.accepted))
				}

				late, turns, done := n.bind(address(2, 1)), make(chan chan struct{}), make(chan struct{})
				late.beforeWrite = func(packet []byte) {
					if isDTLS(packet) && epoch(packet) == 0 {
						resume := make(chan struct{})
						turns <- resume
						<-resume
					}
				}
				go func() {
					defer close(done)
					if c, err := n.dial(ours, late); err != nil {
						t.Errorf("a member was kept out: %v", err)
					} else {
						c.Close()
					}
				}()
				for waiting := true; waiting; {
					select {
					case resume := <-turns:
						call(flood.between)
						close(resume)
					case <-done:
						waiting = false
					}
				}
				transfer(t, early, earlyCallee, 1000)
				if time.Sleep(silenceTimeout + time.Second); n.callers() != 1 {
					t.Errorf("%d callers remain after the flood, want only the member", n.callers())
				}
			})
		})
	}
}

// TestFloodOfChecksStallsNoPipe pushes a member's address out of the table of checked addresses.
func TestFloodOfChecksStallsNoPipe(t *testing.T) {
	onLAN(t, func(t *testing.T, n *lan) {
		caller, callee := n.connect(n.bind(address(1, 1)))
		time.Sleep(2 * retryInterval) // the caller now checks only every few seconds
		check := ours.newCheck("name")
		for i := range 2 * maxChecked {
			n.inject(address(1000+i, 1), check)
		}
		if n.listener.checked.Len() != maxChecked || n.callers() != 1 {
			t.Errorf("%d addresses and %d callers", n.listener.checked.Len(), n.callers())
		}
		began := time.Now()
		if transfer(t, caller, callee, 1000); time.Since(began) >= retryInterval {
			t.Error("the pipe stalled until its next check")
		}
	})
}

// TestEndlessHandshakeIsDropped checks that a caller cannot keep feeding the handshake.
func TestEndlessHandshakeIsDropped(t *testing.T) {
	hello := firstHello()
	onLAN(t, func(t *testing.T, n *lan) {
		n.inject(address(1, 1), ours.newCheck("name"))
		n.inject(address(1, 1), hello)
		fragment := append([]byte{recordHandshake, 0xfe, 0xfd}, make([]byte, 1000)...)
		for range maxHandshakeBytes/len(fragment) + 1 {
			if synctest.Wait(); n.callers() != 1 {
				t.Fatal("the caller was dropped early")
			}
			n.inject(address(1, 1), fragment)
		}
		if synctest.Wait(); n.callers() != 0 {
			t.Error("the caller is still there")
		}
	})
}

// TestForgedPacketsDoNotBreakPipe sends damaged and unencrypted packets from a member's address.
func TestForgedPacketsDoNotBreakPipe(t *testing.T) {
	hello, random := firstHello(), rand.New(rand.NewPCG(3, 4))
	fatalAlert := []byte{recordAlert, 0xfe, 0xfd, 0, 0, 0, 0, 0, 0, 1, 0, 0, 2, 2, 40}
	data := append([]byte{recordData, 0xfe, 0xfd, 0, 1, 0, 0, 0, 0, 1, 0, 0, 40}, make([]byte, 40)...)
	onLAN(t, func(t *testing.T, n *lan) {
		caller, callee := n.connect(n.bind(address(1, 1)))
		synctest.Wait()
		for _, packet := range [][]byte{hello, fatalAlert, data, slices.Concat(data, fatalAlert)} {
			n.inject(address(1, 1), packet)
			for range *floodSize {
				n.inject(address(1, 1), damage(random, packet))
				synctest.Wait()
			}
		}
		transfer(t, caller, callee, 1000)
	})
}

// TestOpenPipeReadsOnlyTraffic checks which packets reach DTLS after the handshake.
func TestOpenPipeReadsOnlyTraffic(t *testing.T) {
	record := func(kind, epoch byte) []byte {
		return []byte{kind, 0xfe, 0xfd, 0, epoch, 0, 0, 0, 0, 0, 1, 0, 2, 2, 40}
	}
	data := record(recordData, 1)
	for name, c := range map[string]struct {
		packet []byte
		queued int
	}{
		"data":                   {data, 1},
		"data and an alert":      {slices.Concat(data, record(recordAlert, 1)), 1},
		"an unencrypted alert":   {record(recordAlert, 0), 0},
		"an encrypted handshake": {record(recordHandshake, 1), 0},
		"data and a handshake":   {slices.Concat(data, record(recordHandshake, 1)), 0},
		"data cut short":         {data[:len(data)-1], 0},
		"data and a remainder":   {slices.Concat(data, []byte{0}), 0},
	} {
		p := newPath(newConn(t.Context(), nil, nil), nil)
		p.open.Store(true)
		if p.deliver(c.packet); len(p.packets) != c.queued {
			t.Errorf("%s: %d packets queued, want %d", name, len(p.packets), c.queued)
		}
	}
}

// FuzzPacket gives the listener one packet from an unknown address and one from a checked address.
func FuzzPacket(f *testing.F) {
	hello := firstHello()
	f.Add(hello)
	f.Add(theirs.newCheck("name"))
	f.Add([]byte{recordData, 0xfe, 0xfd, 0, 1, 0, 0, 0, 0, 0, 1, 0, 1, 0})
	f.Add([]byte{recordAlert, 0xfe, 0xfd, 0, 1, 0, 0, 0, 0, 0, 1, 0xff, 0xff, 0})
	f.Fuzz(func(t *testing.T, packet []byte) {
		if isTraffic(packet) && (!isDTLS(packet) || startsWith(packet, clientHello)) {
			t.Error("a packet is of two kinds")
		}
		onLAN(t, func(t *testing.T, n *lan) {
			n.inject(address(1, 1), packet)
			if synctest.Wait(); n.stray != 0 || n.callers() != 0 {
				t.Fatalf("a stranger caused %d answers and %d callers", n.stray, n.callers())
			}
			n.inject(address(2, 1), ours.newCheck("name"))
			n.inject(address(2, 1), packet)
			if synctest.Wait(); len(n.listener.accepted) != 0 {
				t.Error("a caller was accepted without returning a cookie")
			}
		})
	})
}
