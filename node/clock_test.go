package node_test

import (
	"context"
	"io"
	"log/slog"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/keys"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/replica"
)

const day = 24 * time.Hour

// awaitClockDoubt waits until a node doubts its clock with the given reason code, or
// trusts it if the code is empty.
func awaitClockDoubt(t *testing.T, h *nodetest.House, code string) {
	t.Helper()
	h.Await("what it says of its clock: "+code, func(v *view.View) bool {
		return v.ClockBlocked == (code != "") && (code == "" || v.Clock.Code == code)
	})
}

// until returns a command that posts a listing with an expiry date.
func until(ends time.Time) market.AddListing {
	l, at := offers("Soup"), ends.UnixMilli()
	l.Expires = &at
	return l
}

// TestSuspectClockClosesNoVote checks that a teller with a suspect clock closes no vote and sets no
// expiry, until the clocks agree or the user confirms it.
func TestSuspectClockClosesNoVote(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dora")
	poll := ana.Does(decide.OpenProposal{Title: "Apples or pears", Days: 20})
	status := func() proposal.Status {
		p, _ := ana.See().State.Proposals.Proposals.Get(poll)
		return p.Status
	}
	meet := func() { street.Meet(ana, others[0], others[1], others[2]) }
	nodetest.AwaitSame(append(others, ana)...)
	street.Part(ana)
	for _, o := range others {
		street.Part(o)
	}
	ana.Sleep(30 * day)
	awaitClockDoubt(t, ana, "clock/long-unasked")
	meet()
	awaitClockDoubt(t, ana, "clock/others-differ")
	ana.Reopen()
	awaitClockDoubt(t, ana, "clock/others-differ") // the warning persists
	street.Part(others[0])
	others[0].Sleep(30 * day)
	street.Meet(ana, others[0])
	ana.Await("Bo", func(v *view.View) bool { return len(v.Peers) == 1 && v.Peers[0].Live })
	awaitClockDoubt(t, ana, "clock/others-differ") // a single agreeing peer may be lying
	street.Part(ana)
	others[0].Sleep(-30 * day)
	street.Meet(ana, others[0])

	ana.Refuses(until(ana.Now().Add(day)), "clock/others-differ")
	_, err := ana.Invite(t.Context(), 1, 0, false)
	nodetest.Refuse(t, err, "clock/others-differ")
	ana.Refuses(decide.OpenProposal{Title: "Soup or bread"}, "clock/others-differ")
	ana.Refuses(decide.CloseProposal{Proposal: poll.String()}, "clock/others-differ")
	ana.Does(offers("Soup"))
	if got := status(); got != proposal.StatusOpen {
		t.Fatalf("by a clock that nobody's agrees with, the poll is %v", got)
	}

	if err := ana.ClockOK(t.Context()); err != nil {
		t.Fatal(err)
	}
	awaitClockDoubt(t, ana, "")
	street.Part(ana)
	meet() // a sole teller waits to hear every voter
	ana.Await("all", func(v *view.View) bool { return len(v.Peers) == 3 })
	ana.Await("the poll is closed", func(*view.View) bool { return status() != proposal.StatusOpen })
	awaitClockDoubt(t, ana, "") // the user's confirmation still applies

	street.Part(ana)
	ana.Sleep(-30 * day)
	awaitClockDoubt(t, ana, "clock/set-back")
	meet()
	awaitClockDoubt(t, ana, "") // the clock is corrected, and the peers agree
	street.Part(ana)
	awaitClockDoubt(t, ana, "")
	ana.Refuses(until(ana.Now().Add(-time.Hour)), "listing/ended")
}

// TestOneWrongClockBlocksNobody checks that one person's clock blocks nobody, and causes a
// warning only if just one or two peers are connected.
func TestOneWrongClockBlocksNobody(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dora")
	bo := others[0]
	for _, h := range others {
		street.Part(h)
	}
	bo.Sleep(400 * day)
	street.Meet(ana, bo)
	ana.Await("Bo's time", func(v *view.View) bool {
		return v.Clock != nil && v.Clock.Code == "clock/one-differs" && ana.Whose(v.Clock.Args[1]) == "Bo" && !v.ClockBlocked
	})
	street.Meet(ana, others[1], others[2])
	street.Meet(bo, others[1], others[2])
	ana.Await("nothing to say", func(v *view.View) bool { return v.Clock == nil && !v.ClockBlocked })
	awaitClockDoubt(t, bo, "clock/others-differ")
}

