package node_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/service/people"
	"coop/node/view"
	"coop/sync/replica"
)

// askingCode returns an invitation whose requests need approval.
func askingCode(t *testing.T, h *nodetest.House) string {
	t.Helper()
	return must[node.Invited](t)(h.Invite(t.Context(), 5, time.Hour, true)).Code
}

// requests returns a condition that holds when n requests are pending.
func requests(n int) func(*view.View) bool {
	return func(v *view.View) bool { return len(v.PendingJoins()) == n }
}

func isRefused(v *view.View) bool { return nodetest.Within(v.ShutOut, replica.HandshakeRefused) != nil }

func isAlone(v *view.View) bool { return len(v.Peers) == 0 }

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
	if request, err := ana.Refuse(t.Context(), bo.See().VerificationCode()); err != nil || request.Device != bo.See().Device {
		t.Fatalf("refused %s, %v", request.Device.Short(), err)
	}
	bo.Await("the refusal", isRefused)
	ana.Await("the end of the session", isAlone)
	if v := ana.See(); len(v.Joins) != 0 || len(v.Events) != 0 || ana.Store.Count() != records {
		t.Errorf("%d requests, %d new records and the events %v remain", len(v.Joins), ana.Store.Count()-records, v.Events)
	}

	ana.Reopen()
	if err := bo.JoinAgain(code); err != nil || isRefused(bo.See()) {
		t.Fatalf("Bo cannot ask again: %v", err)
	}
	street.Meet(ana, bo)
	bo.Await("the refusal after a restart", isRefused)
	if v := ana.See(); len(v.Joins) != 0 || len(v.Events) != 0 {
		t.Errorf("%d requests and the events %v came back", len(v.Joins), v.Events)
	}

	if err := bo.JoinAgain(askingCode(t, ana)); err != nil {
		t.Fatal(err)
	}
	street.Meet(ana, bo)
	ana.Await("Bo's new request", requests(1))
	ana.Does(people.Admit{Who: "Bo"})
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
	ana.Does(people.Admit{Who: "Bo"})
	bo.Await("joined", nodetest.Joined)
}

// TestRecoveryRequestCanBeRefused checks that a request for a member's account can be refused.
func TestRecoveryRequestCanBeRefused(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, false, "Bo")
	impostor := nodetest.Join(t, street, ana.RecoveryCode("Bo"), "desk")
	street.Meet(ana, impostor)
	ana.Await("the request", requests(1))
	if _, err := ana.Refuse(t.Context(), impostor.See().VerificationCode()); err != nil {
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
	bo.Does(people.Admit{Who: "Chi"})
	nodetest.AwaitSame(ana, bo)

	request, err := ana.Refuse(t.Context(), "Chi")
	if err != nil {
		t.Fatal(err)
	}
	isHidden := func(v *view.View) bool { return v.Refused(request) }
	if !nodetest.Ask(ana, isHidden) || nodetest.Ask(bo, isHidden) {
		t.Error("the request is not refused on Ana's node alone")
	}
	_, err = ana.Refuse(t.Context(), "Chi")
	nodetest.Refuse(t, err, "card/none")
	street.Meet(ana, chi)
	chi.Await("the refusal", func(v *view.View) bool {
		return slices.ContainsFunc(v.Events, func(e view.Event) bool {
			return nodetest.Within(e.What, replica.HandshakeRefused) != nil
		})
	})
}

// TestRefusalsAreBounded checks that only the oldest refusal is forgotten at the limit.
func TestRefusalsAreBounded(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	joins := make([]member.JoinRequest, node.MaxRefusals)
	var stored [][2]record.Key // a device and an invitation each
	for i := range joins {
		joins[i].Device = record.Key{byte(i), byte(i >> 8)}
		stored = append(stored, [2]record.Key{joins[i].Device})
	}
	if err := ana.Store.SetSmall("refused", record.Marshal(stored)); err != nil {
		t.Fatal(err)
	}
	ana.Reopen()
	street.Meet(ana, nodetest.Join(t, street, askingCode(t, ana), "Bo"))
	ana.Await("Bo's request", requests(1))
	joins = append(joins, must[member.JoinRequest](t)(ana.Refuse(t.Context(), "Bo")))
	ana.Reopen()
	refused := ana.See().Refused
	for i, c := range joins {
		if refused(c) != (i > 0) {
			t.Errorf("refusal %d is remembered: %v", i, refused(c))
		}
	}
}
