package api_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/wish"
	"coop/ui/api"
)

// forwardRequest forwards a join request, as any member's program can.
type forwardRequest struct{ member.Card }

func (w forwardRequest) Statements(*wish.Author) ([]wish.Statement, error) {
	return []wish.Statement{{Kind: member.KindIntroduce, Body: w.Encode()}}, nil
}

// TestOneForwarderHidesNoOtherRequests checks that many requests forwarded by one member do not hide those of another.
func TestOneForwarderHidesNoOtherRequests(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	var cards []member.Card
	for i := range 12 {
		name := fmt.Sprint("Newcomer ", i)
		key := func(of string) *record.Private { return record.NewPrivate(record.DomainID.Hash([]byte(of + name))) }
		terms := member.CardTerms{Coop: ana.See().State.People.Coop, Name: name, DeviceName: "laptop"}
		c, err := member.NewCard(terms, key("invite"), key("root"), key("device"))
		if err != nil {
			t.Fatal(err)
		}
		cards = append(cards, c)
	}
	slices.SortFunc(cards, func(a, b member.Card) int { return a.Member().Compare(b.Member()) })
	last := cards[len(cards)-1] // of all that the co-op knows
	for _, c := range cards[:len(cards)-1] {
		others[0].Does(forwardRequest{c})
	}
	others[1].Does(forwardRequest{last})
	nodetest.AwaitSame(append(others, ana)...)
	door := ask(t, serve(t, ana), api.NewcomersR, none)
	if !slices.ContainsFunc(door.Carried, func(n api.Newcomer) bool { return n.ID == last.Device }) {
		t.Errorf("of %d cards %d are shown, and not the one that Chi brought", len(cards), len(door.Carried))
	}
}
