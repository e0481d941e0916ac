package rendezvous

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"net/netip"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/fromhome/reach"
)

func TestOnlyTheTwoDevicesShareALetter(t *testing.T) {
	key := func(name string) *record.Private { return record.NewPrivate(sha256.Sum256([]byte(name))) }
	ana, bo, chi := key("Ana"), key("Bo"), key("Chi")
	anaToBo, anaFromBo, err := letterSecrets(ana, bo.Public())
	if err != nil {
		t.Fatal(err)
	}
	boToAna, boFromAna, _ := letterSecrets(bo, ana.Public())
	_, chiFromAna, _ := letterSecrets(chi, ana.Public())
	want(t, "Bo reads Ana's letter", anaToBo == boFromAna, true)
	want(t, "Ana reads Bo's letter", boToAna == anaFromBo, true)
	want(t, "both directions share an item", anaToBo == boToAna, false)
	want(t, "Chi reads Ana's letter to Bo", anaToBo == chiFromAna, false)
	_, _, err = letterSecrets(ana, record.Key{1}) // the neutral point
	want(t, "a key of small order is refused", err != nil, true)
}

func TestLettersJoinMembersWhoAreAlreadyApart(t *testing.T) {
	for _, gap := range []time.Duration{0, 5 * time.Hour} {
		inWorld(t, smallDHT, func(w *world) {
			all := []*computer{w.member("Ana", strict), w.member("Bo", tracking), w.member("Chi", changesPort)}
			for _, c := range all {
				time.Sleep(gap)
				c.start().turnOn()
			}
			t.Log(w.awaitGroup(2*soon, all...))
			oldest := all[0].key()
			w.await("they agree on a key", soon, func() bool {
				return all[0].key() == all[1].key() && all[1].key() == all[2].key()
			})
			if gap > 0 {
				want(t, "the oldest key is kept", all[2].key() == oldest, true)
			}
		})
	}
}

func TestRemovedMemberCannotFollow(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, strict, strict, strict)
		ana, bo, sleeper, removed := all[0].start(), all[1].start(), all[2], all[3].start()
		w.awaitGroup(soon, ana, bo, removed)
		old := removed.key()

		w.change(func() { ana.removed = []*computer{removed} })
		w.await("Ana and Bo share a new key", soon, func() bool { return ana.key() != old && ana.key() == bo.key() })
		time.Sleep(time.Minute)
		ana.renumber()
		bo.renumber()
		moved := time.Now()
		w.awaitGroup(soon, ana, bo)

		// The sleeper still meets the removed member, and writes the old key to everyone.
		time.Sleep(3 * time.Hour)
		sleeper.load()
		sleeper.setKey(old)
		sleeper.saveOrWarn()
		t.Log(w.awaitGroup(2*soon, ana, bo, sleeper.start()))
		w.await("the sleeper has the new key", soon, func() bool { return sleeper.key() == ana.key() })
		time.Sleep(2 * time.Hour)

		want(t, "the removed member still has the old key", removed.key() == old, true)
		isSecret := func(a netip.AddrPort) bool { return a.Addr() == ana.router.ip || a.Addr() == bo.router.ip }
		for _, e := range w.readable(old.Secret, moved) {
			if isSecret(e.V4) {
				t.Fatal("the old note has the new address of a computer that knows of the removal")
			}
		}
		followed := w.packets(func(p packet) bool { return p.from == removed && isSecret(p.to) })
		want(t, "packets from the removed member to a new address", len(followed), 0)
	})
}

func TestSleeperWhoMeetsTheRemovedMemberFirstStillReadsLetters(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		w.lossless = true
		all := w.members(strict, strict, strict)
		ana, sleeper, removed := all[0], all[1], all[2]
		ana.removed = []*computer{removed}
		w.awaitGroup(soon, sleeper.start(), removed.start())
		time.Sleep(30 * time.Second)
		w.awaitGroup(soon, ana.start(), sleeper)
	})
}

// The teller commits a removal and is turned off, before the others have heard of that. They keep each other company.
func TestTellerWhoReturnsWithANewKeyIsFoundSoon(t *testing.T) {
	for _, absence := range []time.Duration{8 * time.Minute, 70 * time.Minute} {
		inWorld(t, smallDHT, func(w *world) {
			w.lossless = true
			all := w.members(strict, strict, strict)
			teller, cy, removed := all[0], all[1], all[2]
			teller.isTeller = true
			w.awaitGroup(soon, teller.start(), cy.start(), removed.start())
			teller.stop()
			w.change(func() {
				teller.removed = []*computer{removed}
				w.link(cy, removed)
			})
			time.Sleep(absence)
			w.awaitGroup(2*time.Minute, teller.start(), cy)
		})
	}
}

