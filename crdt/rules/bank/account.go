package bank

import (
	"strings"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// DetailsSchemaName is the name of [DetailsSchema].
const DetailsSchemaName = "bank-details"

// DetailsSchema describes the erasable document that says where members send their top-ups. Nodes
// show it as it was created, so that its owner cannot redirect transfers by editing it.
func DetailsSchema() document.Schema {
	return document.Schema{Name: DetailsSchemaName, Fields: []document.Field{
		{Name: "holder", Type: document.String, MaxLen: 70, Write: document.ByOwner},
		{Name: "iban", Type: document.String, MaxLen: 34, Write: document.ByOwner},
		{Name: "bic", Type: document.String, MaxLen: 11, Write: document.ByOwner},
		{Name: "salt", Type: document.String, MaxLen: 64, Write: document.ByOwner},
	}}
}

// AccountBody is the body of the effect that creates an account, or replaces its details.
type AccountBody struct {
	Name     string           `field:"1"`
	Unit     string           `field:"2"`
	Kind     ledger.OwnerKind `field:"3"` // bank or cash
	Currency string           `field:"4"` // an ISO 4217 code
	Details  record.ID        `field:"5"` // a document of [DetailsSchema], or zero
}

// Check validates b without any state.
func (b AccountBody) Check() error {
	switch {
	case b.Name == "" || len(b.Name) > MaxNameLen:
		return reason.New("bank/name", MaxNameLen)
	case b.Kind != ledger.OwnerBank && b.Kind != ledger.OwnerCash:
		return reason.New("bank/kind", string(b.Kind))
	case len(b.Currency) != 3 || strings.Trim(b.Currency, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != "":
		return reason.New("bank/currency-code", b.Currency)
	}
	return text.CheckName(b.Name)
}

// CheckUnit returns an error unless the co-op has b's unit.
func (b AccountBody) CheckUnit(people *member.State) error {
	if _, ok := people.Unit(b.Unit); !ok {
		return reason.New("bank/unit", b.Unit)
	}
	return nil
}

// PutAccount creates an account, or updates the one of that name. Its kind, unit and currency cannot change.
func (s *State) PutAccount(people *member.State, l *ledger.State, b AccountBody) error {
	if err := b.CheckUnit(people); err != nil {
		return err
	}
	id := AccountID(people.Coop, b.Name)
	a, exists := s.Accounts.Get(id)
	switch owner, _ := l.Owners.Get(id); {
	case exists && (owner.Kind != b.Kind || owner.Unit != b.Unit || a.Currency != b.Currency):
		return reason.New("bank/name-taken", owner.Name)
	case !exists && s.Accounts.Len() >= MaxAccounts:
		return reason.New("bank/many-accounts", MaxAccounts)
	}
	a.ID = id
	a.Currency = b.Currency
	a.Details = b.Details
	s.Accounts.Put(id, a)
	l.PutOwner(ledger.Owner{ID: id, Kind: b.Kind, Name: b.Name, Unit: b.Unit})
	l.PutOwner(ledger.Owner{ID: SuspenseID(people.Coop), Kind: ledger.OwnerSuspense, Name: "suspense"})
	return nil
}

// Holds reports whether the co-op has a bank or cash account in a unit.
func (s *State) Holds(l *ledger.State, unit string) bool {
	for id := range s.Accounts.All() {
		if owner, _ := l.Owners.Get(id); owner.Unit == unit {
			return true
		}
	}
	return false
}
