package replica_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/sync/replica"
	"coop/sync/wire"
)

// The limits of docs/protocol/accepting.md 7.
const (
	stagedFirst     = 32 << 20
	floodMin        = 1 << 20
	floodPauseFirst = 10 * time.Second
	floodPauseMax   = 10 * time.Minute
)

// area is a staging area that counts its uses.
type area struct {
	*areas
	b []byte
}

type areas struct {
	open, opened, reads int
	size                int   // peak size of a single area
	sum, peak           int   // current and peak size of all areas together
	full                error // if set, writes fail with this error
}

func (a *areas) stage() (replica.Area, error) {
	a.open++
	a.opened++
	return &area{areas: a}, nil
}

func (a *area) WriteAt(b []byte, at int64) (int, error) {
	if a.full != nil {
		return 0, a.full
	}
	a.sum += int(at) + len(b) - len(a.b)
	a.b = append(a.b[:at], b...)
	a.size, a.peak = max(a.size, len(a.b)), max(a.peak, a.sum)
	return len(b), nil
}

func (a *area) ReadAt(b []byte, at int64) (int, error) {
	a.reads++
	return copy(b, a.b[at:]), nil
}

func (a *area) Close() error {
	a.open--
	a.sum -= len(a.b)
	a.b = nil
	return nil
}

// newAreaStage returns a stage whose node uses counting areas and the given limit.
func newAreaStage(t *testing.T, most int64) (*stage, *areas) {
	s, a := newStage(t), &areas{}
	s.ana.startWith(func(cfg *replica.Config) { cfg.Stage, cfg.StagedMost = a.stage, most })
	s.p = s.reconnect()
	return s, a
}

// reconnect reconnects Chi's peer.
func (s *stage) reconnect() *peer {
	s.ana.events = nil
	return s.call(s.ana, "Chi", true).enter(s.chi.key)
}

// floods has the peer respond with the given number of bytes of Bo's records, and then an end
// unless it was disconnected.
func (s *stage) floods(bytes int) {
	for sum := 0; sum < bytes && !s.p.closed; {
		r := s.bos.next("note", make([]byte, record.MaxBodyLen-100))
		sum += len(r.Encode())
		s.ana.r.Message(s.ana.now(), s.p.id, records(r))
		s.p.listen()
	}
	if !s.p.closed {
		s.p.say(wire.End{})
	}
}

// asked reports whether the node pulls from the peer after the given time.
func (s *stage) asked(after time.Duration) bool {
	s.pass(after)
	before := len(s.p.received)
	s.p.listen()
	return strings.Contains(kinds(s.p.received[before:]), "pull")
}

// TestFloodingPeerIsPausedLongerEachTime has a member's node exceed the staging limit repeatedly. Each time it is
// disconnected, the pause grows, and its limit doubles up to the configured maximum.
func TestFloodingPeerIsPausedLongerEachTime(t *testing.T) {
	tier.Long(t)
	const most = 80 << 20
	s, a := newAreaStage(t, most)
	held := len(s.ana.disk)
	pause := floodPauseFirst
	for i, limit := range []int{stagedFirst, 2 * stagedFirst, most, most} {
		if i > 0 {
			s.p = s.call(s.ana, "Chi", true).greet()
			s.p.say(s.p.showMessage(s.chi.key))
			if s.p.say(wire.Welcome{}); s.p.closed {
				t.Fatalf("closed: %s", s.p.reason())
			}
			if s.asked(pause - time.Second) {
				t.Fatalf("asked again before %v", pause)
			}
			if !s.asked(time.Second) {
				t.Fatalf("not asked after %v", pause)
			}
			pause *= 2
		}
		s.ana.events, a.size = nil, 0
		s.floods(limit + 1<<20)
		if !s.p.closed || s.p.reason() != fmt.Sprintf("door/flood(%d)", limit>>20) {
			t.Fatalf("flood %d: closed %v: %s", i, s.p.closed, s.p.reason())
		}
		if a.size > limit || a.size < limit-1<<20 || a.open != 0 {
			t.Errorf("flood %d: %d bytes were staged, want up to %d; %d areas are left", i, a.size, limit, a.open)
		}
		want := fmt.Sprintf("staging/pause(%d, %d)", pause/time.Second, min(2*limit, most)>>20)
		got := s.ana.eventReasons(replica.EventDropped)
		if len(got) != 1 || got[0] != want || s.count(replica.EventDropped) < 500 {
			t.Errorf("flood %d: told %q of %d", i, got, s.count(replica.EventDropped))
		}
	}
	if got := len(s.ana.disk); got != held {
		t.Errorf("%d records were taken", got-held)
	}
}

