package allapi_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/ui/api/peopleapi"
)

// forwardRequest forwards a join request, as any member's program can.
type forwardRequest struct{ member.JoinRequest }

func (cmd forwardRequest) Records(*command.Author) ([]command.Unsigned, error) {
	return []command.Unsigned{{Kind: member.KindIntroduce, Body: cmd.Encode()}}, nil
}

// TestOneForwarderHidesNoOtherRequests checks that many requests forwarded by one member do not hide those of another.
func TestOneForwarderHidesNoOtherRequests(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	var requests []member.JoinRequest
	for i := range 12 {
		name := fmt.Sprint("Newcomer ", i)
		key := func(of string) *record.Private { return record.NewPrivate(record.DomainID.Hash([]byte(of + name))) }
		terms := member.JoinRequestTerms{Coop: ana.See().State.People.Coop, Name: name, DeviceName: "laptop"}
		c, err := member.NewJoinRequest(terms, key("invite"), key("root"), key("device"))
		if err != nil {
			t.Fatal(err)
		}
		requests = append(requests, c)
	}
	slices.SortFunc(requests, func(a, b member.JoinRequest) int { return a.Member().Compare(b.Member()) })
	last := requests[len(requests)-1] // of all that the co-op knows
	for _, c := range requests[:len(requests)-1] {
		others[0].Does(forwardRequest{c})
	}
	others[1].Does(forwardRequest{last})
	nodetest.AwaitSame(append(others, ana)...)
	door := ask(t, serve(t, ana), peopleapi.NewcomersRoute, none)
	if !slices.ContainsFunc(door.Carried, func(n peopleapi.Newcomer) bool { return n.ID == last.Device }) {
		t.Errorf("of %d cards %d are shown, and not the one that Chi brought", len(requests), len(door.Carried))
	}
}
