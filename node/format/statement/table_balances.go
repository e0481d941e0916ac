package statement

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
)

// account collects the rows of one account.
type account struct {
	Statement
	entries []entry

	// closesOnEitherSide is set if the closing balance is in the column of debits or credits. A cash book writes it
	// on the side that makes both totals equal, which is the opposite of its sign.
	closesOnEitherSide bool
	assumedZero        bool // whether that sign was reversed to fit an opening balance of zero, which no row states
}

// entry is a booked row.
type entry struct {
	Line
	row     int
	balance *Amount // the balance after it, if the row has one
	blank   bool    // whether it looks like a payment, but has no amount
}

func (e entry) hasBalance() bool { return e.balance != nil }

func compareDays(x, y entry) int { return x.Day.Compare(y.Day) }

// isChecked reports whether the table has enough balances to expose a wrong reading of the amounts.
func (a *account) isChecked() bool {
	const enough = 3
	balances := 0
	for _, e := range a.entries {
		if e.hasBalance() {
			balances++
		}
	}
	return balances >= enough || (a.Opening != nil && (a.Closing != nil || balances > 0))
}

// hasRunningBalance reports whether there are several entries, and each has a balance.
func (a *account) hasRunningBalance() bool {
	return len(a.entries) > 1 && !slices.ContainsFunc(a.entries, func(e entry) bool { return !e.hasBalance() })
}

// statement orders the entries and derives the balances from the running balance, if there is one.
func (a *account) statement() (Statement, error) {
	s := a.Statement
	if len(a.entries) == 0 {
		return s, nil
	}
	opening, err := a.orderEntries()
	if err = cmp.Or(err, a.checkBlanks()); err != nil {
		return s, err
	}
	var sum Amount
	s.Lines = make([]Line, 0, len(a.entries))
	for _, e := range a.entries {
		s.Lines, sum = append(s.Lines, e.Line), sum+e.Amount
	}
	if opening != nil {
		s.Opening = cmp.Or(s.Opening, &Balance{Day: a.entries[0].Day, Amount: *opening})
		s.Closing = cmp.Or(s.Closing, &Balance{Amount: *opening + sum})
	}
	if end := cmp.Or(s.Opening, &Balance{}).Amount + sum; a.closesOnEitherSide && s.Closing.Amount == -end {
		s.Closing.Amount, a.assumedZero = end, s.Opening == nil && end != 0
	}
	if s.Closing != nil && s.Closing.Day.IsZero() {
		s.Closing.Day = slices.MaxFunc(a.entries, compareDays).Day
	}
	return s, nil
}

// orderEntries puts the oldest entry first, and returns the balance before it if any entry has a balance.
func (a *account) orderEntries() (*Amount, error) {
	entries := a.entries
	if entries[0].Day.After(entries[len(entries)-1].Day) {
		slices.Reverse(entries)
	}
	opening, broken := runningBalance(entries)
	if broken == 0 {
		return opening, nil
	}
	for range 2 { // within each day, the newest or the oldest entry may come first
		slices.Reverse(entries)
		slices.SortStableFunc(entries, compareDays)
		if opening, still := runningBalance(entries); still == 0 {
			return opening, nil
		}
	}
	if opening, ok := chainStart(entries); ok {
		return &opening, nil
	}
	return nil, reason.New("statement/running-balance", broken)
}

// chainStart returns the opening balance of entries that are sorted only by day. Each must begin with the balance
// that another ends with, except for one on the first day. The one that is left at the end must be on the last day.
func chainStart(entries []entry) (opening Amount, ok bool) {
	ends := map[Amount]int{}
	for _, e := range entries {
		if !e.hasBalance() {
			return 0, false
		}
		ends[*e.balance]++
		ends[*e.balance-e.Amount]--
	}
	loose := 0
	for _, n := range ends {
		loose += max(n, -n)
	}
	start := slices.IndexFunc(entries, func(e entry) bool {
		return ends[*e.balance-e.Amount] < 0 && e.Day.Equal(entries[0].Day)
	})
	closes := slices.ContainsFunc(entries, func(e entry) bool {
		return ends[*e.balance] > 0 && e.Day.Equal(entries[len(entries)-1].Day)
	})
	if loose != 2 || start < 0 || !closes {
		return 0, false
	}
	return *entries[start].balance - entries[start].Amount, true
}

// checkBlanks fails for a row without an amount, unless the balances around it show that no money is missing.
func (a *account) checkBlanks() error {
	before, unproven := a.Opening != nil, 0
	for _, e := range a.entries {
		switch {
		case e.blank && !before:
			return reason.New("statement/row-amount", e.row, "")
		case e.hasBalance():
			before, unproven = true, 0
		case e.blank:
			unproven = e.row
		}
	}
	if unproven != 0 && a.Closing == nil {
		return reason.New("statement/row-amount", unproven, "")
	}
	return nil
}

// runningBalance returns the balance before the first entry, or nil if no entry has a balance.
// broken is the number of the first row whose balance does not follow from the rows before it.
func runningBalance(entries []entry) (opening *Amount, broken int) {
	var sum Amount
	for _, e := range entries {
		switch sum += e.Amount; {
		case e.balance == nil:
		case opening == nil:
			opening = new(*e.balance - sum)
		case *opening+sum != *e.balance:
			return nil, e.row
		}
	}
	return opening, 0
}
