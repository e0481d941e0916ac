package reconcile

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/wage"
	"coop/node/service/banking/reconcile/internal/names"
	"coop/node/service/debts"
)

// A due is the amount of a line that would settle something in an account.
type due struct {
	account record.ID
	amount  int64
}

// A candidate is an account that a line may be for, because it is due the line's amount.
type candidate struct {
	account record.ID
	certain bool
}

// indexDues returns the wages, claims and balances that are unpaid. A member's whole credit has no kind.
func (m *Matcher) indexDues() map[due][]debts.Unpaid {
	all := map[due][]debts.Unpaid{}
	for _, u := range m.unpaid() {
		toPerson := (u.Kind == "claim" || u.Kind == "balance") && m.state.People.Members.Has(u.Party)
		k := (due{u.Party, u.Left})
		if u.Unit == m.unit && (toPerson || m.isPay(u.Party)) {
			all[k] = append(all[k], u)
		}
	}
	for id, who := range m.state.People.Members.All() {
		k := due{id, -bank.Withdrawable(m.state.Ledger, ledger.AccountKey{Unit: m.unit, Owner: id})}
		if k.amount != 0 && !who.Gone() && all[k] == nil {
			all[k] = []debts.Unpaid{{}}
		}
	}
	return all
}

// isDue reports whether a line has the amount of something unpaid in an account. That can be a member's credit only
// if withCredit is set.
func (m *Matcher) isDue(account record.ID, k bank.Key, withCredit bool) bool {
	if s, ok := m.supplier(account); ok {
		return s.isSettledBy(k.Amount) || (k.Amount < 0 && slices.Contains(s.invoices, -k.Amount))
	}
	return slices.ContainsFunc(m.dues()[due{account, k.Amount}], func(u debts.Unpaid) bool {
		return (u.Kind != "" || withCredit) && (u.Kind != "wage" || k.Day >= u.PayableFrom())
	})
}

// candidates returns the accounts that are due a line's amount, among those of the parties that it names. If its
// present account is due it too, and is remembered or has a cited invoice, that comes first.
func (p *planner) candidates(m *Matcher, l *Line, guessMembers bool) (all []candidate) {
	add := func(account record.ID, certain bool) {
		if !m.isDue(account, l.Key, guessMembers || l.Evidence != "") {
			return
		}
		if i := slices.IndexFunc(all, func(c candidate) bool { return c.account == account }); i >= 0 {
			all[i].certain = all[i].certain || certain
		} else {
			all = append(all, candidate{account, certain})
		}
	}
	if (l.Evidence == BySender && (p.isParty(l.Other) || m.isPay(l.Other))) ||
		(l.Evidence == ByInvoice && len(m.citedDebts(l)) > 0) {
		add(l.Other, !l.Guess)
	}
	least := names.Partial
	if l.typed.Category != "" { // a name among other words does not count against the user's choice
		least = names.Same
	} else if len(all) > 0 && all[0].certain && l.Account != "" { // nor a part of one against an account number
		least = names.Whole
	}
	parties := m.partiesOf(l.Line, least)
	if person, ok := m.referenced(l.Line); ok {
		parties = []nameMatch{{ID: person, Fit: names.Same}}
	}
	for i, party := range parties {
		switch {
		case p.State.People.Members.Has(party.ID):
			add(party.ID, false)
			onlyWholeName := i == 0 && party.Fit >= names.Whole && (len(parties) == 1 || parties[1].Fit < names.Whole)
			add(wage.AccountID(party.ID), onlyWholeName)
		case party.Fit != names.Lone || !hasName(l.Line): // Farm Insurance is not Farm, though Bo Lind may be Bo
			add(party.ID, false)
		}
	}
	return all
}

func (l *Line) isTie() bool { return l.Doubt != nil && l.Doubt.Code == "doubt/tie" }

// suggestOwed compares the names of a line with the amounts that are unpaid, and reports whether any fit. That goes
// before what the payee was paid for earlier. Only a wage can be certain. If several accounts fit, the line stays with
// the one that it has among them, or else goes to suspense, and the user is asked.
func (p *planner) suggestOwed(m *Matcher, l *Line, guessMembers bool) bool {
	topUp := l.Evidence == BySender && l.Key.Amount > 0 && p.State.People.Members.Has(l.Other)
	if l.Evidence == ByPayout || l.Evidence == ByReference || (!l.Guess && (topUp || l.Evidence == ByInvoice)) {
		return false
	}
	all := p.candidates(m, l, guessMembers)
	if m.isRejected(l.sender) && !isTextKey(l.sender) {
		all = slices.DeleteFunc(all, func(c candidate) bool { return !c.certain })
	}
	if len(all) == 0 && (l.Evidence == "" || p.State.Ledger.IsFund(p.State.People, l.Other)) &&
		p.State.Wages.Debts.Len() > 0 && m.isDue(deductionsAccount(), l.Key, false) {
		all = []candidate{{account: deductionsAccount()}} // the books have no name for those who receive them
	}
	if len(all) == 0 {
		return false
	}
	first := all[0]
	switch _, isSupplier := m.supplier(first.account); {
	case len(all) > 1:
		l.Guess, l.Doubt = true, reason.New("doubt/tie", first.account, all[1].account)
		if l.Other != first.account || (l.Evidence == ByInvoice && len(m.citedDebts(l)) == 0) {
			l.Version = bank.Version{Other: m.suspense}
			l.Evidence = ""
			l.Guess = false
		}
	case m.isPay(first.account):
		l.Version = bank.Version{Other: first.account}
		l.Evidence = byUnpaid
		l.Guess = !first.certain
	case l.Other == first.account:
	case isSupplier:
		l.Version = bank.Version{Other: first.account}
		l.Evidence = ByInvoice
		l.Guess = true
	default:
		l.Version = bank.Version{Other: first.account}
		l.Evidence = byUnpaid
		l.Guess = true
		k := due{first.account, l.Key.Amount}
		m.dues()[k] = m.dues()[k][1:] // another line cannot pay it too
	}
	return true
}
