package service

import (
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/year"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/years"
	"coop/node/view"
)

// balanceWarnings collects what is doubtful about the balances that a co-op brings along.
type balanceWarnings struct {
	*view.View
	unit          string
	twice, beyond []*reason.Reason
}

func (b *balanceWarnings) amount(n int64) reason.Amount { return reason.Amount{N: n, Unit: b.unit} }

// check collects warnings about a change to an account. held is the amount already booked for the same period.
func (b *balanceWarnings) check(account record.ID, change, held int64) {
	s, k := b.State, ledger.AccountKey{Unit: b.unit, Owner: account}
	if held != 0 {
		b.twice = append(b.twice, reason.New("movein/counts-twice", account, b.amount(held)))
	}
	if m, ok := s.People.Members.Get(account); ok && !m.Gone() && change != 0 {
		b.checkLimits(m.Name, s.Ledger.Account(k).Balance+change, s.Ledger.Limit(s.People, k))
	}
}

func (b *balanceWarnings) checkLimits(name string, balance, creditLimit int64) {
	// Every person has the same maximum, and this one may not be admitted yet.
	switch most := b.State.Ledger.MaxBalance(b.State.People, ledger.AccountKey{Unit: b.unit, Owner: b.Me.ID}); {
	case balance < -creditLimit:
		b.beyond = append(b.beyond, reason.New("movein/below-limit", name, b.amount(balance), b.amount(creditLimit)))
	case most > 0 && balance > most:
		b.beyond = append(b.beyond, reason.New("movein/above-limit", name, b.amount(balance), b.amount(most)))
	}
}

func (b *balanceWarnings) list() (all []*reason.Reason) {
	all = slices.Clone(b.twice[:min(len(b.twice), command.MaxWarnings)])
	if len(b.twice) > command.MaxWarnings {
		all = append(all, reason.New("table/more-errors", len(b.twice)-command.MaxWarnings))
	}
	if len(b.beyond) > 0 {
		all = append(all, reason.New("movein/beyond-limits", len(b.beyond)))
	}
	return append(all, b.beyond[:min(len(b.beyond), command.MaxWarnings)]...)
}

// movedBalanceWarnings returns the warnings about the rows that an import from another program proposes.
func movedBalanceWarnings(v *view.View, unit string, rows []MovedRow) []*reason.Reason {
	warnings := balanceWarnings{View: v, unit: unit}
	sums := map[record.ID]int64{}
	for _, r := range rows {
		sums[r.Account] += r.Amount
	}
	for _, r := range rows {
		sum := sums[r.Account]
		if r.Admits {
			warnings.checkLimits(r.Who, sum, v.State.People.CreditLimitOf(r.Account, unit))
		} else if sum != 0 {
			_, stated := v.State.Years.Opened(unit, year.OpeningItem{Account: r.Account})
			warnings.check(r.Account, sum, stated)
		}
		delete(sums, r.Account)
	}
	return append(warnings.list(), similarNames(v, rows)...)
}

// unopenedBanks asks for the money in each bank account that has no entries and is not among the stated items.
func unopenedBanks(v *view.View, unit string, stated []year.OpeningItem) (all []*reason.Reason) {
	if !amount.IsMoney(unit) || !v.State.Menus.Choice().Uses(menu.Bank) {
		return nil
	}
	inUnit := slices.DeleteFunc(accounts.BankAccounts(v.State), func(a accounts.BankAccount) bool {
		return a.Unit != unit
	})
	if len(inUnit) == 0 {
		return []*reason.Reason{reason.New("movein/no-bank")}
	}
	for _, a := range inUnit {
		isStated := slices.ContainsFunc(stated, func(i year.OpeningItem) bool { return i.Account == a.ID })
		entries := v.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: a.ID}).Entries
		isUsed := a.Opened != 0 || a.Waiting > 0 || entries > 0
		if a.Kind != ledger.OwnerCash && !isStated && !isUsed {
			all = append(all, reason.New("movein/unopened-bank", a.ID))
		}
	}
	return all
}

// similarNames warns of the people whom an import admits although a member or an earlier row has nearly their name.
func similarNames(v *view.View, rows []MovedRow) (all []*reason.Reason) {
	var names, plain []string
	for _, m := range v.State.People.Members.All() {
		names, plain = append(names, m.Name), append(plain, view.PlainName(m.Name))
	}
	for _, r := range rows {
		if !r.Admits {
			continue
		}
		own := view.PlainName(r.Name)
		if i := slices.IndexFunc(plain, func(other string) bool { return view.NearlySame(own, other) }); i >= 0 {
			all = append(all, reason.New("import/row", r.Row, reason.New("movein/similar-name", r.Who, names[i])))
		}
		names, plain = append(names, r.Who), append(plain, own)
	}
	if len(all) > command.MaxWarnings {
		return append(all[:command.MaxWarnings], reason.New("table/more-errors", len(all)-command.MaxWarnings))
	}
	return all
}

// OpeningWarnings says which balances of an undecided sheet exceed a limit, may count twice or may lack their sign, and
// whether it needs several votes.
func OpeningWarnings(v *view.View, b year.OpeningBody) (all []*reason.Reason) {
	warnings := balanceWarnings{View: v, unit: b.Unit}
	corrects := false
	var owedClients []record.ID
	for _, i := range b.Items {
		if i.Category != "" || i.Class != "" || i.Amount == 0 || v.State.Bank.Accounts.Has(i.Account) ||
			!v.Sees(i.Account) {
			continue
		}
		held := heldOn(v, ledger.AccountKey{Unit: b.Unit, Owner: i.Account}, b.Day)
		day, was := v.State.Years.Opened(b.Unit, i)
		if day <= b.Day {
			held -= was
		}
		warnings.check(i.Account, i.Amount-was, held)
		corrects = corrects || was != 0
		if i.Amount > 0 && v.State.Clients.Clients.Has(i.Account) {
			owedClients = append(owedClients, i.Account)
		}
	}
	if owedClients != nil {
		all = append(all, reason.New("opening/client-credit", owedClients[:min(len(owedClients), command.MaxWarnings)]))
	}
	for _, inv := range v.State.Invoices.Invoices.All() {
		if !corrects && !inv.Withdrawn && inv.Unit == b.Unit && inv.Day <= b.Day {
			all = append(all, reason.New("opening/invoices", b.Day.String()))
			break
		}
	}
	if n := len(years.OpeningProposals(b)); n > 1 {
		all = append(all, reason.New("opening/parts", n))
	}
	all = append(all, warnings.list()...)
	if years.StatedOpening(v, b.Unit).Day == 0 { // a correction states only what changes
		all = append(all, unopenedBanks(v, b.Unit, b.Items)...)
	}
	return all
}

// heldOn returns an account's balance at the end of a day, with what was carried over from another program on any day.
func heldOn(v *view.View, k ledger.AccountKey, day bank.Day) (sum int64) {
	years, books := v.State.YearEnv(), v.State.BooksEnv()
	for entry, p := range v.State.Ledger.Statement(k, 0) {
		var carried ledger.Payment
		if source, key, ok := strings.Cut(p.Note, " #"); ok {
			carried, _ = books.Carried(source, key)
		}
		if carried.ID == p.ID || years.DateOf(p).Day <= day {
			sum += entry.Change
		}
	}
	return sum
}
