package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectTrustees makes the devices in Keys the trustees of secret ballots, and discards the unused keys.
const EffectTrustees = "trustees"

// Limits of trustees and their keys. They are constants of the protocol.
const (
	MinTrustees, MaxTrustees = 3, 7

	StockedKeys  = 8                // keys that are ready or being made
	LowKeys      = reservedKeys + 1 // with fewer ready keys, most polls must wait
	reservedKeys = 2                // keys that only suspensions and expulsions may take
	maxFailures  = 3                // failed ceremonies after which no new one starts
)

// Trustees are the devices that make the keys for secret ballots. Its slices must not be modified.
type Trustees struct {
	_        struct{}     `cbor:",toarray"`
	Decision record.ID    // the proposal that named them
	Devices  []record.Key // empty if none were named
	Started  uint64       // the number of ceremonies so far, including those of earlier trustees
	Stock    []record.ID  // the ceremonies that are under way or have an unused key, oldest first
	Failed   []record.ID  // the ceremonies that a trustee aborted; see [Ceremony.Blamed]
	Lost     record.Key   // a trustee's device that was removed, or zero
}

// Stopped reports whether no ceremony will start until the members name trustees again.
func (t Trustees) Stopped() bool { return len(t.Failed) >= maxFailures || t.Lost != record.Key{} }

func (t Trustees) without(ceremony record.ID) Trustees {
	t.Stock = slices.DeleteFunc(slices.Clone(t.Stock), func(id record.ID) bool { return id == ceremony })
	return t
}

// Trustees returns the current trustees.
func (s *State) Trustees() Trustees {
	t, _ := s.trustees.Get(record.ID{})
	return t
}

// ReadyKeys returns how many keys are complete and unused.
func (s *State) ReadyKeys() (n int) {
	for _, id := range s.Trustees().Stock {
		if s.isReady(id) {
			n++
		}
	}
	return n
}

func (s *State) isReady(id record.ID) bool { return s.ceremony(id).Round == RoundReady }

// AwaitedTrustees returns the trustees that owe a record to a ceremony.
func (s *State) AwaitedTrustees() []record.Key {
	t := s.Trustees()
	return slices.DeleteFunc(slices.Clone(t.Devices), func(device record.Key) bool {
		return !slices.ContainsFunc(t.Stock, func(id record.ID) bool { return s.ceremony(id).awaits(device) })
	})
}

// restock stores t, after starting the ceremonies that its stock lacks.
func (s *State) restock(t Trustees) {
	for ; len(t.Stock) < StockedKeys && !t.Stopped(); t.Started++ {
		id := record.DomainDerived.Hash(record.Marshal([]any{t.Decision, "ceremony", t.Started}))
		s.Ceremonies.Put(id, newCeremony(id, t.Devices))
		t.Stock = append(slices.Clip(t.Stock), id)
	}
	s.trustees.Put(record.ID{}, t)
}

// discardStock abandons the unused keys, and returns the trustees without them.
func (s *State) discardStock() Trustees {
	t := s.Trustees()
	for _, id := range t.Stock {
		s.Ceremonies.Put(id, Ceremony{ID: id, Round: RoundDiscarded})
	}
	t.Stock = nil
	return t
}

// ReviewTrustees discards the unused keys if a trustee's device has been removed. Call it after every removal.
func (s *State) ReviewTrustees(people *member.State) {
	for _, device := range s.Trustees().Devices {
		if !people.Stands(device) {
			t := s.discardStock()
			t.Lost = device
			s.restock(t)
			return
		}
	}
}

var secretEffects = addedBy(member.SecretBallots, map[string]effectSpec{EffectTrustees: {
	rule:       Constitutional,
	usedFields: func(e Effect) Effect { return Effect{Keys: e.Keys} },
	checkForm: func(e Effect) error {
		if n := len(e.Keys); n < MinTrustees || n > MaxTrustees {
			return reason.New("trustees/number", n, MinTrustees, MaxTrustees)
		}
		return nil
	},
	checkRefs: tellersEffect.checkRefs,
	apply:     nameTrustees,
	describe:  func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/trustees", e.Keys) },
}})

func nameTrustees(on Subjects, p Proposal, e Effect) error {
	var owners []record.ID
	for _, device := range e.Keys {
		m, err := on.People.Author(device)
		switch {
		case err != nil:
			return err
		case !on.People.InGoodStanding(m):
			return reason.New("trustees/not-member", m.ID)
		case slices.Contains(owners, m.ID):
			return reason.New("trustees/twice", m.ID)
		}
		owners = append(owners, m.ID)
	}
	before := on.Proposals.discardStock()
	on.Proposals.restock(Trustees{Decision: p.ID, Devices: e.Keys, Started: before.Started})
	return nil
}
