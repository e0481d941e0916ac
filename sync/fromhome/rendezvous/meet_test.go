package rendezvous

import (
	"fmt"
	"net/netip"
	"slices"
	"testing"
	"time"

	"coop/internal/lab/dhttest"
	"coop/internal/lab/tier"
	"coop/sync/fromhome/reach"
)

// The services draw their own pauses, so the limits in these tests leave room for bad luck. The benchmarks have the
// targets.
const (
	smallDHT = 64
	soon     = 5 * time.Minute
)

func TestPairsMeetBehindRoutersOfEveryKind(t *testing.T) {
	for name, kinds := range map[string][2]routerKind{
		"strict":              {strict, strict},
		"tracking":            {tracking, tracking},
		"changing ports":      {changesPort, changesPort | tracking},
		"behind the provider": {behindProvider, behindProvider},
		"two NATs at home":    {doubleNAT | tracking, doubleNAT | tracking | otherProvider},
	} {
		for _, gap := range []time.Duration{0, 17 * time.Second, 40 * time.Minute} {
			t.Run(fmt.Sprint(name, " ", gap), func(t *testing.T) {
				inWorld(t, smallDHT, func(w *world) {
					pair := w.members(kinds[:]...)
					pair[0].start()
					time.Sleep(gap)
					pair[1].start()
					t.Log(w.awaitGroup(soon, pair...))
				})
			})
		}
	}
}

// Their routers remember a knock that arrives, or a dial that comes before the knock has passed.
func TestKnocksFindTheRightDistance(t *testing.T) {
	for name, c := range map[string]struct {
		kinds    [2]routerKind
		distance int
		within   time.Duration
	}{
		"neighbours":                       {[2]routerKind{}, 1, 45 * time.Second},
		"two routers apart":                {[2]routerKind{}, 2, 45 * time.Second},
		"neighbours with unlike addresses": {[2]routerKind{strict, otherProvider}, 1, soon},
		"two NATs and like addresses":      {[2]routerKind{doubleNAT, doubleNAT}, 10, soon},
		"two NATs and unlike addresses":    {[2]routerKind{doubleNAT, doubleNAT | otherProvider}, 10, 45 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, smallDHT, func(w *world) {
				w.lossless = true
				w.distance = c.distance
				ana, i := w.member("Ana", c.kinds[0]|tracking).start().turnOn(), invitationFor(time.Hour)
				ana.Offer(i)
				time.Sleep(time.Minute)
				t.Log(w.awaitGroup(c.within, ana, w.newcomer("Dee", c.kinds[1]|tracking, i).turnOn()))
			})
			inWorld(t, smallDHT, func(w *world) {
				w.lossless = true
				w.distance = c.distance
				pair := w.members(c.kinds[0]|tracking, c.kinds[1]|tracking)
				t.Log(w.awaitGroup(c.within, pair[0].start(), pair[1].start()))
			})
		})
	}
}

func TestLaterWriterKnocksAndEarlierOneDials(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		pair := w.members(tracking, tracking)
		pair[0].start()
		time.Sleep(time.Minute)
		pair[1].start()
		w.await("one dials", soon, func() bool { return len(w.packets(func(p packet) bool { return p.isDial })) > 0 })
		all := w.packets(func(packet) bool { return true })
		want(t, "the first packet", all[0], packet{pair[1], netip.AddrPortFrom(pair[0].router.ip, quicPort), false})
		want(t, "who dials", all[slices.IndexFunc(all, func(p packet) bool { return p.isDial })].from, pair[0])
	})
}

// Those who write later have not seen the entry, and so have not knocked.
func TestFailedWriteIsNoReasonToDial(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		w.lossless = true
		all := w.members(strict, tracking, tracking)
		ana := all[0]
		ana.offlineAtPut = true
		for _, c := range all {
			c.start()
			time.Sleep(20 * time.Second)
		}
		w.change(func() {
			want(t, "Ana's write has failed", ana.offline, true)
			ana.offlineAtPut = false
			ana.offline = false
		})
		w.awaitGroup(soon, all...)
		want(t, "Ana's dials", len(w.packets(func(p packet) bool { return p.from == ana && p.isDial })), 0)
	})
}

func TestMembersMeetAgainAfterAllAddressesChange(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(tracking, strict, changesPort)
		for _, c := range all {
			c.start()
		}
		w.awaitGroup(soon, all...)
		time.Sleep(10 * time.Minute)
		for _, c := range all {
			c.renumber()
		}
		t.Log(w.awaitGroup(soon, all...))
	})
}

