package reconcile

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
)

// Undoing an import leaves its top-ups posted until their members have answered. An import that has them again must
// stop those reversals, or the money would leave the books later.

// repeatUndone plans a line of which an undone import has left all or a part. It reports whether the line is one.
func (p *planner) repeatUndone(l *Line) bool {
	books := &p.State.Bank
	if x, _ := books.ImportOf(l.Key); !x.Undone || l.misread || l.Resembles != "" || !p.signers.IsTreasurer(p.Me.ID) {
		return false
	}
	known, _ := books.Line(l.Key)
	if !known.Posted {
		return p.repeatParts(l)
	}
	if !p.keep(known) {
		return false
	}
	if was := known.Versions[0].Other; l.Evidence == ByChoice && l.Other != was {
		change := bank.CorrectBody{Target: books.PaymentOf(l.Key), Other: l.Other, Purpose: l.Purpose()}
		p.Corrects, l.Status, l.Doubt = append(p.Corrects, change), New, reason.New("doubt/moved", was)
	} else {
		p.adopt(l, New, known, 0)
	}
	l.Guess = false
	return true
}

// keep stops the reversal of a line, and reports whether it has one.
func (p *planner) keep(known bank.Line) bool {
	_, undoing := p.State.Bank.Undoing(known.Key)
	if undoing {
		p.repeated = append(p.repeated, Line{Key: known.Key, Version: known.Versions[0]})
	}
	return undoing
}

// repeatParts keeps the remaining parts of a divided line, and adds one in suspense for those that were reversed.
func (p *planner) repeatParts(l *Line) (kept bool) {
	rest := l.Key.Amount
	for _, part := range p.State.Bank.Parts(l.Key) {
		rest, kept = rest-part.Amount, p.keep(part) || kept
	}
	if !kept {
		return false
	}
	l.Status = New
	l.Guess = false
	l.Description = ""
	if rest > 0 {
		index := 1
		for p.isKnown(l.Key.Part(index, rest)) {
			index++
		}
		part := Line{Key: l.Key.Part(index, rest), of: bank.Whole{Amount: l.Key.Amount, N: l.Key.N}}
		part.Other, l.Doubt = bank.SuspenseID(p.State.People.Coop), reason.New("doubt/divided", p.amount(rest))
		p.repeated = append(p.repeated, part)
	}
	return true
}

// withheldOpening returns the opening balance that an undone import had replaced, if one of the file's lines has kept
// it from coming back.
func (p *planner) withheldOpening() bank.Key {
	for i := range p.Lines {
		if _, undoing := p.State.Bank.Undoing(p.Lines[i].Key); undoing {
			x, _ := p.State.Bank.ImportOf(p.Lines[i].Key)
			return x.Replaced
		}
	}
	return bank.Key{}
}
