package member_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// TestRegisterHasOneRowPerStatusChange checks that the register has exactly one row for each change of status, with the
// operation and decision that caused it.
func TestRegisterHasOneRowPerStatusChange(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi", "Dee")
	var want []member.Change
	was := func(who string, to member.Status, act, decision record.ID) {
		want = append(want, member.Change{Member: w.id(who), Status: to, Act: act, Decision: decision})
	}
	for _, n := range []string{"Ana", "Bo", "Chi", "Dee"} {
		was(n, member.StatusMember, w.Coop, record.ID{})
	}
	acts := byte(0)
	next := func() record.ID { // an operation by an unknown device, which changes nothing
		acts++
		w.must(w.Advance(record.ID{acts}, key("stranger").Public(), uint64(acts)))
		return record.ID{acts}
	}
	decide := func(who string, to member.Status, effect func() error) {
		t.Helper()
		act, decision := next(), record.ID{100, acts}
		w.Decides(decision)
		w.must(effect())
		was(who, to, act, decision)
	}

	w.join("Eli")
	was("Eli", member.StatusAssociate, w.get("Eli").Admitted, record.ID{})
	decide("Eli", member.StatusMember, func() error { return w.MakeMember(w.ids("Eli")) })
	decide("Bo", member.StatusResting, func() error { return w.Rest(w.id("Bo"), w.Acts) })
	woke := next() // not by a decision, although the previous operation was one
	w.Wake(w.id("Bo"))
	w.Wake(w.id("Bo"))
	was("Bo", member.StatusMember, woke, record.ID{})
	w.must(w.SetOffice(w.id("Bo"), member.Sponsor, false))
	refuse(t, w.MakeMember(w.ids("Bo")), "member/already", w.id("Bo"))
	decide("Eli", member.StatusExpelled, func() error { return w.Expel(w.id("Eli"), member.MinRemain) })
	decide("Eli", member.StatusLeft, func() error { return w.Readmit(w.id("Eli")) })
	w.must(w.act(deviceOf("Ana"), member.KindInvite, member.NewInvite(key("again").Public(), 1, 0, false)))
	request, err := member.NewJoinRequest(w.joinRequestTerms("Eli"), key("again"), rootOf("Eli"), key("Eli's new device"))
	w.must(err)
	w.must(w.admit("Ana", request))
	was("Eli", member.StatusAssociate, w.get("Eli").Admitted, record.ID{})

	var got []member.Change
	for _, c := range w.Register.All() {
		got = append(got, c)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%v, want\n%v", got, want)
	}
}

// TestAmendedClauseNamesItsDecision checks that an amended clause records the latest decision that set it, and a
// founding clause records none.
func TestAmendedClauseNamesItsDecision(t *testing.T) {
	w := found(t, "Ana")
	for _, decision := range []record.ID{{1}, {2}} {
		w.Decides(decision)
		w.must(w.SetClause(member.Quorum, 40, ""))
		if by, ok := w.Amended.Get(member.Quorum); !ok || by != decision {
			t.Errorf("got %s, %v, want %s", by, ok, decision)
		}
	}
	if w.Amended.Len() != 1 {
		t.Errorf("%d clauses were decided on, want 1", w.Amended.Len())
	}
}
