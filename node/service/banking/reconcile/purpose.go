package reconcile

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
	"coop/node/service/accounts"
	"coop/node/service/debts"
)

// assign gives a line its counter-account and its purpose. chosen is the account that the user typed, or "".
func (p *planner) assign(m *Matcher, l *Line, chosen string, guessMembers bool) (err error) {
	if chosen != "" {
		chosen, _ = debts.FindPayee(p.State, chosen)
	}
	switch {
	case p.assignSale(l, chosen):
	case chosen == "":
		l.Version, l.Evidence, l.Guess = m.match(l.Line, l.sender, l.Key.Amount)
		if !p.suggestOwed(m, l, guessMembers) {
			p.suggest(m, l)
			p.doubtPayout(m, l)
		}
		if l.Evidence == ByInvoice && l.Key.Amount > 0 {
			p.invoiced = append(p.invoiced, l.Other)
		}
	default:
		l.Evidence = ByChoice
		l.Version, err = m.Choose(chosen, l.Key.Amount)
	}
	if err != nil {
		return err
	}
	if l.purpose == nil {
		l.Other = accounts.TopUpOwner(p.State, l.Key, l.Other)
	}
	l.Description = text.Line(l.typed.Description)
	if l.typed.Category == "" {
		p.repeatCategory(l)
		return nil
	}
	c, rate, err := accounts.FindTaxedCategory(p.State, l.typed.Category)
	if err != nil {
		return err
	}
	// A category overrides a guess, unless the line seems to pay an invoice, which would then count twice.
	if l.Evidence == "" || (l.Guess && !m.paysInvoice(l)) {
		l.Doubt = nil
		if cited := m.citedDebts(l); len(cited) > 0 {
			l.Doubt = reason.New("doubt/unpaid", cited[0].What)
		}
		l.Version = bank.Version{Other: p.State.People.Coop}
	}
	if !bank.TakesCategory(p.State.People.Coop, p.State.Ledger, l.Other) {
		return reason.New("bank/takes-no-category")
	}
	l.Evidence, l.Guess = ByChoice, false
	p.setCategory(l, c.Code, rate)
	return debts.CheckCategoryAllowed(p.State, l.Key, l.Other)
}

// repeatCategory gives the line of a known sender the category of their latest line, if possible one with its amount.
// That is a guess unless the amount is a usual one, and the line before the latest had the category too. A supplier
// with a balance gets none: the line then pays an invoice, which has been counted already.
func (p *planner) repeatCategory(l *Line) {
	if l.Evidence != BySender {
		return
	}
	latest := p.latest[l.sender]
	last, usual := p.State.Bank.Line(p.precedents[habit{l.sender, l.Key.Amount - l.addedFee}])
	known := usual && last.Versions[0].Other == l.Other
	usual = known
	if !known {
		last, known = p.State.Bank.Line(latest[0])
	}
	l.Guess = l.Guess || (!usual && p.State.Ledger.IsFund(p.State.People, l.Other))
	if !known || last.Versions[0].Other != l.Other {
		return
	}
	owed := debts.OwedTo(p.State, p.Account.Unit, l.Other)
	split := p.withoutFee(p.purposeOf(last).Split, l)
	code, rate, single := accounts.SoleCategory(split)
	l.Guess = l.Guess || (len(split) > 0 && !single) // see [planner.repeatSplit]
	if !single || (owed != 0 && p.State.Ledger.KindOf(l.Other) == ledger.OwnerSupplier) {
		return
	}
	if c, _ := p.State.Categories.Get(code); !c.Hidden {
		before, rateBefore, _ := accounts.SoleCategory(p.withoutFee(p.State.Bank.PurposeOf(latest[1]).Split, l))
		l.Guess = l.Guess || !usual || before != c.Code || rateBefore != rate
		p.setCategory(l, c.Code, rate)
	}
}

// purposeOf returns the purpose of a line of the books or, while it waits, of its first version.
func (p *planner) purposeOf(known bank.Line) bank.Purpose {
	if p.State.Bank.Posted.Has(known.Key) {
		return p.State.Bank.PurposeOf(known.Key)
	}
	return p.State.Bank.SignedPurpose(known.Key, known.Versions[0].By)
}

// followPurpose completes a line's purpose from a waiting version with the same counter-account, so that the second
// signer need not type it again. A purchase of shares or a return moves a member's money, so it needs a choice.
func (p *planner) followPurpose(l *Line, known bank.Line) {
	for _, v := range known.Versions {
		signed := p.State.Bank.SignedPurpose(l.Key, v.By)
		movesMoney := signed.Shares != "" || signed.Returns != record.ID{}
		otherSale := l.Purpose().ForSale() && l.Purpose().Sale != signed.Sale
		if known.Posted || otherSale || v.Other != l.Other || (movesMoney && l.Evidence != ByChoice) {
			continue
		}
		if l.typed.Category != "" {
			signed.Split, signed.Pays = l.Purpose().Split, nil
		} else if pays := l.Purpose().Pays; len(pays) > 0 {
			signed = bank.Purpose{Document: signed.Document, Pays: pays}
		}
		if attached, _ := p.State.Attached.Get(signed.Document); attached.Description == l.Description {
			l.Description = ""
		}
		l.purpose = &signed
		return
	}
}