func TestLetterWithAnEarlierKeyIsNotFollowed(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, strict, strict)
		ana, stale, removed := all[0], all[1].start(), all[2]
		old := stale.key()
		stale.Service.mu.Lock()
		stale.setKey(old) // so that it writes letters
		stale.Service.mu.Unlock()
		time.Sleep(soon)
		stale.stop()
		ana.removed = []*computer{removed}
		began := time.Now()
		ana.start()
		time.Sleep(time.Hour)
		want(t, "entries in the old note", len(w.readable(old.Secret, began)), 0)
	})
}

func TestVisitorWhoMetNobodyStillGetsLetters(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		w.lossless = true
		all := w.members(strict, strict, strict)
		ana, sleeper := all[0], all[1]
		ana.removed = all[2:]
		ana.start()
		time.Sleep(soon)
		ana.stop()
		sleeper.start() // it reads the letter, and leaves an entry in the new note
		time.Sleep(soon)
		sleeper.stop()
		ana.start()
		time.Sleep(3 * time.Hour)
		w.awaitGroup(soon, ana, sleeper.start())
	})
}

func TestRestoredComputerGetsLettersAgain(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, strict, strict)
		ana, bo := all[0], all[1]
		ana.removed = all[2:]
		w.awaitGroup(2*soon, ana.start(), bo.start())
		time.Sleep(time.Minute)
		bo.stop()
		time.Sleep(3 * time.Hour)
		bo.file = nil
		bo.removed = nil
		w.awaitGroup(3*soon, ana, bo.start().turnOn())
	})
}

func TestKeyIsGivenOnlyToAuthorizedDevices(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, strict, strict)
		ana, bo, removed := all[0].start(), all[1], all[2]
		time.Sleep(time.Second)
		old := ana.key()
		ask := func(peer record.Key, offer []byte) []byte {
			answer, _ := ana.run.answerOffer(context.Background(), peer, offer)
			return answer
		}
		want(t, "Bo gets the key", bytes.Equal(ask(bo.transport.Public(), old.encode()), old.encode()), true)
		want(t, "a stranger's answer", len(ask(record.Key{7}, old.encode())), 0)
		want(t, "the answer to half an offer", len(ask(bo.transport.Public(), old.encode()[:40])), 0)

		w.change(func() { ana.removed = []*computer{removed} }) // and she has taken no step since
		want(t, "the removed member's answer", len(ask(removed.transport.Public(), old.encode())), 0)
		ask(bo.transport.Public(), old.encode())
		want(t, "the older key from before the removal is adopted", ana.key().Secret == old.Secret, false)
	})
}

func TestDHTLearnsNoKeyAndNoAddressFromAnItem(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana, bo := w.member("Ana", strict).start().turnOn(), w.member("Bo", strict).start().turnOn()
		w.awaitGroup(2*soon, ana, bo)
		var secrets [][]byte
		for _, c := range []*computer{ana, bo} {
			device, transport, key := c.device.Public(), c.transport.Public(), c.key().Secret
			address := append(c.router.ip.AsSlice(), quicPort>>8, quicPort&0xff)
			secrets = append(secrets, device[:], transport[:], key[:], address)
		}
		today := map[string]bool{}
		for _, q := range w.dht.Queries() {
			today[q.Target] = true
			reveals := func(s []byte) bool { return bytes.Contains([]byte(q.Value), s) }
			if slices.ContainsFunc(secrets, reveals) || !q.ReadOnly {
				t.Fatalf("a %s reveals something, or is not read-only", q.Method)
			}
		}
		ana.stop()
		bo.stop()
		time.Sleep(13 * time.Hour)
		ana.start()
		bo.start()
		seen := len(w.dht.Queries())
		time.Sleep(time.Hour)
		for _, q := range w.dht.Queries()[seen:] {
			if q.Method != "ping" && today[q.Target] {
				t.Fatalf("a %s uses the item %x on two days", q.Method, q.Target)
			}
		}
	})
}

// forge replaces today's item of a secret, as anyone who holds it can.
func (c *computer) forge(origin secret, plain func(turn uint32) []byte) {
	s := origin.forDay(dayOf(time.Now()))
	item := c.run.client.Item(s.signingSeed())
	c.await("the forged note is stored", soon, func() bool {
		_, err := item.Read(context.Background())
		return err == nil && item.Write(context.Background(), s.seal(plain(item.NextSeq()))) == nil
	})
}

