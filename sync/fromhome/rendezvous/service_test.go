package rendezvous

import (
	"bytes"
	"errors"
	"net/netip"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/sync/fromhome/reach"
)

// wantQuiet checks that nothing is sent to the DHT, a peer or a router for an hour.
func (w *world) wantQuiet(when string) {
	w.t.Helper()
	count := func() int {
		total := len(w.dht.Queries()) + len(w.packets(func(packet) bool { return true }))
		w.change(func() {
			for _, c := range w.computers {
				total += c.router.asked
			}
		})
		return total
	}
	time.Sleep(time.Second) // packets under way
	before := count()
	time.Sleep(time.Hour)
	want(w.t, "packets "+when, count()-before, 0)
}

func TestNothingIsSentWhileTheSwitchIsOff(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana := w.member("Ana", upnp).start()
		w.wantQuiet("before the choice")
		want(t, "writes of the file", ana.saves, 0)
		ana.Offer(invitationFor(48 * time.Hour))
		ana.choose(reach.Choice{Home: new(true), FirstNodes: w.dht.FirstNodes()})
		w.wantQuiet("after an invitation and other settings")

		ana.turnOn()
		w.await("the port is open", soon, func() bool { return ana.status().Port == reach.PortOpened })
		ana.choose(reach.Choice{})
		want(t, "the router forwards the port", ana.router.forwards, false)
		w.wantQuiet("after turning it off")
		ana.stop()
		ana.start()
		want(t, "the state", ana.status().State, reach.Off)
		w.wantQuiet("after a restart")
	})
}

func TestNothingIsSentOnceTheUserIsOut(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana := w.member("Ana", upnp).start().turnOn()
		ana.choose(reach.Choice{On: true, Home: new(true)})
		ana.Offer(invitationFor(48 * time.Hour))
		w.await("the port is open", soon, func() bool { return ana.status().Port == reach.PortOpened })
		w.change(func() { ana.isOut = true })
		time.Sleep(2 * stepEvery)
		w.wantQuiet("after leaving")
		w.change(func() {
			want(t, "the router forwards the port", ana.router.forwards, false)
			want(t, "the network is open", ana.deliver != nil, false)
		})
		ana.stop()
		ana.start()
		w.wantQuiet("after a restart")
		want(t, "the state", ana.status().State, reach.Stopped)

		w.change(func() { ana.isOut = false }) // the expulsion was never committed
		w.await("the port is open again", soon, func() bool { return ana.status().Port == reach.PortOpened })
	})
}

// A connection that came about after the network's Close would stay, although its address is from a note.
func TestDialEndsBeforeTheNetworkIsClosed(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana := w.member("Ana", strict).start().turnOn()
		time.Sleep(time.Second)
		r := ana.run
		r.mu.Lock()
		r.startDialling(entry{}, []netip.AddrPort{netip.MustParseAddrPort("203.0.113.250:4000")})
		r.mu.Unlock()
		time.Sleep(time.Second / 2)
		want(t, "dials", len(w.packets(func(p packet) bool { return p.isDial })), 1)
		ana.choose(reach.Choice{})
	})
}

func TestSwitchPublishesNobodyElse(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana, off := w.member("Ana", strict).start().turnOn(), w.member("Bo", strict).start()
		w.change(func() { w.link(ana, off) })
		time.Sleep(time.Hour)
		entries := w.readable(ana.key().Secret, time.Time{})
		want(t, "the note has entries", len(entries) > 0, true)
		for _, e := range entries {
			want(t, "the writer", e.peer, ana.transport.Public())
		}
		want(t, "Bo has a key", off.key() != noteKey{}, false)
	})
}

func TestUnlistedExcludesTheSwitch(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana := w.members(strict)[0]
		ana.unlisted = true
		ana.start()
		want(t, "the state", ana.status().State, reach.Unlisted)
		want(t, "refused", reason.Is(ana.Choose(reach.Choice{On: true}), "from-home/unlisted"), true)
		w.wantQuiet("of an unlisted computer")
	})
}

