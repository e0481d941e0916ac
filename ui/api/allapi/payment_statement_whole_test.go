package allapi_test

import (
	"reflect"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func TestWholeStatementIsReadInStepsAndAddsUp(t *testing.T) {
	const rows = 2*api.MaxPageSize + 500
	for _, c := range []struct {
		name                string
		paidAt              time.Time // the date of a payment that is confirmed after the first read
		wantRows, wantReads int
	}{
		{"a new payment is added", ledgerStart.AddDate(1, 0, 0), rows + 1, 3},
		{"a payment before the period changes all balances", ledgerStart.AddDate(-1, 0, 0), rows, 4},
	} {
		t.Run(c.name, func(t *testing.T) {
			pr := longLedger(t, rows, 0, func(i int) time.Time { return ledgerStart.Add(time.Duration(i) * time.Hour) })
			q := booksapi.StatementRequest{From: ledgerDay(0)}
			pr.Slow = &api.SlowWork{}
			got, err := booksapi.WholeStatement(pr, q)

			late := ledger.Payment{
				ID: record.ID{0xff}, From: pr.Me.ID, To: pr.State.People.Coop, Unit: got.Unit, Amount: 7,
			}
			posting := ledger.Posting{Payment: late, Time: c.paidAt.UnixMilli(), Overdraw: true}
			if err := pr.State.Ledger.Post(pr.State.People, posting); err != nil {
				t.Fatal(err)
			}
			pr.State.Committed.Ledger = pr.State.Ledger.Clone()
			reads := 1
			for ; pr.Slow.Run(); reads++ {
				got, err = booksapi.WholeStatement(pr, q)
			}
			if err != nil || len(got.Movements) != c.wantRows || reads != c.wantReads {
				t.Fatalf("%d rows in %d reads, want %d in %d: %v",
					len(got.Movements), reads, c.wantRows, c.wantReads, err)
			}

			q.Limit = api.MaxPageSize
			want, err := api.Whole(q, func(q booksapi.StatementRequest) (booksapi.StatementResponse, error) {
				return booksapi.StatementRoute.Answer(pr, q)
			})
			if err != nil || got.Before != want.Before || !reflect.DeepEqual(got.Movements, want.Movements) {
				t.Errorf("it differs from the pages of the last view: %v", err)
			}
		})
	}
}