// TestSmallFloodIsDroppedSilently checks that records within the limit are dropped without telling the peer. A few
// cause no pause and many do, even if the response breaks off. Pauses are bounded, and reset after
// a day without a flood.
func TestSmallFloodIsDroppedSilently(t *testing.T) {
	s, a := newAreaStage(t, 0)
	s.floods(floodMin - 200_000)
	if s.ana.r.Pull(s.p.id); s.p.closed || s.count(replica.EventDropped) == 0 || !s.asked(0) {
		t.Errorf("after little: closed %v, %d dropped, or not asked", s.p.closed, s.count(replica.EventDropped))
	}
	for pause := floodPauseFirst; pause < 4*floodPauseMax; pause *= 2 {
		s.floods(floodMin + 200_000)
		s.ana.r.Pull(s.p.id)
		if s.asked(min(pause, floodPauseMax)-time.Second) || !s.asked(time.Second) {
			t.Fatalf("the pause is not %v", pause)
		}
	}
	s.now = s.now.Add(24 * time.Hour)
	s.floods(floodMin + 200_000)
	if s.ana.r.Pull(s.p.id); s.asked(floodPauseFirst-time.Second) || !s.asked(time.Second) {
		t.Errorf("a day later the pause is not %v", floodPauseFirst)
	}
	// Disconnecting does not get around it.
	for range 40 {
		s.ana.r.Message(s.ana.now(), s.p.id, records(s.bos.next("note", make([]byte, record.MaxBodyLen-100))))
	}
	s.ana.r.Disconnected(s.p.id)
	s.ana.commit()
	s.p = s.call(s.ana, "Chi", true).greet()
	s.p.say(s.p.showMessage(s.chi.key))
	s.p.say(wire.Welcome{})
	if s.asked(2*floodPauseFirst-time.Second) || !s.asked(time.Second) {
		t.Errorf("a stream that broke off is asked for at once")
	}
	if a.open != 0 {
		t.Errorf("%d areas are left", a.open)
	}
}

// TestHonestFloodArrivesInTheEnd has an honest node hold many records that it accepted before it learned of their
// author's removal. Ana's node, which made the removal, gets them all in the end because Chi's node
// covers them.
func TestHonestFloodArrivesInTheEnd(t *testing.T) {
	tier.Long(t)
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo, chi := w.join(ana, "Bo"), w.join(ana, "Chi")
	w.pass(3 * time.Second)
	for _, l := range w.links {
		l.close()
	}
	const size = stagedFirst + 8<<20
	for range size / record.MaxBodyLen {
		bo.writeAny("note", make([]byte, record.MaxBodyLen))
	}
	w.dial(bo, chi).close()
	w.decide(ana, proposal.Effect{Kind: proposal.EffectExpel, Member: bo.member()}, ana)
	w.dial(ana, chi)
	w.pass(coverMax)
	if chi.count(coop.KindAck) != 1 || ana.coop.History().Digest() == chi.coop.History().Digest() {
		t.Fatal("Chi's node did not cover it, or it came in one stream")
	}
	w.dial(ana, chi)
	w.pass(floodPauseFirst + time.Minute)
	wantSame(t, ana, chi)
}

// TestAcceptedRecordsFreeStaging checks that accepted records no longer count against the staging limit.
func TestAcceptedRecordsFreeStaging(t *testing.T) {
	s, a := newAreaStage(t, 1<<20)
	chi := s.chi.chain()
	chi.next(coop.KindAck, nil, s.head())
	s.p.say(records(chi.prev))
	for range 5 {
		var last *record.Record
		for range 10 {
			last = s.bos.next("note", make([]byte, record.MaxBodyLen-100))
			s.p.say(records(last))
		}
		if s.p.say(records(chi.next(coop.KindAck, nil, last))); s.p.closed || !s.ana.holds(last) {
			t.Fatalf("closed %v: %s", s.p.closed, s.p.reason())
		}
	}
	s.p.say(wire.End{})
	if got := s.count(replica.EventPulled); got != 5*11+1 || a.open != 0 || a.opened != 1 {
		t.Errorf("%d records taken, %d areas of %d are left", got, a.open, a.opened)
	}
}