func TestForgedNotesCauseFewPacketsAndNoneIntoTheHome(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		all := w.members(strict, strict)
		ana, forger := all[0].start(), w.member("Forger", strict).start().turnOn()
		forger.change(func() { forger.joinsWith = &Invitation{} }) // it keeps out of the notes, and lends its client
		time.Sleep(time.Second)
		victim := netip.MustParseAddrPort("11.200.0.1:5000")
		targets := []netip.AddrPort{
			victim, victim, victim, netip.MustParseAddrPort("192.168.1.1:8080"),
			netip.MustParseAddrPort("127.0.0.1:5000"), netip.MustParseAddrPort("11.200.0.1:53"),
			netip.MustParseAddrPort("224.0.0.251:5353"), netip.MustParseAddrPort("255.255.255.255:5000"),
		}
		const hours = 2
		for round := range hours * 120 {
			forger.forge(ana.key().Secret, func(turn uint32) []byte {
				var entries []entry
				for i, to := range targets {
					peer := record.Key{byte(round), byte(i)}
					entries = append(entries, entry{peer, turn, 0, place{Addrs{V4: to}, flagOpen}})
				}
				future := entry{record.Key{1, 2, 3}, 1 << 31, 0, place{Addrs{V4: victim}, flagOpen}}
				return append(encodeEntries(append(entries, future)), "half an entry"...)
			})
			time.Sleep(28 * time.Second)
		}
		elsewhere := w.packets(func(p packet) bool { return p.from == ana && p.to != victim })
		want(t, "packets to local, broadcast and well-known addresses", len(elsewhere), 0)
		dials := len(w.packets(func(p packet) bool { return p.isDial && p.from == ana }))
		if dials == 0 || dials > failedDialsAtOnce+(hours+1)*failedDialsPerHour {
			t.Errorf("Ana dialled the victim %d times", dials)
		}
		w.awaitGroup(2*soon, ana, all[1].start())
	})
}

func invitationFor(life time.Duration) Invitation {
	return InvitationOf(member.Invite{Seed: [32]byte{byte(life / time.Hour)}, Expires: time.Now().Add(life).UnixMilli()})
}

func (w *world) newcomer(name string, kind routerKind, i Invitation) *computer {
	c := w.member(name, kind)
	w.change(func() { c.joinsWith = &i })
	return c.start()
}

func TestNewcomerFindsTheInviter(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana, i := w.member("Ana", tracking).start(), invitationFor(reach.MaxInvitationLife)
		ana.Offer(i)
		want(t, "with the switch off", ana.Prospect(ana.coop(), i), reach.InvitationSwitchOff)
		ana.stop()

		dee := w.newcomer("Dee", tracking, i)
		want(t, "the newcomer with the switch off", dee.status().Joining, reach.InvitationSwitchOff)
		dee.turnOn()
		time.Sleep(soon)
		want(t, "while the inviter is off", dee.status().Joining, reach.InvitationNoNote)
		want(t, "entries that the newcomer has left for nobody", len(w.readable(i.Secret, time.Time{})), 0)

		ana.start().turnOn()
		want(t, "before the note is stored", ana.Prospect(ana.coop(), i), reach.InvitationPending)
		t.Log(w.awaitGroup(soon, ana, dee))
		// Dee may have read a write that too few nodes acknowledged.
		w.await("Ana is told", soon, func() bool { return ana.Prospect(ana.coop(), i) == reach.InvitationWorks })
		want(t, "the newcomer", dee.status().Joining, reach.InvitationWorks)

		eli := w.newcomer("Eli", strict, i).turnOn()
		w.awaitGroup(soon, ana, eli)
		want(t, "the newcomers are connected", w.areOneGroup(dee, eli), false)
		want(t, "the newcomer has a key", dee.key() != noteKey{}, false)

		sym := w.newcomer("Fay", symmetric, i).turnOn()
		time.Sleep(soon)
		want(t, "behind a symmetric NAT", sym.status().Joining, reach.InvitationPortsVary)
	})
}

func TestLongInvitationHasNoNote(t *testing.T) {
	inWorld(t, smallDHT, func(w *world) {
		ana, i := w.member("Ana", strict).start().turnOn(), invitationFor(15*24*time.Hour)
		ana.Offer(i)
		want(t, "the inviter", ana.Prospect(ana.coop(), i), reach.InvitationTooLong)
		want(t, "the newcomer", w.newcomer("Dee", strict, i).status().Joining, reach.InvitationTooLong)
		ana.stop()
		time.Sleep(48 * time.Hour)
		ana.start()
		time.Sleep(soon)
		want(t, "later", ana.Prospect(ana.coop(), i), reach.InvitationNoNote)
		want(t, "entries", len(w.readable(i.Secret, time.Time{})), 0)
	})
}

