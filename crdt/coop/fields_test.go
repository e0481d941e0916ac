package coop_test

import (
	"fmt"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

func fieldsOf(kind string, body []byte) (all []string) {
	for _, f := range coop.Fields(&record.Record{Header: record.Header{Kind: kind}, Body: body}) {
		all = append(all, fmt.Sprint(f.Name, "=", f.Value))
	}
	return all
}

// TestFieldsAreListedByProtocolName checks that every field of a body is listed under its protocol name,
// including list elements.
func TestFieldsAreListedByProtocolName(t *testing.T) {
	bo := record.ID{1}
	rule := ledger.RuleBody{Accepts: []ledger.Accept{{From: []record.ID{bo}, Unit: "hour", Max: 500}, {Unit: "euro", Max: 7}}}
	want := fmt.Sprintf("accepts/1/from/1=%s accepts/1/unit=hour accepts/1/max=500 "+
		"accepts/2/from=<nil> accepts/2/unit=euro accepts/2/max=7", bo)
	if got := strings.Join(fieldsOf(ledger.KindRule, record.Marshal(rule)), " "); got != want {
		t.Errorf("the rule says %s, want %s", got, want)
	}
	if got := fieldsOf(member.KindRename, member.NewRename("Cleo")); len(got) != 1 || got[0] != "name=Cleo" {
		t.Errorf("the new name says %s", got)
	}
	for kind, body := range map[string][]byte{coop.KindAck: nil, ledger.KindRule: []byte("x"), "later/kind": nil} {
		if got := fieldsOf(kind, body); got != nil {
			t.Errorf("%s of %q says %s", kind, body, got)
		}
	}
}
