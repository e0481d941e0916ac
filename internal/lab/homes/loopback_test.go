package homes

import (
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/dhttest"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/sync/fromhome/reach"
)

// goHome restarts a house on a new port, at which nobody has met it. It returns a function that closes the house.
func goHome(t *testing.T, h *nodetest.House) (stop func()) {
	h.Reopen()
	network := startNetwork(h.Node, h.DataDir, slog.New(slog.DiscardHandler), "127.0.0.1:0")
	stop = sync.OnceFunc(func() {
		network.Stop()
		h.Close()
	})
	t.Cleanup(stop)
	return stop
}

func turnOn(t testing.TB, firstNodes []string, houses ...*nodetest.House) {
	for _, h := range houses {
		check(h.SetFromHome(t.Context(), reach.Choice{On: true, FirstNodes: firstNodes}))
	}
}

func statusOf(h *nodetest.House) reach.Status {
	return nodetest.Ask(h, func(v *view.View) reach.Status { return v.FromHome() })
}

func countConnected(s reach.Status) (n int) {
	for _, p := range s.Peers {
		if p.Way.Connected() {
			n++
		}
	}
	return n
}

func prospectOf(h *nodetest.House, code string) reach.Invitation {
	invite := must(member.ParseInvite(code))
	return nodetest.Ask(h, func(v *view.View) reach.Invitation { return v.FromAfar(invite) })
}