func TestEndedInvitationShowsNobody(t *testing.T) {
	for name, end := range map[string]func(*computer, Invitation){
		"expired": func(*computer, Invitation) { time.Sleep(time.Hour) },
		"revoked": func(c *computer, i Invitation) { c.change(func() { c.revoked[i.Key] = true }) },
		"used up": func(c *computer, i Invitation) { c.change(func() { c.usedUp[i.Key] = true }) },
		"known to a removed member": func(c *computer, i Invitation) {
			c.change(func() { c.exposed = map[record.Key]bool{i.Key: true} })
		},
		"poster": func(c *computer, i Invitation) { _ = c.Withdraw(i) },
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, smallDHT, func(w *world) {
				w.lossless = true
				ana, i := w.member("Ana", strict).start().turnOn(), invitationFor(time.Hour)
				ana.Offer(i)
				w.await("it works", soon, func() bool { return ana.Prospect(ana.coop(), i) == reach.InvitationWorks })
				end(ana, i)
				time.Sleep(soon)
				ended := time.Now()

				want(t, "entries that a node still has", w.countKept(i.Secret.forDay(dayOf(ended))), 0)
				ana.stop()
				ana.start().renumber()
				time.Sleep(time.Hour)
				want(t, "later entries", len(w.readable(i.Secret, ended)), 0)
			})
		})
	}
}

// countKept returns how many entries a stranger with one day's secret gets from the item's nodes.
func (w *world) countKept(s secret) (entries int) {
	stranger := w.newcomer(fmt.Sprint("stranger ", len(w.computers)), strict, Invitation{}).turnOn()
	defer stranger.stop()
	time.Sleep(time.Second)
	item := stranger.run.client.Item(s.signingSeed())
	w.await("the item is read", soon, func() bool {
		got, err := item.Read(context.Background())
		for _, sealed := range got.Values {
			plain, _ := s.open(sealed)
			entries += len(parseEntries(plain))
		}
		return err == nil
	})
	return entries
}

func TestEachDaysNoteOfAnInvitationIsEmptied(t *testing.T) {
	for name, spendNight := range map[string]func(ana *computer){
		"running": func(*computer) { time.Sleep(2 * time.Hour) },
		"closed": func(ana *computer) {
			ana.stop()
			time.Sleep(2 * time.Hour)
			ana.start()
		},
		"switched off": func(ana *computer) {
			ana.choose(reach.Choice{})
			ana.wantQuiet("with notes left to empty")
			time.Sleep(time.Hour)
			ana.turnOn()
		},
		"offline": func(ana *computer) {
			ana.change(func() { ana.offline = true })
			time.Sleep(2 * time.Hour)
			ana.change(func() { ana.offline = false })
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, smallDHT, func(w *world) {
				w.lossless = true
				w.dht.KeepItems()
				time.Sleep(11 * time.Hour)
				ana, i := w.member("Ana", strict).start().turnOn(), invitationFor(48*time.Hour)
				ana.Offer(i)
				time.Sleep(soon)
				first := dayOf(time.Now())
				want(t, "entries on the first day", w.countKept(i.Secret.forDay(first)), 1)
				spendNight(ana)
				time.Sleep(retryEraseAfter + soon)
				want(t, "entries of the first day that are left", w.countKept(i.Secret.forDay(first)), 0)
				want(t, "entries on the second day", w.countKept(i.Secret.forDay(first+1)), 1)
			})
		})
	}
}

func TestNewcomerEmptiesTheNoteOnlyIfItHasEnded(t *testing.T) {
	for admitted, wantsEntries := range map[bool]bool{true: true, false: false} {
		inWorld(t, smallDHT, func(w *world) {
			w.lossless = true
			ana, i := w.member("Ana", strict).start().turnOn(), invitationFor(time.Hour)
			ana.Offer(i)
			dee := w.newcomer("Dee", strict, i).turnOn()
			w.awaitGroup(soon, ana, dee)
			ana.stop()
			if admitted {
				w.change(func() { dee.joinsWith = nil })
			}
			time.Sleep(time.Hour + soon)
			kept := w.countKept(i.Secret.forDay(dayOf(time.Now())))
			want(t, fmt.Sprint("entries are left, if admitted is ", admitted), kept > 0, wantsEntries)
		})
	}
}

func FuzzEntries(f *testing.F) {
	at := Addrs{netip.MustParseAddrPort("11.0.0.1:4001"), netip.MustParseAddrPort("[2a00::1]:4001")}
	f.Add(encodeEntries([]entry{{record.Key{1}, 2, 3, place{at, flagOpen}}, {}}))
	f.Add(bytes.Repeat([]byte{0xff}, 2000))
	f.Fuzz(func(t *testing.T, b []byte) {
		parseKey(b)
		entries := parseEntries(b)
		encoded := encodeEntries(entries)
		if len(entries) > maxEntries || !slices.Equal(parseEntries(encoded), entries) {
			t.Errorf("%v does not survive being written again", entries)
		}
		if sealed := (secret{}).seal(encoded); len(sealed) > 996 {
			t.Errorf("a note of %d bytes is too long for the DHT", len(sealed))
		}
	})
}
