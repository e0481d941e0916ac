package node

import (
	"testing"

	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/store"
)

// TestRefusalsAreBounded checks that only the oldest refusal is forgotten at the limit.
func TestRefusalsAreBounded(t *testing.T) {
	s, err := store.OpenMemory()
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	cards := make([]member.Card, MaxRefusals+1)
	for i := range cards {
		cards[i].Device = record.Key{byte(i), byte(i >> 8)}
	}
	if err := (&refusals{store: s}).add(cards); err != nil {
		t.Fatal(err)
	}
	r, err := loadRefusals(s)
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range cards {
		if r.has(c) != (i > 0) {
			t.Errorf("refusal %d is remembered: %v", i, r.has(c))
		}
	}
}