// TestFullDiskDropsOnlyStagedRecords checks that on a full disk, records that must wait are dropped with their
// descendants, and the rest is accepted.
func TestFullDiskDropsOnlyStagedRecords(t *testing.T) {
	s, a := newAreaStage(t, 0)
	a.full = errors.New("disk is full")
	chi := s.chi.chain()
	of, good := s.bos.next("note", nil), chi.next("note", nil, s.head())
	cover := chi.next(coop.KindAck, nil, of)
	s.p.say(records(of, good))
	s.p.say(records(cover))
	s.p.say(wire.End{})
	if s.p.closed || !s.ana.holds(good) || s.ana.holds(of) || s.ana.holds(cover) {
		t.Errorf("closed %v: %s, or the wrong records are held", s.p.closed, s.p.reason())
	}
	got := s.ana.eventReasons(replica.EventDropped)
	if len(got) != 1 || got[0] != "staging/no-room(other(disk is full))" || s.count(replica.EventDropped) != 2 {
		t.Errorf("told %q of %d", got, s.count(replica.EventDropped))
	}
	a.full = nil
	s.ana.r.Pull(s.p.id)
	s.p.listen()
	s.p.say(records(of, cover))
	s.p.say(wire.End{})
	if !s.ana.holds(cover) {
		t.Error("with room again it is not taken")
	}
}

// TestStagedDeviceIsAcceptedWithItsOwner sends a device's card and records before its owner is known. Both are
// accepted once the owner is.
func TestStagedDeviceIsAcceptedWithItsOwner(t *testing.T) {
	s, _ := newAreaStage(t, 0)
	dan := s.newNode("Dan")
	invite := s.ana.invite("code for Dan", 1, 0)
	dan.joinRequest = joinRequestOf(dan, invite).Encode()
	chi := s.chi.chain()
	useless := chi.next(member.KindAdmit, admission(dan.joinRequest, chi.key), s.head()) // no effect: Chi may not admit people
	phone := &chain{w: s.world, key: keyOf("Dan's phone")}
	grant := must(member.SignDeviceGrant(member.DeviceTerms{Coop: s.coop, Name: "phone"}, dan.root, phone.key))
	first := phone.next(member.KindDeviceAdd, grant.Encode(), useless)
	second := phone.next("note", nil)
	s.p.say(records(useless, first, second))
	if s.ana.holds(first) {
		t.Fatal("the card of somebody unknown was taken")
	}
	s.ana.write(member.KindAdmit, admission(dan.joinRequest, s.ana.key))
	s.p.say(wire.End{})
	if !s.ana.holds(first) || !s.ana.holds(second) {
		t.Errorf("holds the card %v, what the device wrote %v", s.ana.holds(first), s.ana.holds(second))
	}
}

// TestDeviceRequestFloodTakesBoundedWork mixes many unacceptable device cards with a few good records. Re-evaluating
// the cards must take bounded work and must not reread them.
func TestDeviceRequestFloodTakesBoundedWork(t *testing.T) {
	tier.Long(t)
	s, a := newAreaStage(t, 0)
	const messages, each = 40, 50
	root, chi := keyOf("root of nobody"), s.chi.chain()
	rs := make([]*record.Record, messages*each)
	for i := range rs {
		key := keyOf(fmt.Sprint("device ", i))
		grant := must(member.SignDeviceGrant(member.DeviceTerms{Coop: s.coop, Name: "phone"}, root, key))
		rs[i] = (&chain{w: s.world, key: key}).next(member.KindDeviceAdd, grant.Encode(), s.head())
	}
	chi.next(coop.KindAck, nil, s.head())
	s.p.say(records(chi.prev))
	feed := func(rs []*record.Record) time.Duration {
		began := time.Now()
		s.ana.r.Message(s.ana.now(), s.p.id, records(append([]*record.Record{chi.next(coop.KindAck, nil)}, rs...)...))
		s.ana.commit()
		return time.Since(began)
	}
	first := feed(rs[:each])
	last := first
	for i := 1; i < messages; i++ {
		last = feed(rs[i*each : (i+1)*each])
	}
	if s.p.closed || !s.ana.holds(chi.prev) {
		t.Fatalf("closed: %s", s.p.reason())
	}
	t.Logf("the first %d took %v, the last %d, %v", each, first, each, last)
	// Re-evaluating everything staged would make the last message as expensive as all of them together.
	if last > 10*first+50*time.Millisecond {
		t.Errorf("the last message took %v, the first %v", last, first)
	}
	if a.reads != 0 {
		t.Errorf("%d staged records were read again", a.reads)
	}
}