func TestDeadSessionDoesNotSpoilTheRouterOfAPeerWhoStayed(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		w.lossless = true
		pair := w.members(strict, tracking)
		ana, bo := pair[0].start(), pair[1].start()
		w.awaitGroup(soon, ana, bo)
		time.Sleep(10 * time.Minute)

		w.change(func() { ana.router = w.newRouter(strict) })
		atBo := netip.AddrPortFrom(bo.router.ip, quicPort)
		for range deadSessionFor / time.Second {
			time.Sleep(time.Second)
			w.change(func() { w.route(w.translate(ana.router, atBo), atBo) })
		}
		w.change(ana.dropLinks)
		t.Log(w.awaitGroup(90*time.Second, ana, bo))
	})
}

func TestClocksMayDifferAroundMidnight(t *testing.T) {
	for _, lead := range []time.Duration{25 * time.Minute, 3 * time.Hour, maxClockLead} {
		inWorld(t, smallDHT, func(w *world) {
			w.lossless = true // each poll of tomorrow's note that misses takes another three minutes
			time.Sleep(12*time.Hour - lead*3/5)
			pair := w.members(strict, strict)
			pair[1].clockAhead = lead
			pair[0].start()
			time.Sleep(time.Minute)
			if lead > dayMargin {
				tomorrow := pair[0].key().Secret.forDay(dayOf(time.Now()) + 1)
				want(t, "entries for tomorrow while no clock is ahead", w.countKept(tomorrow), 0)
			}
			w.awaitGroup(soon, pair[0], pair[1].start())
		})
	}
}

func TestCrowdFormsOneGroup(t *testing.T) {
	tier.Long(t)
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(slices.Repeat([]routerKind{strict, tracking}, 20)...)
		for _, c := range all {
			c.start()
		}
		t.Log(w.awaitGroup(soon, all...))
	})
}

func TestSymmetricNATNeedsAnOpenPort(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(symmetric, upnp)
		sym, other := all[0].start(), all[1].start()
		time.Sleep(soon)
		want(t, "connected", w.areOneGroup(all...), false)
		want(t, "the symmetric side's router changes ports", sym.status().ChangesPorts, true)
		want(t, "the other side's router changes ports", other.status().ChangesPorts, false)
		want(t, "the reason", other.wayTo(sym), reach.PortsVary)
		want(t, "the reason on the symmetric side", sym.wayTo(other), reach.PortsVary)

		other.choose(reach.Choice{On: true, Home: new(true)})
		w.awaitGroup(soon, all...)
		want(t, "the way", sym.wayTo(other), reach.Direct)

		w.change(sym.dropLinks)
		w.awaitGroup(soon, all...)
	})
}

func TestStatusSaysWhyAMemberIsNotConnected(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, strict)
		ana, bo := all[0], all[1].start()
		time.Sleep(time.Minute)
		want(t, "a member who has left no note", bo.wayTo(ana), reach.NoNote)
		bo.stop()
		ana.start()
		w.await("Ana has read the note", soon, func() bool { return ana.wayTo(bo) == reach.Trying })
		time.Sleep(2 * time.Minute)
		want(t, "a member who has just turned their computer off", ana.wayTo(bo), reach.Unanswered)
		time.Sleep(time.Hour)
		want(t, "a member whose note is old", ana.wayTo(bo), reach.NoNote)
	})
}

func TestRouterIsNotBlamedForAComputerThatIsOff(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, symmetric)
		cy, bo := all[0], all[1].start()
		time.Sleep(time.Minute)
		bo.stop()
		cy.start()
		for range 60 {
			time.Sleep(10 * time.Second)
			want(t, "a router is blamed", cy.wayTo(bo) == reach.PortsVary, false)
		}
		want(t, "the way", cy.wayTo(bo), reach.Unanswered)
		bo.start()
		w.await("Bo is seen to keep trying", soon, func() bool { return cy.wayTo(bo) == reach.PortsVary })
		bo.stop()
		time.Sleep(runningFor + time.Minute)
		want(t, "the way once Bo has stopped trying", cy.wayTo(bo), reach.Unanswered)
	})
}