func TestNewcomerJoinsByACodeWithoutAnAddress(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	d := dhttest.Serve(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	code, poster, long := ana.Code(0), ana.Code(0), ana.Code(15*24*time.Hour)
	check(ana.KeepInvitationLocal(t.Context(), poster))
	turnOn(t, d.FirstNodes(), ana)
	goHome(t, ana)
	until(t, "the note is stored", func() bool { return prospectOf(ana, code) == reach.InvitationWorks })
	for code, want := range map[string]reach.Invitation{poster: reach.InvitationNoNote, long: reach.InvitationTooLong} {
		if got := prospectOf(ana, code); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	bo := nodetest.Join(t, nodetest.NewStreet(), code, "Bo")
	goHome(t, bo)
	if got := statusOf(bo).Joining; got != reach.InvitationSwitchOff {
		t.Errorf("with the switch off, the newcomer is told %q", got)
	}
	turnOn(t, d.FirstNodes(), bo)
	until(t, "Bo has joined", func() bool { return nodetest.Joined(bo.See()) })
	nodetest.AwaitSame(ana, bo)
	until(t, "the invitation is used up", func() bool { return prospectOf(ana, code) == reach.InvitationExpired })
}

// targetsSince returns the items that were written from a time on, and not merely emptied.
func targetsSince(d *dhttest.DHT, from time.Time) (targets []string) {
	const emptyNoteLen = 28 // the nonce and the tag
	for _, q := range d.Queries() {
		if q.Method == "put" && q.Time.After(from) && len(q.Value) > emptyNoteLen {
			targets = append(targets, q.Target)
		}
	}
	return targets
}

func TestMemberWhoMissedARemovalFindsTheOthers(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	d := dhttest.Serve(t)
	_, ana, rest := nodetest.Willow(t, false, "Bo", "Chi")
	bo, chi := rest[0], rest[1]
	turnOn(t, d.FirstNodes(), ana, bo, chi)
	stopAna, stopBo, stopChi := goHome(t, ana), goHome(t, bo), goHome(t, chi)
	for _, h := range []*nodetest.House{ana, bo, chi} {
		until(t, "they meet through letters", func() bool { return countConnected(statusOf(h)) == 2 })
	}
	stopBo()
	stopChi()

	id := ana.Does(decide.OpenProposal{Title: "Chi leaves", Effects: []string{"expel:Chi"}})
	ana.Does(decide.Vote{Proposal: id.String(), Option: "yes"})
	until(t, "Chi is expelled", func() bool { return len(statusOf(ana).Peers) == 1 })
	stopAna()
	goHome(t, ana)
	goHome(t, chi)
	goHome(t, bo)
	until(t, "Bo learns of the removal", func() bool {
		s := statusOf(bo)
		return len(s.Peers) == 1 && countConnected(s) == 1
	})
}

func TestRemovalChangesTheNote(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	d := dhttest.Serve(t)
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code := must(ana.Invite(t.Context(), 5, 0, false)).Code // Chi keeps it
	chi := nodetest.Join(t, street, code, "Chi")
	street.Meet(ana, chi)
	chi.Await("joined", nodetest.Joined)
	turnOn(t, d.FirstNodes(), ana)
	stop := goHome(t, ana)
	until(t, "both notes are stored", func() bool {
		return len(slices.Compact(slices.Sorted(slices.Values(targetsSince(d, time.Time{}))))) >= 2
	})
	stop()
	before := targetsSince(d, time.Time{})

	ana.Reopen()
	nodetest.Decide([]string{"expel:Chi"}, ana)
	removed := time.Now()
	goHome(t, ana)
	until(t, "a note is stored", func() bool { return statusOf(ana).State == reach.Listed })
	if got := prospectOf(ana, code); got != reach.InvitationNoNote {
		t.Errorf("the invitation that Chi has is %q", got)
	}
	for _, target := range targetsSince(d, removed) {
		if slices.Contains(before, target) {
			t.Fatal("Ana's new address is in an item that Chi can read")
		}
	}
}

// wantNoQueries restarts a house, and checks that it stays away from the DHT. No other may be using that.
func wantNoQueries(t *testing.T, d *dhttest.DHT, h *nodetest.House) {
	t.Helper()
	before := len(d.Queries())
	goHome(t, h)
	time.Sleep(3 * time.Second)
	if s := statusOf(h); s.State != reach.Stopped || len(d.Queries()) > before {
		t.Errorf("it sent %d queries, and is %q", len(d.Queries())-before, s.State)
	}
}

func TestExpelledMemberStopsBeforeTheTellerHasConfirmed(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	d := dhttest.Serve(t)
	street, ana, rest := nodetest.Willow(t, false, "Bo", "Chi")
	bo, chi := rest[0], rest[1]
	nodetest.Decide([]string{"members:Chi"}, ana)
	turnOn(t, d.FirstNodes(), bo)
	id := ana.Does(decide.OpenProposal{Title: "Bo leaves", Effects: []string{"expel:Bo"}})
	ana.Votes(id, proposal.Yes)
	nodetest.AwaitSame(ana, bo, chi)
	street.Part(ana)
	chi.Votes(id, proposal.Yes)
	bo.Await("he is expelled", func(v *view.View) bool {
		_, isGone := v.FormerMember()
		return isGone
	})
	wantNoQueries(t, d, bo)
}

func TestMemberWhoLeavesStopsOnceSomeoneKnows(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	d := dhttest.Serve(t)
	street, ana, rest := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := rest[0], rest[1]
	street.Part(ana)
	street.Part(bo)
	turnOn(t, d.FirstNodes(), bo, chi)
	bo.Does(people.Leave{Coop: bo.See().State.People.Name})
	stopBo := goHome(t, bo)
	until(t, "Bo looks for the others", func() bool { return statusOf(bo).State == reach.Listed })
	stopChi := goHome(t, chi)
	until(t, "Bo stops", func() bool { return statusOf(bo).State == reach.Stopped })
	if pending := chi.See().State.Pending; len(pending) != 1 {
		t.Errorf("Chi has %d pending operations, and should have Bo's departure", len(pending))
	}
	stopBo()
	stopChi()
	time.Sleep(time.Second) // packets under way
	wantNoQueries(t, d, bo)
}

func TestWithoutADHTTheUserIsToldOnce(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	turnOn(t, nil, ana) // a test gets no built-in nodes
	goHome(t, ana)
	isSilent := func(e view.Event) bool { return e.What.Code == "from-home/silent" }
	until(t, "Ana is told", func() bool { return slices.ContainsFunc(ana.See().Events, isSilent) })
	if s := statusOf(ana); s.State != reach.Silent || s.DHTBytes != 0 {
		t.Errorf("the state is %q, after %d bytes", s.State, s.DHTBytes)
	}
}

func TestSwitchIsRememberedAndRefusedWhereItCannotWork(t *testing.T) {
	street, on := nodetest.NewStreet(), reach.Choice{On: true}
	ana := nodetest.Found(t, street, "Ana")
	wantState := func(h *nodetest.House, want reach.State) {
		t.Helper()
		if got := statusOf(h).State; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	wantState(ana, reach.Off)
	check(ana.SetFromHome(t.Context(), on))
	ana.Reopen()
	wantState(ana, reach.Stopped) // the street has no sockets
	ana.Unlisted = true
	ana.Reopen()
	wantState(ana, reach.Unlisted)
	nodetest.Refuse(t, ana.SetFromHome(t.Context(), on), "from-home/unlisted")

	phone := nodetest.JoinByPhone(t, street, ana.Code(0), "Bo")
	wantState(phone, reach.Phone)
}
