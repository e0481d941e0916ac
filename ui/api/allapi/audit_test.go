package allapi

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api/decideapi"
)

// TestOneClockCannotDateEvidence: how new a file of evidence is cannot be made up by one wrong clock, be it
// a member's or that of one of two tellers.
func TestOneClockCannotDateEvidence(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana", "hour")
	do := func(h *nodetest.House, cmd command.Command) string {
		t.Helper()
		ids, err := h.Do(t.Context(), cmd)
		if err != nil {
			t.Fatal(err)
		}
		return ids[0].String()
	}
	code, err := ana.Invite(t.Context(), 1, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	bo := nodetest.Join(t, street, code.Code, "Bo")
	street.Meet(ana, bo)
	bo.Await("joined", func(v *view.View) bool { return v.Joined && v.Me.ID != record.ID{} })
	latest := func() time.Time {
		t.Helper()
		nodetest.AwaitSame(ana, bo)
		var file []byte
		if err := ana.Read(t.Context(), func(v *view.View) { file = v.Coop.Evidence(decideapi.AboutLedger) }); err != nil {
			t.Fatal(err)
		}
		a, err := Audit(file)
		if err != nil {
			t.Fatal(err)
		}
		return a.Latest
	}
	street.Part(bo) // for a clock that jumps, no answer comes in time
	bo.Sleep(100 * 365 * 24 * time.Hour)
	street.Meet(ana, bo)
	do(bo, payments.Request{Who: "Ana", Amount: "1"})
	if got := latest(); got.After(time.Now().Add(time.Hour)) {
		t.Errorf("after a member's wrong clock it says %s", got)
	}
	for _, effect := range []string{"members:Bo", "tellers:Ana,Bo"} {
		id := do(ana, decide.OpenProposal{Title: strings.Replace(effect, ":", " ", 1), Effects: []string{effect}})
		do(ana, decide.Vote{Proposal: id, Option: "yes"})
		nodetest.AwaitSame(ana, bo)
		if effect != "members:Bo" {
			do(bo, decide.Vote{Proposal: id, Option: "yes"})
			nodetest.AwaitSame(ana, bo)
		}
	}
	do(bo, payments.Request{Who: "Ana", Amount: "1"})
	if got := latest(); got.After(time.Now().Add(time.Hour)) {
		t.Errorf("after the wrong clock of one of two tellers it says %s", got)
	}
	if tellers := ana.See().State.Committed.People.Tellers; len(tellers) != 2 {
		t.Errorf("%d tellers", len(tellers))
	}
}
