package service_test

import (
	"bytes"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/payments"
	"coop/node/service/tellers"
)

// TestMembersReplaceTellersBySigningFile checks that members replace unreachable tellers by signing a file
// in turn.
func TestMembersReplaceTellersBySigningFile(t *testing.T) {
	ana, others := willow(t, "Bo", "Chi")
	bo, chi := others[0], others[1]
	cmd := tellers.ReplaceTellers{Tellers: []string{"Bo", "Chi"}}
	if _, err := cmd.Terms(bo.author()); !reason.Is(err, "reseat/not-needed") {
		t.Errorf("while Ana can be reached: got %v", err)
	}
	bo.alone = true
	r, err := cmd.Terms(bo.author())
	if err != nil || r.After != bo.state().Last || !slices.Equal(r.Tellers, []record.Key{bo.key.Public(), chi.key.Public()}) {
		t.Fatalf("got %v, %+v", err, r)
	}
	signs := func(p *person, r member.ForcedChange) member.ForcedChange {
		t.Helper()
		a := p.author()
		key, err := tellers.ForcedChangeKey(a)
		if err == nil {
			err = tellers.CheckForcedChange(a, r)
		}
		if err != nil {
			t.Fatalf("%s cannot sign: %v", p.name, err)
		}
		return r.Signed(a.State.People.Coop, a.Me.ID, key)
	}
	far := tellers.ProgressOfForcedChange(bo.author(), signs(bo, r))
	if !slices.Equal(far.Signed, []record.ID{bo.id()}) || len(far.Missing) != 2 || far.Needs != 2 {
		t.Errorf("after Bo signed: %+v", far)
	}
	handed := tellers.SignForcedChange{File: far.File}
	along, err := handed.Terms(chi.author())
	if err != nil || !bytes.Equal(along.Encode(), signs(bo, r).Encode()) {
		t.Errorf("Chi is to sign %+v, %v", along, err)
	}
	if far = tellers.ProgressOfForcedChange(chi.author(), signs(chi, along)); len(far.Signed) != far.Needs {
		t.Errorf("after Chi signed: %+v", far)
	}
	if sign, _ := (tellers.SignForcedChange{File: far.File, Look: true}).Signs(); sign {
		t.Error("who only looks signs")
	}
	if _, err := (tellers.SignForcedChange{File: []byte("a letter")}).Terms(chi.author()); !reason.Is(err, "reseat/file") {
		t.Errorf("of another file: got %v", err)
	}
	ana.mustRun(payments.AcceptAlways{Max: "5"}) // advances the log
	if err := tellers.CheckForcedChange(chi.author(), along); !reason.Is(err, "reseat/elsewhere") {
		t.Errorf("after the minutes went on: got %v", err)
	}
}
