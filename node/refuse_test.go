package node_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/desk"
	"coop/node/wish"
	"coop/sync/replica"
)

// askingCode returns an invitation whose requests need approval.
func askingCode(t *testing.T, h *nodetest.House) string {
	t.Helper()
	return must[node.Invited](t)(h.Invite(t.Context(), 5, time.Hour, true)).Code
}

// requests returns a condition that holds when n requests are pending.
func requests(n int) func(*desk.Desk) bool {
	return func(d *desk.Desk) bool { return len(d.AtDoor()) == n }
}

func isRefused(d *desk.Desk) bool { return nodetest.Within(d.ShutOut, replica.DoorRefused) != nil }

func isAlone(d *desk.Desk) bool { return len(d.Peers) == 0 }

// TestRefusedRequestStaysAway checks that a refused request is dropped, that the applicant is told,
// that it stays away after a restart, and that a new invitation still works.
func TestRefusedRequestStaysAway(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code := askingCode(t, ana)
	bo := nodetest.Join(t, street, code, "Bo")
	street.Meet(ana, bo)
	ana.Await("Bo's request", requests(1))
	records := ana.Store.Count()

	_, err := ana.Refuse(t.Context(), "Chi")
	nodetest.Refuse(t, err, "card/none")
	if card, err := ana.Refuse(t.Context(), bo.See().Card()); err != nil || card.Device != bo.See().Device {
		t.Fatalf("refused %s, %v", card.Device.Short(), err)
	}
	bo.Await("the refusal", isRefused)
	ana.Await("the end of the session", isAlone)
	if d := ana.See(); len(d.Cards) != 0 || len(d.Events) != 0 || ana.Store.Count() != records {
		t.Errorf("%d requests, %d new records and the events %v remain", len(d.Cards), ana.Store.Count()-records, d.Events)
	}

	ana.Reopen()
	if err := bo.JoinAgain(code); err != nil || isRefused(bo.See()) {
		t.Fatalf("Bo cannot ask again: %v", err)
	}
	street.Meet(ana, bo)
	bo.Await("the refusal after a restart", isRefused)
	if d := ana.See(); len(d.Cards) != 0 || len(d.Events) != 0 {
		t.Errorf("%d requests and the events %v came back", len(d.Cards), d.Events)
	}

	if err := bo.JoinAgain(askingCode(t, ana)); err != nil {
		t.Fatal(err)
	}
	street.Meet(ana, bo)
	ana.Await("Bo's new request", requests(1))
	ana.Does(wish.Admit{Who: "Bo"})
	bo.Await("joined", nodetest.Joined)
}

// TestRefusingImpostorSparesNamesake checks that refusing an impostor leaves the request with the
// same name and invitation alone.
func TestRefusingImpostorSparesNamesake(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code := askingCode(t, ana)
	bo, impostor := nodetest.Join(t, street, code, "Bo"), nodetest.Join(t, street, code, "Bo")
	street.Meet(ana, bo)
	street.Meet(ana, impostor)
	ana.Await("both requests", requests(2))
	_, err := ana.Refuse(t.Context(), "Bo")
	nodetest.Refuse(t, err, "card/several")
	if _, err := ana.Refuse(t.Context(), impostor.See().Device.Short()); err != nil {
		t.Fatal(err)
	}
	impostor.Await("the refusal", isRefused)
	ana.Does(wish.Admit{Who: "Bo"})
	bo.Await("joined", nodetest.Joined)
}

// TestRecoveryRequestCanBeRefused checks that a request for a member's account can be refused.
func TestRecoveryRequestCanBeRefused(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, false, "Bo")
	impostor := nodetest.Join(t, street, ana.RecoveryCode("Bo"), "desk")
	street.Meet(ana, impostor)
	ana.Await("the request", requests(1))
	if _, err := ana.Refuse(t.Context(), impostor.See().Card()); err != nil {
		t.Fatal(err)
	}
	impostor.Await("the refusal", isRefused)
	ana.Await("no request", requests(0))
}

// TestForwardedRequestCanBeRefused checks that a request that another member forwarded can be
// refused, and that the refusal applies only where it was made.
func TestForwardedRequestCanBeRefused(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo, code := others[0], askingCode(t, ana)
	nodetest.AwaitSame(ana, bo)
	chi := nodetest.Join(t, street, code, "Chi")
	street.Meet(bo, chi)
	bo.Await("Chi's request", requests(1))
	bo.Does(wish.Admit{Who: "Chi"})
	nodetest.AwaitSame(ana, bo)

	card, err := ana.Refuse(t.Context(), "Chi")
	if err != nil {
		t.Fatal(err)
	}
	isHidden := func(d *desk.Desk) bool { return d.Refused(card) }
	if !nodetest.Ask(ana, isHidden) || nodetest.Ask(bo, isHidden) {
		t.Error("the request is not refused on Ana's node alone")
	}
	_, err = ana.Refuse(t.Context(), "Chi")
	nodetest.Refuse(t, err, "card/none")
	street.Meet(ana, chi)
	chi.Await("the refusal", func(d *desk.Desk) bool {
		return slices.ContainsFunc(d.Events, func(e desk.Event) bool {
			return nodetest.Within(e.What, replica.DoorRefused) != nil
		})
	})
}

// TestRefusalsAreBounded checks that only the oldest refusal is forgotten at the limit.
func TestRefusalsAreBounded(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	cards := make([]member.Card, node.MaxRefusals)
	var stored [][2]record.Key // a device and an invitation each
	for i := range cards {
		cards[i].Device = record.Key{byte(i), byte(i >> 8)}
		stored = append(stored, [2]record.Key{cards[i].Device})
	}
	if err := ana.Store.SetSmall("refused", record.Marshal(stored)); err != nil {
		t.Fatal(err)
	}
	ana.Reopen()
	street.Meet(ana, nodetest.Join(t, street, askingCode(t, ana), "Bo"))
	ana.Await("Bo's request", requests(1))
	cards = append(cards, must[member.Card](t)(ana.Refuse(t.Context(), "Bo")))
	ana.Reopen()
	refused := ana.See().Refused
	for i, c := range cards {
		if refused(c) != (i > 0) {
			t.Errorf("refusal %d is remembered: %v", i, refused(c))
		}
	}
}
