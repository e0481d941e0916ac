package nodetest

import (
	"testing"

	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/start"
	"coop/node/wish"
)

// AsEarlierRelease returns a command that does what w does, also in a co-op that must upgrade. It sets up what an
// earlier release would have signed there.
func AsEarlierRelease(w wish.Wish) wish.Wish { return wish.Upkeep(w.Statements) }

// OnRules sets up a co-op on a version of the rules, with the unit euro. Ana has founded it and is its teller, and
// the others are members. All houses are connected and in sync.
func OnRules(t testing.TB, rules int64, others ...string) (street *Street, ana *House, rest []*House) {
	t.Helper()
	street = NewStreet()
	ana = FoundWith(t, street, start.FoundAs{Name: "Willow Street", As: "Ana", Units: []string{"euro"}, Rules: rules})
	return street, ana, ana.gather(street, true, others)
}

// earlierCode is [House.Code] for a co-op that must upgrade.
func (h *House) earlierCode() string {
	h.t.Helper()
	code, err := member.ParseInvite(h.RecoveryCode(h.Name))
	if err != nil {
		h.t.Fatal(err)
	}
	code.Member = record.ID{}
	body := member.NewInvite(code.Key().Public(), 1, code.Expires, false)
	h.Does(wish.Upkeep(func(*wish.Author) ([]wish.Statement, error) {
		return []wish.Statement{{Kind: member.KindInvite, Body: body}}, nil
	}))
	return code.String()
}