func TestStatusSaysWhoHasTheSameAddress(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, changesPort, symmetric)
		all[1].router.ip = all[0].router.ip
		all[1].start()
		all[2].start()
		time.Sleep(time.Minute)
		all[1].stop()
		all[0].start()
		time.Sleep(soon)
		for _, p := range all[0].status().Peers {
			want(t, "the same address", p.SameAddress, p.Device == all[1].device.Public())
		}
	})
}

func TestMinorityOfLyingNodesChangesNothing(t *testing.T) {
	inWorld(t, 8, func(w *world) {
		faults := map[int]dhttest.Fault{2: dhttest.Forging, 3: dhttest.Forgetful}
		w.dht.SetFaults(func(i int) dhttest.Fault { return faults[i] })
		pair := w.members(strict, strict)
		w.awaitGroup(soon, pair[0].start(), pair[1].start())
		for _, e := range w.readable(pair[0].key().Secret, time.Time{}) {
			if ip := e.V4.Addr(); ip != pair[0].router.ip && ip != pair[1].router.ip {
				t.Fatalf("a note has the address %v", e.V4)
			}
		}
	})
}

func TestUselessDHTIsReportedOnce(t *testing.T) {
	for name, fault := range map[string]dhttest.Fault{
		"silent": dhttest.Silent, "forgetful": dhttest.Forgetful, "forging": dhttest.Forging,
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, smallDHT, func(w *world) {
				pair := w.members(strict, strict)
				for range 2 {
					w.dht.SetFault(fault)
					if pair[0].Service == nil {
						pair[0].start()
					}
					time.Sleep(time.Hour)
					want(t, "the state", pair[0].status().State, reach.Silent)
					w.dht.SetFault(dhttest.Honest)
					w.await("it recovers", time.Hour, func() bool { return pair[0].status().State == reach.Listed })
				}
				w.awaitGroup(soon, pair[0], pair[1].start())
				w.change(func() { want(t, "the news", fmt.Sprint(pair[0].news), "[from-home/silent]") })
			})
		})
	}
}

func TestNoteThatExpiredDuringAnOutageIsReadAgain(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		w.lossless = true
		pair := w.members(tracking, tracking)
		ana, bo := pair[0].start(), pair[1]
		time.Sleep(2 * time.Hour)
		w.change(func() { ana.offline = true })
		time.Sleep(3 * time.Hour)
		bo.start()
		time.Sleep(time.Minute)
		w.change(func() { ana.offline = false })
		w.await("Ana is back", time.Hour, func() bool { return ana.status().State == reach.Listed })
		w.awaitGroup(40*time.Second, ana, bo) // at the first attempt
	})
}

func TestGoodNodesOutliveTheFirstOnes(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		pair := w.members(strict, strict)
		w.awaitGroup(soon, pair[0].start(), pair[1].start())
		pair[0].stop()
		pair[1].stop()
		w.dht.SetFaults(func(i int) dhttest.Fault {
			if i < len(w.dht.FirstNodes()) {
				return dhttest.Silent
			}
			return dhttest.Honest
		})
		time.Sleep(48 * time.Hour)
		w.awaitGroup(soon, pair[0].start(), pair[1].start())
	})
}

// idleBytes returns the most that a member of a co-op of forty sends to and gets from the DHT in one of its first
// hours, if it starts some time after noon. The others are off, and need letters.
func idleBytes(t *testing.T, d *dhttest.DHT, after time.Duration, hours int) (most int) {
	inWorldOf(t, d, func(w *world) {
		time.Sleep(after)
		all := w.members(slices.Repeat([]routerKind{strict}, maxEntries)...)
		for range 25 {
			w.member(fmt.Sprint("absent ", len(w.computers)), strict)
		}
		for _, teller := range all[1:4] {
			teller.isTeller = true
		}
		for _, c := range all[1:] { // they fill the note
			c.start()
			w.await("it is listed", soon, func() bool { return c.status().State == reach.Listed })
			c.stop()
		}
		all[0].start()
		for range hours {
			w.change(func() { w.dhtBytes = 0 })
			time.Sleep(time.Hour)
			w.change(func() {
				t.Log(w.dhtBytes)
				most = max(most, w.dhtBytes)
			})
		}
	})
	return most
}

func TestIdleComputerUsesAtMostAMegabyteAnHour(t *testing.T) {
	tier.Long(t)
	if most := idleBytes(t, dhttest.NewLarge(harsh), 9*time.Hour, 5); most > 1_000_000 { // past midnight
		t.Errorf("it used %d bytes in one hour", most)
	}
}
