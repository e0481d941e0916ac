package books

import (
	"cmp"

	"coop/crdt/ledger"
	"coop/crdt/record"
)

// The limits of a [BalancesBody]. The longest one fits a proposal's record.
const (
	MaxBalances = 200 // accounts
	MaxKeyLen   = 64  // bytes in a key, and in the name of the source
)

// BalancesBody is the body of the effect that carries balances over from another program. The treasury is the
// other side of each.
type BalancesBody struct {
	Source   string           `field:"1"` // the name of the program
	Unit     string           `field:"2"`
	Balances []OpeningBalance `field:"3"`
}

// OpeningBalance is the balance of one account of another program.
type OpeningBalance struct {
	Key     string    `field:"1"` // identifies the account in that program
	Account record.ID `field:"2"`
	Amount  int64     `field:"3"` // minor units; negative for a debt
}

// Check validates b without any state.
func (b BalancesBody) Check() error {
	checkKey := func(key string) error { return checkRange(int64(len(key)), 1, MaxKeyLen) }
	err := cmp.Or(checkKey(b.Source), checkRange(int64(len(b.Balances)), 1, MaxBalances))
	for _, o := range b.Balances {
		err = cmp.Or(err, checkKey(o.Key), checkRange(max(o.Amount, -o.Amount), 1, ledger.MaxAmount))
	}
	return err
}

// Total returns the sum of the balances.
func (b BalancesBody) Total() (sum int64) {
	for _, o := range b.Balances {
		sum += o.Amount
	}
	return sum
}

// Carried returns the payment that carried over an account of another program, if there is one.
func (e Env) Carried(source, key string) (ledger.Payment, bool) {
	id, _ := e.Books.carried.Get(ledger.PartyOf(source, key))
	return e.Ledger.Payments.Get(id)
}

// CarryOver posts opening balances, as the effect of a decision. It skips the accounts that any decision has
// carried over before.
func (e Env) CarryOver(b BalancesBody) error {
	for _, o := range b.Balances {
		party := ledger.PartyOf(b.Source, o.Key)
		if e.Books.carried.Has(party) {
			continue
		}
		d := ledger.Derived{
			Cause: e.Act, Label: LabelOpening, Party: party, From: e.People.Coop, To: o.Account, Unit: b.Unit,
			Amount: o.Amount, Note: b.Source + " #" + o.Key, Overdraw: true,
		}
		if o.Amount < 0 {
			d.From, d.To, d.Amount = d.To, d.From, -o.Amount
		}
		d.By = d.From
		if err := e.checkAdjustable(o.Account, b.Unit); err != nil {
			return err
		}
		if err := e.post(d); err != nil {
			return err
		}
		e.Books.carried.Put(party, ledger.DerivedID(d.Cause, d.Label, party))
	}
	return nil
}
