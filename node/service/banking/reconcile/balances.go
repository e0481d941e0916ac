package reconcile

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/node/format/statement"
)

// planOpening books the opening balance of an account's earliest statement to the treasury. It is dated the day
// before the first line, because formats disagree about its day. It replaces a later one.
func (p *planner) planOpening(stated *statement.Balance) error {
	k, found, err := p.findOpening(stated)
	_, known := p.State.Bank.Line(k)
	if err != nil || !found || (!known && p.State.Bank.FirstDay(p.Account.ID) <= k.Day) {
		return err
	}
	l := Line{Key: k, Evidence: ByChoice}
	l.Day, l.Amount, l.Other = k.Day.Time(), statement.FromMinor(k.Amount, p.scale), p.State.People.Coop
	p.compare(&l)
	if l.Status == Closed || p.State.Bank.Posted.Has(k) {
		return nil
	}
	if (l.Sign || l.Status == New) && (k.Amount != 0 || p.Account.Opened != 0) {
		p.Opening = &l
	}
	for later := range p.State.Bank.WaitingLines(p.Account.ID) {
		if later.N == 0 && later.Key != l.Key && p.signers.IsTreasurer(p.Me.ID) {
			p.discard = append(p.discard, later.Key)
		}
	}
	return nil
}

// findOpening returns the balance before the file's lines. If the file states none, it is the account's opening
// balance less the lines that this includes.
func (p *planner) findOpening(stated *statement.Balance) (k bank.Key, found bool, err error) {
	switch k.Account = p.Account.ID; {
	case len(p.Lines) > 0:
		first, _ := p.days()
		k.Day = first - 1
	case stated != nil && !stated.Day.IsZero() && p.Account.Opened == 0:
		k.Day = bank.DayOf(stated.Day)
	default:
		return k, false, nil
	}
	if stated != nil {
		k.Amount, err = p.minor(stated.Amount)
		return k, true, err
	}
	old, opened := p.State.Bank.Opening(k.Account)
	if !opened {
		old = p.withheldOpening()
	}
	if waiting, ok := p.waitingOpening(); ok && waiting.Day > k.Day {
		old = waiting
	}
	k.Amount = old.Amount
	for _, l := range p.Lines {
		if l.Key.Day <= old.Day {
			k.Amount -= l.Key.Amount
		}
	}
	return k, old.N == 0 && old.Day > k.Day, nil
}

func (p *planner) waitingOpening() (bank.Key, bool) {
	for first := range p.State.Bank.WaitingLines(p.Account.ID) {
		return first.Key, first.N == 0
	}
	return bank.Key{}, false
}

// currentOpening returns the opening balance that waits, or else the posted one.
func (p *planner) currentOpening() (bank.Key, bool) {
	if waiting, ok := p.waitingOpening(); ok {
		return waiting, true
	}
	return p.State.Bank.Opening(p.Account.ID)
}

// replacedOpening returns the opening balance that the plan discards or replaces.
func (p *planner) replacedOpening() (bank.Key, bool) {
	if len(p.discard) > 0 {
		return p.discard[0], true
	}
	old, posted := p.State.Bank.Opening(p.Account.ID)
	return old, posted && p.Opening != nil
}

// admits reports whether a line can be signed after the planned opening balance.
func (p *planner) admits(k bank.Key) bool {
	return p.Opening != nil || (k.Day > p.keptDay && p.State.Bank.Admits(p.State.People, p.Account.Account, k))
}

// awaitsOpening reports whether a line cannot be posted until an earlier opening balance is confirmed.
func (p *planner) awaitsOpening(k bank.Key) bool {
	return k.N != 0 && k.Day <= p.Account.Opened && (p.Opening == nil || p.Opening.Status != Confirming)
}

// planClosing signs the closing balance, unless that would change nothing or its day has not come yet.
func (p *planner) planClosing() error {
	if p.Closing == nil {
		return nil
	}
	balance, err := p.minor(p.Closing.Amount)
	c := bank.ClosingBody{Day: bank.DayOf(p.Closing.Day), Balance: balance}
	if err != nil || c.Day < max(p.Account.Reconciled, p.Account.Opened) {
		return err
	}
	held := p.State.Bank.Held(p.State.Ledger, p.Account.ID, c.Day)
	p.Difference = balance - p.expected(c.Day)
	if cheques := p.unclearedCheques(c.Day, p.Difference); cheques != nil {
		c.Balance, p.Difference = balance-p.Difference, 0
		p.Warnings = append(p.Warnings, reason.New("bank/uncleared", strings.Join(cheques, ", "), p.amount(c.Balance)))
	}
	stated := false
	for _, o := range p.Account.Closings {
		if o == (bank.Closing{Day: c.Day, Balance: c.Balance, By: p.Me.ID}) {
			return nil
		}
		stated = stated || o.Day == c.Day
	}
	done := c.Day == p.Account.Reconciled && held == c.Balance
	if !done && c.Day <= bank.DayOf(p.Now)+1 && (stated || p.signers.IsTreasurer(p.Me.ID)) {
		p.closing = c
	}
	return nil
}

// signedSum returns the sum of the posted and waiting lines through a day, without those that the import replaces.
func (p *planner) signedSum(day bank.Day) int64 {
	sum := p.State.Bank.Held(p.State.Ledger, p.Account.ID, day)
	_, waits := p.waitingOpening()
	if old, ok := p.State.Bank.Opening(p.Account.ID); ok && old.Day <= day && (waits || p.Opening != nil) {
		sum -= old.Amount
	}
	for l := range p.State.Bank.WaitingLines(p.Account.ID) {
		whole, _ := p.State.Bank.WholeOf(l.Key)
		if l.Day <= day && !slices.Contains(p.discard, l.Key) && !p.State.Bank.Posted.Has(whole) {
			sum += l.Amount
		}
	}
	return sum
}

// expected returns what the account holds after the import, at the end of a day on or after the file's last line.
func (p *planner) expected(day bank.Day) int64 {
	sum := p.signedSum(day)
	for _, l := range p.repeated {
		if !p.isKnown(l.Key) {
			sum += l.Key.Amount
		}
	}
	for l := range p.allLines {
		if !p.isKnown(l.Key) && l.Status != Closed && l.Resembles == "" && !l.Reversed {
			sum += l.Key.Amount
		}
	}
	return sum
}
