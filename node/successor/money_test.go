package successor

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service"
	"coop/node/view"
)

// TestPaymentIsNotPaidTwice checks that a pending payment is repeated only if the
// founder saw the same balances, and so cannot have counted it already.
func TestPaymentIsNotPaidTwice(t *testing.T) {
	people := member.New()
	people.Units = []member.Unit{{Code: "hour"}}
	ana, bo := member.MemberID(people.Coop, record.Key{1}), member.MemberID(people.Coop, record.Key{2})
	people.Members.Put(bo, member.Member{ID: bo})
	plan := Plan{People: []person{{ID: ana, Balances: []int64{0}}, {ID: bo, Balances: []int64{0}}}}
	for _, counted := range []int64{0, 3} {
		founding := record.Marshal(member.FoundBody{Terms: member.Founding{Opening: []member.Opening{
			{Root: record.Key{1}, Balances: []int64{-counted}}, {Root: record.Key{2}, Balances: []int64{counted}},
		}}})
		v := &view.View{
			State: &coop.State{Acts: coop.Acts{People: people}}, Me: member.Member{ID: ana},
			Load: func(history.Ref) *record.Record { return &record.Record{Body: founding} },
		}
		got, err := plan.paymentTask(v, payment{Other: bo, Unit: "hour", Amount: 3}, 1).records(service.NewAuthor(v))
		if repeated := len(got) == 1; repeated != (counted == 0) || !repeated && !reason.Is(err, "carry/maybe-paid") {
			t.Errorf("with %d counted: %d statements, %v", counted, len(got), err)
		}
	}
}
