package period

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
)

// The limits of a [BalancesBody]. The longest one fits a proposal's record.
const (
	MaxBalances = 200 // accounts
	MaxKeyLen   = 64  // bytes in a key, and in the name of the source
)

// maxDecidedDay is the last day that a decision can state, 31 December 2199.
const maxDecidedDay = 84_005

// BalancesBody is the body of the effect that carries balances over from another program. The treasury is the
// other side of each.
type BalancesBody struct {
	Source   string           `field:"1"` // the name of the program
	Unit     string           `field:"2"`
	Balances []OpeningBalance `field:"3"`
	Day      int64            `field:"4,since=5"` // see [ledger.Derived.Day]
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
	err = cmp.Or(err, checkRange(b.Day, 0, maxDecidedDay))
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
			Label: LabelOpening, Party: party, To: o.Account, Unit: b.Unit, Amount: o.Amount,
			Note: b.Source + " #" + o.Key, Day: b.Day,
		}
		if err := e.checkAdjustable(o.Account, b.Unit); err != nil {
			return err
		}
		if err := e.postSigned(e.People.Coop, d); err != nil {
			return err
		}
		e.Books.carried.Put(party, ledger.DerivedID(e.Act, d.Label, party))
	}
	return nil
}

// BringIn posts a change of the opening balance of d.To, which may be negative. The treasury is the other side.
func (e Env) BringIn(d ledger.Derived) error {
	if err := e.checkAdjustable(d.To, d.Unit); err != nil {
		return err
	}
	if d.To == e.People.Coop || e.Ledger.KindOf(d.To) == ledger.OwnerSuspense {
		return reason.New("opening/account", d.To)
	}
	d.Label = LabelOpening
	return e.postSigned(e.People.Coop, d)
}

// BringInShares is like [Env.BringIn], for a change of d.Amount in the shares that d.To held when the books began.
func (e Env) BringInShares(code ShareCode, d ledger.Derived) error {
	c, err := e.class(ShareCode(text.Begin(string(code), MaxKeyLen)))
	holder, m := d.To, Movement{Kind: MovementPurchase, Change: d.Amount}
	switch {
	case err != nil || m.Change == 0:
		return err
	case m.Change > 0:
		err = cmp.Or(e.checkOwner(holder), checkRange(m.Change, 1, c.maxCount()))
	default:
		m.Kind, err = MovementCorrection, e.checkFree(code, holder, -m.Change)
	}
	d.Amount *= c.Price
	if err := cmp.Or(err, e.checkHolds(c.Capital, d.Unit)); err != nil {
		return err
	}
	if err := e.BringIn(d); err != nil {
		return err
	}
	d.Label, d.To = LabelSharePurchase, c.Capital
	if m.Change < 0 {
		d.Label = LabelShareReversal
	}
	e.move(code, holder, m)
	return e.postSigned(holder, d)
}

// postSigned posts a payment that the current decision orders. If its amount is negative, it goes the other way.
func (e Env) postSigned(from record.ID, d ledger.Derived) error {
	d.Cause = e.Act
	d.From = from
	d.Overdraw = true
	if d.Amount < 0 {
		d.From, d.To, d.Amount = d.To, d.From, -d.Amount
	}
	d.By = d.From
	return e.post(d)
}
