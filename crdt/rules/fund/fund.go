package fund

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// Fund describes a fund. Its balances are in the ledger, under its ID.
type Fund struct {
	_       struct{} `cbor:",toarray"`
	ID      record.ID
	Name    string
	Purpose string
	Origin  record.ID // the proposal or round that created it
}

// FundBody is the body of the effect that creates a fund or adds to one.
type FundBody struct {
	Name    string `field:"1"`
	Unit    string `field:"2"`
	Amount  int64  `field:"3"` // minor units from the treasury; may be 0
	Purpose string `field:"4"` // if empty, an existing fund keeps its purpose
}

// Check validates b without any state.
func (b FundBody) Check() error {
	if b.Amount < 0 || b.Amount > ledger.MaxAmount {
		return reason.New("amount/out-of-range", b.Amount, 0, int64(ledger.MaxAmount))
	}
	return cmp.Or(checkName(b.Name), checkNote(b.Purpose))
}

// checkName validates text that is or may become the name of a fund.
func checkName(name string) error {
	switch {
	case name == "" || len(name) > MaxNameLen:
		return reason.New("fund/name-length", MaxNameLen)
	case text.Same(name, member.Treasury) || text.LooksLikeID(name):
		return reason.New("fund/name-reserved", name)
	}
	return text.CheckName(name)
}

// PutFund applies the effect. The treasury may go below zero, as it may for any decided budget.
func (e Env) PutFund(b FundBody) error {
	if _, ok := e.People.Unit(b.Unit); !ok {
		return reason.New("unit/unknown", b.Unit)
	}
	id := ledger.FundID(b.Name)
	f, exists := e.Funds.Funds.Get(id)
	if !exists {
		f = Fund{ID: id, Name: b.Name, Origin: e.Act}
	}
	f.Purpose = cmp.Or(b.Purpose, f.Purpose)
	e.storeFund(f)
	party := ledger.PartyOf(id, 0)
	for n := 1; e.Ledger.Payments.Has(ledger.DerivedID(e.Act, LabelGrant, party)); n++ {
		party = ledger.PartyOf(id, n) // one proposal adds to the fund several times
	}
	return e.Ledger.PostDerived(e.People, ledger.Derived{
		Cause: e.Act, Label: LabelGrant, Party: party, By: e.People.Coop, From: e.People.Coop, To: id, Unit: b.Unit,
		Amount: b.Amount, Note: f.Purpose, Time: e.Time, Overdraw: true,
	})
}

func (e Env) storeFund(f Fund) {
	e.Funds.Funds.Put(f.ID, f)
	e.Ledger.PutOwner(ledger.Owner{ID: f.ID, Kind: ledger.OwnerFund, Name: f.Name})
}

// fundNamed resolves a body's reference to a fund, in which the zero ID is the treasury.
func (e Env) fundNamed(id record.ID) (record.ID, error) {
	if id = cmp.Or(id, e.People.Coop); !e.Ledger.IsFund(e.People, id) {
		return id, reason.New("fund/none", id.Short())
	}
	return id, nil
}

// Spendable returns how many minor units claims may take from a fund or the treasury now.
func (e Env) Spendable(k ledger.AccountKey) int64 {
	n := e.Ledger.Available(e.People, k)
	if k.Owner == e.People.Coop {
		n += e.People.TreasuryLimit(k.Unit) + e.Ledger.WorkingCapital(e.People, k.Unit)
	}
	return max(n, 0)
}
