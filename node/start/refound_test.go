package start_test

import (
	"path/filepath"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/keys"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/start"
	"coop/node/store"
	"coop/node/view"
)

func must[T any](t *testing.T) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// readOld stops a node and reads its co-op as a predecessor.
func readOld(t *testing.T, h *nodetest.House) (*start.Old, error) {
	t.Helper()
	h.Close()
	dataDir := must[*keys.DataDir](t)(keys.Open(filepath.Dir(h.DataDir.StoreDir())))
	defer dataDir.Close()
	s := must[*store.Store](t)(store.Open(dataDir.StoreDir()))
	defer s.Close()
	return start.ReadOld(dataDir, s, h.Now())
}

// TestDeviationsFromSuccessorTermsAreReported checks the successor's founding terms, and that an old folder reports
// every deviation from them.
func TestDeviationsFromSuccessorTermsAreReported(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Cleo")
	bo, cleo := others[0], others[1]
	bo.Does(payments.AcceptAlways{Max: "50"})
	nodetest.AwaitSame(ana, bo, cleo)
	ana.Does(payments.Pay{Who: "Bo", Amount: "3"})
	ana.Does(payments.Pay{Who: "Cleo", Amount: "1"}) // Cleo does not accept it
	nodetest.AwaitSame(ana, bo, cleo)
	cleo.Does(payments.Pay{Who: member.Treasury, Amount: "2"})
	nodetest.AwaitSame(ana, bo, cleo)
	cleo.Does(people.Leave{Coop: "Willow Street"})
	ana.Await("Cleo has left", func(v *view.View) bool {
		m, err := view.FindMember(v.State, "Cleo")
		return err == nil && m.Gone()
	})
	nodetest.AwaitSame(ana, bo) // a member who has left may not receive the last records

	old := must[*start.Old](t)(readOld(t, ana))
	f := must[member.Founding](t)(old.Terms())
	from := member.Succession{Coop: old.State.People.Coop, Frontier: old.State.Frontier}
	if f.Succeeds != from || f.Name != "Willow Street" {
		t.Errorf("it succeeds %+v and is called %q", f.Succeeds, f.Name)
	}
	want := map[string]int64{"Ana": -300, "Bo": 300}
	if len(f.Opening) != len(want) {
		t.Errorf("%d people are taken along: Cleo has left", len(f.Opening))
	}
	for _, p := range f.Opening {
		if !p.Member || !slices.Equal(p.Balances, []int64{want[p.Name], 0}) {
			t.Errorf("%s begins as a member (%v) with %v, want %d", p.Name, p.Member, p.Balances, want[p.Name])
		}
	}
	if got := old.LeftOut(); got.Unanswered != 0 || got.Offices != 0 {
		t.Errorf("left out: %+v; what Cleo did not accept was declined when she left", got)
	}
	differences(t, old)

	rich := ledger.Account{Balance: member.MaxOpening + 1}
	old.State.Ledger.Accounts.Put(ledger.AccountKey{Unit: "hour", Owner: old.Me.ID}, rich)
	_, err := old.Terms()
	nodetest.Refuse(t, err, "refound/too-much", "Ana, 10000000000.01 hour")
}

func differences(t *testing.T, old *start.Old) {
	t.Helper()
	differs := func(name string, want *reason.Reason, change func(*member.Founding)) {
		t.Helper()
		f := must[member.Founding](t)(old.Terms())
		change(&f)
		got := must[[]*reason.Reason](t)(old.Differs(f))
		if want == nil && got != nil || want != nil && (len(got) != 1 || !got[0].Equal(*want)) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
	f := must[member.Founding](t)(old.Terms())
	first, second := f.Opening[0], f.Opening[1]
	hours := map[string]string{"Ana": "-3.00", "Bo": "3.00"}
	more := map[string]string{"Ana": "97.00", "Bo": "103.00"}
	has := func(status, hours string) string { return status + ", " + hours + " hour, 0.00 euro" }
	is := func(who member.Opening) string { return has("member", hours[who.Name]) }
	differs("nothing", nil, func(*member.Founding) {})
	differs("a balance", reason.New("refound/other-there", first.Name, has("member", more[first.Name]), is(first)),
		func(f *member.Founding) { f.Opening[0].Balances[0] += 10_000 })
	differs("a vote", reason.New("refound/other-there", second.Name, has("associate", hours[second.Name]), is(second)),
		func(f *member.Founding) { f.Opening[1].Member = false })
	differs("somebody left out", reason.New("refound/not-here", first.Name, is(first)),
		func(f *member.Founding) { f.Opening = f.Opening[1:] })
	mal := member.Opening{Name: "Mal", Root: record.Key{1}, Member: true, Balances: []int64{100, 0}}
	differs("somebody added", reason.New("refound/not-there", "Mal", has("member", "1.00")),
		func(f *member.Founding) { f.Opening = append(f.Opening, mal) })
	differs("another co-op", reason.New("refound/no-successor", "Willow Street", "Willow Street"),
		func(f *member.Founding) { f.Succeeds.Coop = record.ID{} })
}

// TestNonMembersCannotFoundSuccessor checks that a former member or an unadmitted newcomer cannot found a successor.
func TestNonMembersCannotFoundSuccessor(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	others[0].Does(people.Leave{Coop: "Willow Street"})
	_, err := readOld(t, others[0])
	nodetest.Refuse(t, err, "refound/gone", "Bo, Willow Street")
	_, err = readOld(t, nodetest.Join(t, nodetest.NewStreet(), ana.Code(0), "Chi"))
	nodetest.Refuse(t, err, "refound/never-admitted")
}
