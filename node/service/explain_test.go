package service_test

import (
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/service"
	"coop/node/view"
)

// pass is the body of a record that hands over a teller's seat.
type pass struct {
	_        struct{} `cbor:",toarray"`
	From, To record.Key
	Revoke   bool
	RootSig  record.Sig
}

// TestRecordDescriptionNamesSubject checks that the description of a record names its subject and not only its kind.
func TestRecordDescriptionNamesSubject(t *testing.T) {
	a, b, ana := record.NewPrivate([32]byte{1}).Public(), record.NewPrivate([32]byte{2}).Public(), record.ID{1}
	end := time.UnixMilli(1_800_000_000_000)
	rule := func(all ...ledger.Accept) []byte {
		return record.Marshal(ledger.RuleBody{Accepts: append([]ledger.Accept{}, all...)})
	}
	for _, c := range []struct {
		kind string
		body []byte
		want *reason.Reason
	}{
		{member.KindInvite, member.NewInvite(a, 3, 0, false), reason.New("record/invites", a, 3)},
		{member.KindInvite, member.NewInvite(a, 1, end.UnixMilli(), true),
			reason.New("record/invites-asking", reason.New("record/invites-until", a, 1, end))},
		{member.KindUninvite, member.NewUninvite(a), reason.New("record/takes-invite-back", a)},
		{member.KindRevoke, member.NewRevoke(a), reason.New("record/takes-device-out", a)},
		{member.KindSeatPass, record.Marshal(pass{From: a, To: b}), reason.New("record/passes-seat", a, b)},
		{member.KindSeatPass, record.Marshal(pass{From: a, To: b, Revoke: true}), reason.New("record/passes-seat-out", a, b)},
		{member.KindForcedChange, member.ForcedChange{After: ana, Tellers: []record.Key{a, b}, Sigs: []member.Consent{}}.Encode(),
			reason.New("record/reseats", []record.Key{a, b}, 0)},
		{member.KindLeave, nil, reason.New("record/leaves")},
		{ledger.KindRule, rule(), reason.New("record/rule-none")},
		{ledger.KindRule,
			rule(ledger.Accept{From: []record.ID{}, Unit: "hour", Max: 5}, ledger.Accept{From: []record.ID{ana}, Unit: "euro", Max: 7}),
			reason.New("record/rule", []*reason.Reason{
				reason.New("record/rule-for-all", reason.Amount{N: 5, Unit: "hour"}),
				reason.New("record/rule-for", reason.Amount{N: 7, Unit: "euro"}, []record.ID{ana}),
			})},
		{member.KindInvite, []byte("spam"), reason.New("record/unreadable", member.KindInvite)},
	} {
		got := (&view.View{Subjects: service.Subjects}).Says(&record.Record{Header: record.Header{Kind: c.kind}, Body: c.body})
		if !got.Equal(*c.want) {
			t.Errorf("%s says %v, want %v", c.kind, got, c.want)
		}
	}
}