func TestFailedChoiceChangesNothing(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana := w.member("Ana", strict).start()
		for _, name := range []string{"", "dht.test", "dht.test:0", "dht.test:70000", ":6881", "[::1]:6881", "a b:1"} {
			err := ana.Choose(reach.Choice{On: true, FirstNodes: []string{name}})
			want(t, "refused: "+name, reason.Is(err, "from-home/first-node"), true)
		}
		full := errors.New("the disk is full")
		w.change(func() { ana.saveErr = full })
		want(t, "turning it on", ana.Choose(reach.Choice{On: true, FirstNodes: w.dht.FirstNodes()}), full)
		w.wantQuiet("after a choice that was not saved")

		w.change(func() { ana.saveErr = nil })
		ana.turnOn()
		w.change(func() { ana.saveErr = full })
		want(t, "turning it off", ana.Choose(reach.Choice{}), full)
		w.wantQuiet("after turning it off, although that was not saved")
	})
}

func TestFileIsEncryptedAndFailsClosed(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, strict)
		want(t, "the file shows a setting", bytes.Contains(all[0].file, []byte(w.dht.FirstNodes()[0])), false)
		all[1].file = bytes.Clone(all[0].file)
		all[0].file[20] ^= 1
		want(t, "with a damaged file", all[0].start().status().State, reach.Off)
		want(t, "with another computer's file", all[1].start().status().State, reach.Off)
	})
}

func TestOnlyTheRouterAtHomeIsAsked(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana := w.member("Ana", upnp).start().turnOn()
		home := ana.router
		awaitPort := func(port reach.Port) {
			t.Helper()
			w.await("the port is "+string(port), soon, func() bool { return ana.status().Port == port })
		}
		awaitPort(reach.PortNoHome)
		want(t, "requests before it is called home", home.asked, 0)
		ana.choose(reach.Choice{On: true, Home: new(true)})
		awaitPort(reach.PortOpened)

		var cafe *router
		w.change(func() { // it hands out the same local address
			cafe = w.newRouter(upnp)
			ana.router = cafe
		})
		awaitPort(reach.PortAway)
		time.Sleep(time.Hour)
		w.change(func() {
			want(t, "requests to the café's router", cafe.asked, 0)
			ana.router = home
			ana.local.V4 = netip.MustParseAddrPort("192.168.1.9:4001")
		})
		awaitPort(reach.PortOpened)
		ana.choose(reach.Choice{On: true, Home: new(false)})
		awaitPort(reach.PortNoHome)
		w.change(func() { want(t, "the router forwards the port", home.forwards, false) })

		for kind, port := range map[routerKind]reach.Port{
			strict: reach.PortRefused, declining: reach.PortRefused, upnp | behindProvider: reach.PortShared,
		} {
			w.change(func() { ana.router = w.newRouter(kind) })
			time.Sleep(soon) // it finds itself at another address
			ana.choose(reach.Choice{On: true, Home: new(true)})
			awaitPort(port)
			want(t, "the router has declined", ana.status().RouterDeclined, kind == declining)
		}
	})
}

func TestComputerRelaysOnceReachedAndUpToTheDailyAmount(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(upnp, symmetric)
		ana := all[0].start()
		ana.choose(reach.Choice{On: true, Home: new(true)})
		time.Sleep(soon)
		want(t, "the port", ana.status().Port, reach.PortOpened)
		want(t, "relaying before anyone has reached it", ana.status().Relaying, false)

		w.awaitGroup(soon, ana, all[1].start())
		w.await("it relays", soon, func() bool { return ana.status().Relaying })
		w.change(func() { ana.relayedNow = reach.RelayBytesPerDay })
		w.await("it stops", soon, func() bool { return !ana.status().Relaying })
		ana.stop()
		ana.start()
		time.Sleep(soon)
		want(t, "relayed today, after a restart", ana.status().RelayedToday, reach.RelayBytesPerDay)
		w.change(func() { want(t, "the allowance", ana.allowance, 0) })
		ana.stop()
		all[1].stop()
		time.Sleep(12 * time.Hour)
		ana.start()
		time.Sleep(soon)
		want(t, "relaying on the next day", ana.status().Relaying, true)
		ana.renumber()
		time.Sleep(soon)
		want(t, "reached at the new address", !ana.status().ReachedFromAfar.IsZero(), false)
		want(t, "relaying at the new address", ana.status().Relaying, false)
	})
}