// TestGuestsClocksBlockNoMember checks that guests' clocks cannot block a member, since
// a sponsor can admit any number of guests.
func TestGuestsClocksBlockNoMember(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo", "Chi", "Dora")
	for _, h := range others {
		street.Part(h)
		h.Sleep(30 * day)
	}
	street.Meet(append(others, ana)...)
	ana.Await("all", func(v *view.View) bool {
		return len(v.Peers) == 3 && !slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return !p.Live })
	})
	if v := ana.See(); v.ClockBlocked || !nodetest.Says(v.Clock, "clock/one-differs") {
		t.Errorf("Ana is told %v", v.Clock)
	}
	ana.Code(0)
}

// TestUnsetClockIsReported checks that a clock that was never set is reported.
func TestUnsetClockIsReported(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Close()
	ana.Sleep(time.Until(time.Unix(1000, 0)))
	ana.Reopen()
	awaitClockDoubt(t, ana, "clock/before-coops")
	ana.Refuses(until(ana.Now().Add(7*day)), "clock/before-coops")
	if err := ana.ClockOK(t.Context()); err != nil {
		t.Fatal(err)
	}
	awaitClockDoubt(t, ana, "")
}

// TestSmallClockDriftIsNotSaved checks that small changes in the peers' offset do not
// cause a write each time.
func TestSmallClockDriftIsNotSaved(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dora")
	nodetest.AwaitSame(append(others, ana)...)
	kept := func() string {
		ana.Await("all", func(v *view.View) bool {
			live := slices.DeleteFunc(v.Peers, func(p replica.Peer) bool { return !p.Live })
			return len(live) == len(others)
		})
		return string(must[[]byte](t)(ana.Store.Small("clock")))
	}
	before := kept()
	for _, h := range others {
		street.Part(h)
		h.Sleep(3 * time.Second)
	}
	street.Meet(ana, others[0], others[1], others[2])
	if kept() != before {
		t.Error("it was written because others' clocks are three seconds ahead")
	}
}

// TestJoiningNodeWarnsOfClockOffset checks that a joining node, which knows no members, warns
// when its clock differs from its peer's.
func TestJoiningNodeWarnsOfClockOffset(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code := ana.Code(time.Hour)
	bo := nodetest.Join(t, street, code, "Bo")
	ana.Sleep(3 * time.Hour) // the code has expired on Ana's node, so Bo needs approval
	street.Meet(ana, bo)
	v := bo.Await("a word about the clock", func(v *view.View) bool { return v.Clock != nil })
	if v.ClockBlocked || v.Clock.Code != "clock/other-differs" {
		t.Errorf("Bo is told %v (blocked: %t)", v.Clock, v.ClockBlocked)
	}
}

// warnings is a log handler that collects warnings.
type warnings struct {
	slog.Handler
	all *[]string
}

func (w warnings) Handle(_ context.Context, r slog.Record) error {
	*w.all = append(*w.all, r.Message)
	return nil
}

// TestClockIsCheckedOnFullDisk checks that on an unwritable disk the clock is still
// checked, its state is not saved, and reads keep working.
func TestClockIsCheckedOnFullDisk(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Close()
	dataDir := must[*keys.DataDir](t)(keys.Open(filepath.Dir(ana.DataDir.StoreDir())))
	defer dataDir.Close()
	fixed := must[*store.Store](t)(store.OpenFixed(dataDir.StoreDir(), reason.New(store.Full)))
	defer fixed.Close()
	var said []string
	began, hours := ana.Now(), atomic.Int64{}
	hours.Store(1) // so much later is noted where it can be
	n := must[*node.Node](t)(node.Open(node.Config{
		DataDir: dataDir, Store: fixed, Now: func() time.Time { return began.Add(time.Duration(hours.Load()) * time.Hour) },
		Log: slog.New(warnings{slog.NewTextHandler(io.Discard, &slog.HandlerOptions{Level: slog.LevelWarn}), &said}),
	}))
	for range 3 {
		err := n.Read(t.Context(), func(v *view.View) {
			if v.Me.Name != "Ana" || !broken(store.Full)(v) {
				t.Errorf("got %q, %v", v.Me.Name, v.Broken)
			}
		})
		if err != nil {
			t.Error(err)
		}
		hours.Add(1)
	}
	if err := n.Close(); err != nil || len(said) > 0 {
		t.Errorf("%v; warnings: %q", err, said)
	}
}
