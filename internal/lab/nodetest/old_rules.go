package nodetest

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node"
	"coop/node/command"
	"coop/node/start"
)

// AsEarlierRelease returns a command that does what cmd does, also in a co-op that must upgrade. It sets up what an
// earlier release would have signed there.
func AsEarlierRelease(cmd command.Command) command.Command { return command.Upkeep(cmd.Records) }

// OnRules sets up a co-op on a version of the rules, with the unit euro. Ana has founded it and is its teller, and
// the others are members. All houses are connected and in sync.
func OnRules(t testing.TB, rules int64, others ...string) (street *Street, ana *House, rest []*House) {
	t.Helper()
	street = NewStreet()
	ana = FoundWith(t, street, start.FoundAs{Name: "Willow Street", As: "Ana", Units: []string{"euro"}, Rules: rules})
	return street, ana, ana.gather(street, true, others)
}

// InviteAsEarlierRelease returns an invitation to a co-op that must upgrade. The node's user is called inviter.
func InviteAsEarlierRelease(t testing.TB, n *node.Node, inviter string) string {
	t.Helper()
	unsigned, err := n.InviteOne(t.Context(), 0, inviter)
	if err != nil {
		t.Fatal(err)
	}
	code, err := member.ParseInvite(unsigned.Code)
	if err != nil {
		t.Fatal(err)
	}
	code.Member = record.ID{}
	body := member.NewInvite(code.Key().Public(), 1, code.Expires, false)
	invite := command.Unsigned{Kind: member.KindInvite, Body: body}
	sign := command.Upkeep(func(*command.Author) ([]command.Unsigned, error) { return []command.Unsigned{invite}, nil })
	if _, err := n.Do(t.Context(), sign); err != nil {
		t.Fatal(err)
	}
	return code.String()
}
