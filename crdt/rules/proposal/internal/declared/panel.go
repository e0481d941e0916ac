package declared

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// MaxCorrections is how often a result can be replaced or removed, so that its effects cannot be delayed for ever.
const MaxCorrections = 10

// Panel says who must sign one result, or its removal.
type Panel struct {
	// Scrutineer returns why a person cannot count this vote: they lack the role, or have an interest in it.
	Scrutineer func(record.ID) error

	// Tied reports whether two people are one, or one has used the other's account.
	Tied func(a, b record.ID) bool

	// Officer reports whether a person may correct the meeting's minutes. It is nil unless one of them must sign too.
	Officer func(record.ID) bool
}

// Check returns why a person cannot add their signature to those of the others, who have signed the same.
func (p Panel) Check(person record.ID, others []record.ID) error {
	if p.Officer != nil && p.Officer(person) && len(others) > 0 {
		return nil
	}
	if err := p.Scrutineer(person); err != nil {
		return err
	}
	if len(others) == 1 && p.Tied(person, others[0]) {
		return reason.New("room/one-household", others[0])
	}
	return nil
}

// Agreed returns the first two independent scrutineers among the signers, or nil while a signature is missing.
func (p Panel) Agreed(signers []record.ID) []record.ID {
	if p.Officer != nil && !slices.ContainsFunc(signers, p.Officer) {
		return nil
	}
	able := slices.DeleteFunc(slices.Clone(signers), func(id record.ID) bool { return p.Scrutineer(id) != nil })
	for i, second := range able {
		for _, first := range able[:i] {
			if !p.Tied(first, second) {
				return []record.ID{first, second}
			}
		}
	}
	return nil
}
