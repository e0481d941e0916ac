package year

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
)

// MaxOpeningItems is how many items an [OpeningBody] can have. It is a protocol constant.
const MaxOpeningItems = 400

// OpeningBody is the body of the effect that states the balance sheet with which the books begin. The treasury is the
// other side of each item. An item replaces the one that an earlier decision stated for the same thing.
type OpeningBody struct {
	Day   bank.Day      `field:"1"` // the balances are those at its end
	Unit  string        `field:"2"`
	Items []OpeningItem `field:"3"`
}

// OpeningItem is one line of an opening balance sheet. It has either an account or a category.
type OpeningItem struct {
	Account  record.ID        `field:"1"` // a person, supplier, fund, bank account or cash box
	Category category.Code    `field:"2"` // an asset or a liability
	Class    period.ShareCode `field:"3"` // set if the item is the shares that Account holds
	// Amount is the money in a bank account or cash box, the value of a category, or the number of shares. For any
	// other account it is the credit balance, so that a debt is negative.
	Amount int64 `field:"4"`
}

// opened is an item as it was last stated.
type opened struct {
	_      struct{} `cbor:",toarray"`
	Day    bank.Day
	Amount int64
}

func (i OpeningItem) key(unit string) record.ID {
	return ledger.PartyOf(unit, i.Account, i.Category, i.Class)
}

// Check validates b without any state.
func (b OpeningBody) Check() error {
	if b.Day < 1 || b.Day > bank.MaxDay {
		return reason.New("bank/day-range")
	}
	if n := len(b.Items); n < 1 || n > MaxOpeningItems {
		return reason.New("opening/count", MaxOpeningItems)
	}
	seen := map[record.ID]bool{}
	for _, i := range b.Items {
		isAccount := i.Account != record.ID{}
		switch key := i.key(b.Unit); {
		case isAccount == (i.Category != "") || (i.Class != "" && (!isAccount || i.Amount < 0)) || seen[key]:
			return reason.New("opening/item")
		case max(i.Amount, -i.Amount) > ledger.MaxAmount || i.Amount < -ledger.MaxAmount:
			return reason.New("amount/out-of-range", i.Amount, -int64(ledger.MaxAmount), int64(ledger.MaxAmount))
		default:
			seen[key] = true
		}
	}
	return nil
}

// Opened returns the day and the amount with which a decision last stated an item, or zeros.
func (s *State) Opened(unit string, i OpeningItem) (bank.Day, int64) {
	was, _ := s.opened.Get(i.key(unit))
	return was.Day, was.Amount
}

// Open posts an opening balance sheet, as the effect of a decision.
func (e Env) Open(decision record.ID, b OpeningBody) error {
	if _, ok := e.People.Unit(b.Unit); !ok {
		return reason.New("unit/unknown", b.Unit)
	}
	signed := firstDayOf(e.Years.AuditedUntil(e.People))
	for _, i := range b.Items {
		was, _ := e.Years.opened.Get(i.key(b.Unit))
		if first := min(b.Day, cmp.Or(was.Day, b.Day)); first < signed {
			return reason.New("opening/audited", first.String())
		}
		if err := e.openItem(decision, b, i, was); err != nil {
			return err
		}
		e.Years.opened.Put(i.key(b.Unit), opened{Day: b.Day, Amount: i.Amount})
	}
	return nil
}

// openItem posts the difference between an item and what it was.
func (e Env) openItem(decision record.ID, b OpeningBody, i OpeningItem, was opened) error {
	if e.Bank.Accounts.Has(i.Account) && i.Class == "" {
		env := bank.Env{People: e.People, Ledger: e.Ledger, Final: e.IsFinal, Adjusted: e.Books.Adjusted,
			Keep: func(_, _, _ record.ID) {}}
		k := bank.Key{Account: i.Account, Day: b.Day, Amount: i.Amount}
		return e.Bank.Open(env, k, b.Unit, e.Time)
	}
	changes := []opened{{Day: b.Day, Amount: i.Amount - was.Amount}}
	if was.Day != b.Day && was.Amount != 0 {
		changes = []opened{{Day: b.Day, Amount: i.Amount}, {Day: was.Day, Amount: -was.Amount}}
	}
	carry := period.Env{People: e.People, Ledger: e.Ledger, Books: e.Books, Act: decision, Time: e.Time}
	for _, c := range changes {
		d := ledger.Derived{
			Party: ledger.PartyOf(i.key(b.Unit), c.Day), To: i.Account, Unit: b.Unit, Amount: c.Amount,
			Day: int64(c.Day),
		}
		var err error
		switch {
		case i.Category != "":
			err = e.openCategory(decision, i.Category, d)
		case i.Class != "":
			err = carry.BringInShares(i.Class, d)
		default:
			err = carry.BringIn(d)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// openCategory books a change in the value of an asset or a liability against the opening balances.
func (e Env) openCategory(decision record.ID, code category.Code, d ledger.Derived) error {
	c, _ := e.Categories.Get(code)
	if c.Kind != category.Asset && c.Kind != category.Liability {
		return cmp.Or(e.Categories.Check(code), error(reason.New("opening/category", c.Title())))
	}
	entry := bank.Entry{
		ID: ledger.DerivedID(decision, period.LabelOpening, d.Party), Day: bank.Day(d.Day), Counts: bank.Day(d.Day),
		Unit: d.Unit, Debit: code, Credit: category.Opening, Amount: max(d.Amount, -d.Amount), Time: e.Time,
		Status: bank.StatusBooked,
	}
	if (c.Kind == category.Liability) != (d.Amount < 0) {
		entry.Debit, entry.Credit = entry.Credit, entry.Debit
	}
	if e.Bank.Entries.Has(entry.ID) {
		return reason.New("opening/item")
	}
	if entry.Amount != 0 {
		e.Bank.Entries.Put(entry.ID, entry)
		e.Changed(entry.Day)
	}
	return nil
}
