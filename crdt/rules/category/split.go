package category

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
)

// Part is the share of an amount that belongs to one category.
type Part struct {
	_        struct{} `cbor:",toarray"`
	Category Code
	Amount   int64 // minor units; negative for a deduction, such as a fee that was kept from a grant
}

// Split divides a positive amount among categories. An empty split leaves it without a category.
type Split []Part

// Whole returns the split that gives all of an amount to one category, or nil for the empty code.
func Whole(code Code, amount int64) Split {
	if code == "" {
		return nil
	}
	return Split{{Category: code, Amount: amount}}
}

// Check returns an error unless a category exists.
func (s *State) Check(code Code) error {
	if _, ok := s.Get(code); !ok {
		return reason.New("category/unknown", text.Begin(string(code), MaxCodeLen))
	}
	return nil
}

// CheckSplit returns an error unless split is empty, or divides total among different categories.
func (s *State) CheckSplit(split Split, total int64) error {
	if len(split) > MaxParts {
		return reason.New("category/many-parts", MaxParts)
	}
	sum := int64(0)
	for i, p := range split {
		switch err := s.Check(p.Category); {
		case err != nil:
			return err
		case (p.Amount == 0) != (p.Category == ZeroRated), p.Amount > ledger.MaxAmount || p.Amount < -ledger.MaxAmount:
			return reason.New("category/part-amount")
		case slices.ContainsFunc(split[:i], func(o Part) bool { return o.Category == p.Category }):
			return reason.New("category/twice")
		}
		sum += p.Amount
	}
	if len(split) > 0 && sum != total {
		return reason.New("category/sum")
	}
	return nil
}
