package computerapi

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
)

// TestFollowerGetsArrivalAndCommit checks that a follower gets a record on arrival and again when it is committed, also
// after reconnecting.
func TestFollowerGetsArrivalAndCommit(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code, err := ana.Invite(t.Context(), 1, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	bo := nodetest.Join(t, street, code.Code, "Bo")
	street.Meet(ana, bo)
	bo.Await("joined", func(v *view.View) bool { return v.Joined && v.Me.ID != record.ID{} })
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	id := bo.Does(payments.Request{Who: "Ana", Amount: "1"})
	held := bo.See().State.Records
	before, since := &logCursor{after: held - 1}, &logCursor{after: held}
	hears := func(when string, of *logCursor, want ...bool) {
		t.Helper()
		committed := nodetest.Ask(bo, func(v *view.View) (committed []bool) {
			for _, e := range unsentEntries(api.NewPresenter(v, api.DefaultSpeaker), of) {
				if e.ID == id {
					committed = append(committed, e.Committed)
				}
			}
			return committed
		})
		if !slices.Equal(committed, want) {
			t.Errorf("%s: got %v, want %v", when, committed, want)
		}
	}
	hears("it comes", before, false)
	hears("nothing is new", before)
	hears("it is known", since)
	street.Meet(ana, bo)
	bo.Await("in the minutes", func(v *view.View) bool { return v.State.InLog(id) })
	hears("it is final", before, true)
	hears("what was known is final", since, true)
	hears("nothing is new again", since)
}
